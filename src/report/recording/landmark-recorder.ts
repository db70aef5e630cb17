/**
 * Records the moments of a run that a reader can jump to: elections, commits, faults, crashes, restarts and
 * violations.
 */
import type { Violation } from '../../facts/checker.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { Json, Target } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { NodePicture } from '../../system-interface/picture.ts';
import { describeCrash, describeFault } from '../runs/fault-words.ts';
import type { Landmark } from './run-view.ts';

/**
 * Faults without a landmark of their own. For crashes and restarts, the node's own event is recorded.
 * Requests and deliveries are not really faults.
 */
const RECORDED_ELSEWHERE: readonly FaultAction['type'][] = ['crash', 'retire', 'restart', 'request', 'deliver'];

export class LandmarkRecorder {
  private readonly describeCommand: (command: Json) => string;
  private readonly landmarks: Landmark[] = [];
  private readonly booted = new Set<NodeId>();
  private readonly ledTerms = new Map<NodeId, number | null>();
  private commitIndex = 0;

  constructor(describeCommand: (command: Json) => string) {
    this.describeCommand = describeCommand;
  }

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => {
    const add = (type: Landmark['type'], node: NodeId | null, text: string): void => {
      this.landmarks.push({ type, event: moment.event, timeUs: moment.nowUs, node, text });
    };
    return {
      fault: (action, subject, nodes = []) => {
        if (RECORDED_ELSEWHERE.includes(action.type) || isOfNoLink(action, subject)) return;
        const node = !('node' in action) ? null : action.node === 'subject' ? subject : action.node;
        add('fault', node, describeFault(action, { subject, nodes, command: this.describeCommand }));
      },
      phase: (name) => {
        if (name === 'heal') add('fault', null, 'network heals, all faults end and crashed nodes restart');
      },
      crashed: (node, damage) => {
        add('crash', node, `node ${node} ${describeCrash(damage)}`);
      },
      booted: (node) => {
        if (this.booted.has(node)) add('restart', node, `node ${node} restarts`);
        this.booted.add(node);
      },
    };
  };

  /** Must be called when the picture of a node changes. `picture` is null if the node is down. */
  drawn(node: NodeId, picture: NodePicture | null, event: number, timeUs: Micros): void {
    const leads = picture?.role === 'leader' ? picture.term : null;
    if (leads !== null && leads !== this.ledTerms.get(node)) {
      this.landmarks.push({
        type: 'election',
        event,
        timeUs,
        node,
        text: `node ${node} becomes leader of term ${leads}`,
      });
    }
    this.ledTerms.set(node, leads);
    if (picture === null || picture.commitIndex <= this.commitIndex) return;
    this.commitIndex = picture.commitIndex;
    this.landmarks.push({
      type: 'commit',
      event,
      timeUs,
      node,
      text: `node ${node} commits up to index ${this.commitIndex}`,
    });
  }

  /** Sorted by event. */
  finish(violations: readonly Violation[]): readonly Landmark[] {
    const seen = violations.map(({ event, timeUs, node, checker, message }): Landmark => ({
      type: 'violation',
      event,
      timeUs,
      node,
      text: `${checker}: ${message}`,
    }));
    return [...this.landmarks, ...seen].sort((one, other) => one.event - other.event);
  }
}

/** Whether the fault cuts the link from a node to itself, which does not exist. */
function isOfNoLink(action: FaultAction, subject: NodeId | null): boolean {
  if (action.type !== 'cut' && action.type !== 'clog') return false;
  const resolved = (target: Target): Target | null => (target === 'subject' ? subject : target);
  return resolved(action.from) === resolved(action.to);
}
