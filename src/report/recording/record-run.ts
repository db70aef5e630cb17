/**
 * Runs a case once and records everything that the page of a run shows. The recorders only observe, so the
 * run is the same as without them.
 */
import { CutWatch } from '../../debug/explain/cut-watch.ts';
import { Trace } from '../../kernel/trace.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { run, type Watcher } from '../../run/run.ts';
import type { Pictures } from '../../system-interface/picture.ts';
import type { System } from '../../system-interface/system.ts';
import { cutSpans } from './cut-spans.ts';
import { eventAt, EventRecorder } from './event-recorder.ts';
import { LandmarkRecorder } from './landmark-recorder.ts';
import { LinkRecorder } from './link-recorder.ts';
import { NodeSpanRecorder } from './node-span-recorder.ts';
import { operationSpans } from './operation-spans.ts';
import { pictureAt, PictureRecorder } from './picture-recorder.ts';
import { recordedSlices } from './recorded-slices.ts';
import { recordedWords } from './recorded-words.ts';
import type { RunView } from './run-view.ts';
import { thrownIn } from './thrown.ts';
import { TravelRecorder } from './travel-recorder.ts';

export function recordRun(testCase: Case, system: System): RunView {
  const { plan } = testCase;
  const { narrate } = system;
  const trace = new Trace(narrate.changes(), Infinity);
  const closed = new CutWatch();
  const events = new EventRecorder();
  const travels = new TravelRecorder((message, to) => narrate.effect({ type: 'send', to, message }) === null);
  const spans = new NodeSpanRecorder(plan.nodes);
  const links = new LinkRecorder();
  const landmarks = new LandmarkRecorder((command) => narrate.command(command));
  const pictures = system.pictures?.();
  const drawn =
    pictures === undefined
      ? null
      : new PictureRecorder(plan.nodes, pictures, (...version) => {
          spans.drawn(...version);
          landmarks.drawn(...version);
        });
  const recorders = [trace, closed, events, travels, spans, links, landmarks];
  const outcome = run(testCase, system, [
    ...watchersOf(pictures),
    ...(drawn === null ? [] : [drawn.watch]),
    ...recorders.map(({ watch }) => watch),
  ]);
  drawn?.draw();
  const { violations, virtualUs: endUs } = outcome;
  const thrown = thrownIn(violations);
  const columns = events.columns(thrown);
  const operator = plan.workload.operator === undefined ? undefined : plan.workload.clients + 1;
  return {
    testCase,
    systemName: system.name,
    outcome,
    violations,
    nodes: plan.nodes,
    endUs,
    events: columns,
    travels: travels.finish(endUs, thrown),
    nodeSpans: spans.finish(endUs),
    cutSpans: cutSpans(trace.events, plan.nodes, endUs),
    closedLinks: links.finish(endUs),
    operations: operationSpans(trace.events, narrate, endUs),
    landmarks: landmarks.finish(violations),
    eventAt: (timeUs) => eventAt(columns, timeUs),
    picture: (node, event) => (drawn === null ? null : pictureAt(drawn.of(node), event)),
    words: recordedWords(trace.events, narrate, operator, thrown),
    slice: recordedSlices(trace.events, closed, narrate),
  };
}

/** Some systems need an observer of their own to draw pictures. */
function watchersOf(pictures: Pictures | undefined): readonly Watcher[] {
  const observer = pictures?.observer;
  return observer === undefined ? [] : [() => observer];
}
