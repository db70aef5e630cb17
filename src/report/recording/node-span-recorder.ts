/**
 * Records the state of each node over time: its role and term, or that it was down, paused, refused to run,
 * or was switched off for good.
 */
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { NodePicture } from '../../system-interface/picture.ts';
import type { NodeSpan } from './run-view.ts';

/** The state of a node from a point in time. */
type Mark = Pick<NodeSpan, 'fromUs' | 'state' | 'term'>;

interface Course {
  readonly marks: Mark[];
  /** The state of the node without regard to a pause. */
  awake: Omit<Mark, 'fromUs'>;
  /** 0 if the node is not paused. */
  pausedUntilUs: Micros;
}

export class NodeSpanRecorder {
  private readonly courses = new Map<NodeId, Course>();

  constructor(nodes: readonly NodeId[]) {
    for (const node of nodes) {
      const marks = [{ fromUs: 0, ...DOWN }];
      this.courses.set(node, { marks, awake: DOWN, pausedUntilUs: 0 });
    }
  }

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => ({
    booted: (node) => {
      this.mark(node, moment.nowUs, UP);
    },
    crashed: (node) => {
      this.mark(node, moment.nowUs, DOWN);
    },
    refused: (node) => {
      this.mark(node, moment.nowUs, REFUSED);
    },
    retired: (node) => {
      this.mark(node, moment.nowUs, RETIRED);
    },
    paused: (node, untilUs) => {
      this.pause(node, moment.nowUs, untilUs);
    },
    phase: (name) => {
      if (name === 'heal') for (const [node, { awake }] of this.courses) this.mark(node, moment.nowUs, awake);
    },
  });

  /** Must be called when the picture of a node changes. `picture` is null if the node is down. */
  drawn(node: NodeId, picture: NodePicture | null, _event: number, timeUs: Micros): void {
    if (picture !== null) this.mark(node, timeUs, { state: picture.role, term: picture.term });
  }

  /** Sorted by node, then by time. */
  finish(endUs: Micros): readonly NodeSpan[] {
    return [...this.courses].flatMap(([node, course]) => {
      this.wake(course, endUs);
      return spansOf(node, course.marks, endUs);
    });
  }

  private mark(node: NodeId, nowUs: Micros, awake: Course['awake']): void {
    const course = this.courses.get(node);
    if (course === undefined) return;
    this.wake(course, nowUs);
    course.awake = awake;
    course.pausedUntilUs = 0;
    course.marks.push({ fromUs: nowUs, ...awake });
  }

  private pause(node: NodeId, nowUs: Micros, untilUs: Micros): void {
    const course = this.courses.get(node);
    if (course === undefined) return;
    this.wake(course, nowUs);
    course.pausedUntilUs = untilUs;
    course.marks.push({ fromUs: nowUs, state: 'paused', term: course.awake.term });
  }

  /** Observers are not told when a pause ends, so its end is added here when its time has passed. */
  private wake(course: Course, nowUs: Micros): void {
    const { pausedUntilUs, awake, marks } = course;
    if (pausedUntilUs === 0 || pausedUntilUs > nowUs) return;
    marks.push({ fromUs: pausedUntilUs, ...awake });
    course.pausedUntilUs = 0;
  }
}

const UP = { state: 'up', term: null };
const DOWN = { state: 'down', term: null };
const REFUSED = { state: 'refused', term: null };
const RETIRED = { state: 'retired', term: null };

/**
 * Converts marks into spans. Of several marks at the same time, the last one counts. Equal neighbours become
 * one span. A state that begins at the very end of the run has a span of its own.
 */
function spansOf(node: NodeId, marks: readonly Mark[], endUs: Micros): readonly NodeSpan[] {
  const kept: Mark[] = [];
  for (const mark of marks) {
    if (kept.at(-1)?.fromUs === mark.fromUs) kept.pop();
    const last = kept.at(-1);
    if (last?.state !== mark.state || last.term !== mark.term) kept.push(mark);
  }
  return kept.map(({ fromUs, state, term }, i) => ({ node, fromUs, toUs: kept[i + 1]?.fromUs ?? endUs, state, term }));
}
