// The calls of the conformance test. Numbers above 2^32 and texts outside of ASCII show whether an SDK keeps them.

import type { RaftLibrary, RecoveredDisk } from '../../src/systems/library/library.ts';
import { Recorder } from './recorder.ts';

const EMPTY: RecoveredDisk = { term: 0, vote: null, leads: false, commit: 0, snapshot: null, entries: [], values: {} };

const FULL: RecoveredDisk = {
  term: 6_000_000_000,
  vote: 3,
  leads: true,
  commit: 7_000_000_001,
  snapshot: { index: 7_000_000_000, term: 4, data: 'store' },
  entries: [
    { type: 'entry', index: 7_000_000_001, term: 5, data: 'put' },
    { type: 'entry', index: 7_000_000_002, term: 5, data: null },
    { type: 'entry', index: 7_000_000_003, term: 6, data: 'members', isOwn: true },
  ],
  values: { a: '', größe: '\u{1f40c}' },
};

/** Longer than the first memory of each transport for requests and answers. */
const LONG = '0123456789'.repeat(10_000);

/** Returns the transcript. `bodyOf` makes the body of a message from a text. */
export function play<Body>(library: RaftLibrary<Body>, bodyOf: (text: string) => Body): string {
  const recorder = new Recorder(library);
  recorder.start(2, 4242, { voters: [1, 2, 3], oldVoters: null, learners: [] }, EMPTY);
  recorder.stop();
  recorder.start(2, null, { voters: [1, 2, 4], oldVoters: [1, 2, 3], learners: [5] }, FULL);
  recorder.call('tick');
  recorder.call('wake');
  recorder.call('receive', 3, bodyOf('grüße'));
  recorder.call('receive', 1, bodyOf(LONG));
  recorder.call('campaign');
  recorder.call('propose', 'refuse');
  recorder.call('propose', 'put');
  recorder.storeWrites();
  recorder.call('read', 4_000_000_000);
  recorder.call('compact', { index: 7_000_000_003, term: 6, data: 'new store' });
  recorder.call('changeMembers', { voters: [], oldVoters: null, learners: [] });
  recorder.call('changeMembers', { voters: [2, 4], oldVoters: null, learners: [1, 3] });
  recorder.call('transfer', 4);
  recorder.call('propose', 'fail');
  recorder.stop();
  return recorder.transcript;
}
