/** Bugs in snapshots: Raft §7; dissertation ch. 5. */
import type { Log } from '../../../consensus/log/log.ts';
import type { AppendEntries } from '../node/messages.ts';
import { rules, type Rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { type Around, type RaftEvent, sharing } from './raft-variant.ts';

/** A leader whose log no longer contains the next entry for a follower sends a message without entries. */
const sendsWhatIsLeft: Partial<Rules> = {
  prevLogIndexFor: ({ log }, { nextIndex }) => Math.max(log.baseIndex, nextIndex - 1),
  batchLength: (log, prevLogIndex, settings) =>
    prevLogIndex < log.baseIndex ? 0 : rules.batchLength(log, prevLogIndex, settings),
};

export const snapshotMutants = sharing({ area: 'snapshot-and-storage' }, [
  {
    id: 'snap-backwards',
    difficulty: 'easy',
    explanation:
      'A node installs a snapshot that is older than its committed state, and so returns to an earlier state.',
    source: 'Raft Fig. 13',
    profile: 'snapshots',
    needs: { features: ['snapshots'], faults: ['duplication', 'heavy-tail', 'clog', 'pause'] },
    rules: { isNewSnapshot: ({ snapshot }, { index }) => snapshot === null || index !== snapshot.index },
  },
  {
    id: 'snap-no-config',
    difficulty: 'medium',
    explanation:
      'A snapshot of a joint configuration contains only the new voters, ' +
      'so one majority is enough where two are required.',
    source: 'Raft §7, "the latest configuration in the log as of last included index"',
    profile: 'snapshots',
    needs: { features: ['snapshots', 'membership'] },
    rules: {
      configurationAsOf: (configurations, index) => {
        const asOf = configurations.findLast((adopted) => adopted.index <= index);
        return asOf && { ...asOf, configuration: { ...asOf.configuration, oldVoters: null } };
      },
    },
  },
  {
    id: 'snap-uncommitted-config',
    difficulty: 'very hard',
    explanation: 'A snapshot contains the newest configuration, although that one is not committed and may never be.',
    source: 'Raft §7, "the latest configuration in the log as of last included index"',
    profile: 'snapshots',
    needs: { features: ['snapshots', 'membership'] },
    rules: { configurationAsOf: (configurations) => configurations.at(-1) },
  },
  {
    id: 'snap-no-sessions',
    difficulty: 'medium',
    explanation: 'A snapshot does not contain the client sessions, so a retried operation takes effect a second time.',
    source: 'dissertation §5.1, §6.3',
    profile: 'snapshots',
    needs: { features: ['snapshots', 'sessions'] },
    rules: { piecesOf: ({ machine }) => machine.pieces().filter(({ type }) => type !== 'session') },
  },
  {
    id: 'snap-log-nonatomic',
    difficulty: 'medium',
    explanation:
      'After a crash between writing a snapshot and trimming the log, ' +
      'a node applies the entries of the snapshot a second time.',
    source: 'Raft §7; dissertation §5.1.1',
    profile: 'snapshots',
    needs: { features: ['snapshots'], faults: ['crash'] },
    rules: { appliedAtBoot: (_snapshot, log) => log.baseIndex },
  },
  {
    id: 'snap-chunk-stuck',
    difficulty: 'medium',
    explanation:
      'A leader never resends an earlier chunk of a snapshot, ' +
      'so a follower that lost its chunks in a crash waits forever.',
    source: 'Raft Fig. 13',
    profile: 'snapshots',
    needs: { features: ['snapshots'], faults: ['crash'] },
    rules: { nextPiece: ({ received }, reply) => (reply.received > received ? reply.received : null) },
  },
  {
    id: 'snap-never-sent',
    difficulty: 'medium',
    explanation:
      'A leader whose whole log is compacted sends neither entries nor the snapshot, ' +
      'so a follower that lags behind waits forever.',
    source: 'Raft §7, "the leader must occasionally send snapshots to followers that lag behind"',
    // With fewer snapshots, the next write would help the follower.
    settings: { snapshotEntries: 1 },
    needs: { features: ['snapshots'] },
    rules: {
      ...sendsWhatIsLeft,
      needsSnapshot: (log, progress) => log.lastIndex > log.baseIndex && rules.needsSnapshot(log, progress),
    },
  },
  {
    id: 'heartbeat-cancels-snapshot',
    difficulty: 'medium',
    explanation:
      'A follower loads a snapshot in the background, and gives up if a heartbeat arrives meanwhile. ' +
      'The leader sends a heartbeat right after the snapshot, so on an ordered link the follower always gives up.',
    source: 'Raft Fig. 13; dissertation §5.1',
    profile: 'snapshots',
    // With several chunks, later heartbeats would cancel some of them on any link.
    settings: { snapshotChunkBytes: 1_000_000 },
    needs: { features: ['snapshots'] },
    around: loadSnapshotsUntilHeartbeat(),
  },
  {
    id: 'empty-ae-for-snapshot',
    area: 'replication',
    difficulty: 'hard',
    explanation:
      'If a follower lacks only the last compacted entry, ' +
      'the leader sends it an empty AppendEntries message instead of the snapshot.',
    source: 'Raft §7; Fig. 13',
    profile: 'snapshots',
    needs: { features: ['snapshots'] },
    rules: { ...sendsWhatIsLeft, needsSnapshot: (log, { nextIndex }) => nextIndex < log.baseIndex },
  },
  {
    id: 'prev0-accept',
    area: 'replication',
    difficulty: 'medium',
    explanation:
      'A follower accepts every request that starts at the beginning of the log. ' +
      'If its own log is compacted, a late first request appends old entries after newer ones.',
    source: 'Raft §5.3, Fig. 2, AppendEntries 2 and 4; §7',
    // With fewer snapshots or heartbeats, the first message is rarely late enough.
    settings: { snapshotEntries: 1, heartbeatUs: 5_000 },
    needs: { features: ['snapshots'], faults: ['duplication', 'heavy-tail', 'clog'] },
    rules: {
      findConflict: (log, request) => (startsOver(log, request) ? 0 : rules.findConflict(log, request)),
      entriesToAppend: (log, request, conflict) =>
        startsOver(log, request) ? request.entries : rules.entriesToAppend(log, request, conflict),
    },
  },
]);

/** A follower handles a chunk a little later, or never if an AppendEntries message comes in between. */
function loadSnapshotsUntilHeartbeat(): Around {
  const loading = new WeakMap<RaftState, RaftEvent>();
  return (state, event, step, tookEffect) => {
    if (event.type === 'timer' && event.timer === 'load') {
      const chunk = loading.get(state);
      loading.delete(state);
      return chunk === undefined ? [] : step({ ...chunk, nowUs: event.nowUs });
    }
    const received = event.type === 'message' ? event.message.type : null;
    if (received === 'installSnapshot') {
      loading.set(state, event);
      const loadUs = Math.ceil(state.settings.heartbeatUs / 2);
      return [{ type: 'setTimer', timer: 'load', minUs: loadUs, maxUs: loadUs }];
    }
    if (received === 'appendEntries' && loading.delete(state)) tookEffect();
    return step(event);
  };
}

/** Whether a request starts at the beginning of the log, although this log has been compacted. */
function startsOver(log: Log, { prevLogIndex }: AppendEntries): boolean {
  return prevLogIndex === 0 && log.baseIndex > 0;
}
