/**
 * The situations that a cluster gets into, as guidance for campaigns: the role of each member, how its log and its
 * configuration compare with the most advanced ones, and whether one, some or most members are in that state. IDs,
 * terms and indexes are left out, so that renamed nodes and longer logs are no new situations. So is a node that is
 * merely behind, because one always is. docs/guides/guidance.md describes this abstraction.
 */
import { present } from '../base/assert.ts';
import { hashWords } from '../base/digest.ts';
import type { Facts } from './facts.ts';
import { isMember, isVoter } from './quorum.ts';
import type { LogView, NodeView } from './views.ts';

/** The code of a node that is not part of the cluster. */
const NONE = -1;

/** One node, and what it was when it was last counted. */
class Sketch {
  readonly node: NodeView;
  code = NONE;
  /** Whether its log lost entries since it was last compared. */
  isTruncated = false;
  private currentTerm = -1;
  private role: NodeView['role'] = 'follower';
  private configuration: NodeView['configuration'] | null = null;
  private isPending = false;
  private isSettled = false;
  private firstIndex = 0;

  constructor(node: NodeView) {
    this.node = node;
    this.isChanged();
  }

  /** Whether anything but its log has changed since the last call. */
  isChanged(): boolean {
    const { node } = this;
    const {
      currentTerm,
      role,
      configuration,
      log: { firstIndex },
    } = node;
    const isPending = hasPending(node);
    const isSettled = role === 'leader' && hasSettled(node);
    if (
      this.currentTerm === currentTerm &&
      this.role === role &&
      this.configuration === configuration &&
      this.firstIndex === firstIndex &&
      this.isPending === isPending &&
      this.isSettled === isSettled
    ) {
      return false;
    }
    this.currentTerm = currentTerm;
    this.role = role;
    this.configuration = configuration;
    this.firstIndex = firstIndex;
    this.isPending = isPending;
    this.isSettled = isSettled;
    return true;
  }
}

export class Coverage {
  readonly situations = new Set<number>();
  /** By node, without those that were shut down for good. */
  private readonly sketches: (Sketch | undefined)[] = [];
  /** How many nodes have each code. */
  private readonly counts = new Map<number, number>();
  private members = 0;
  /** The node with the most advanced log (Raft §5.4.1). */
  private best: Sketch | null = null;
  private highestTerm = 0;
  /** The highest index up to which a node has compacted its log. */
  private highestBase = 0;

  readonly listener: Partial<Facts> = {
    onBoot: (node) => {
      const before = this.sketches[node.id];
      const wasCounted = before !== undefined && this.recount(before, NONE);
      this.sketches[node.id] = new Sketch(node);
      this.compareAll(wasCounted);
    },
    onCrash: ({ id }) => {
      const sketch = this.sketches[id];
      if (sketch !== undefined && this.recount(sketch, this.codeOf(sketch.node))) this.record();
    },
    onRetired: ({ id }) => {
      const sketch = this.sketches[id];
      if (sketch === undefined) return;
      const wasCounted = this.recount(sketch, NONE);
      this.sketches[id] = undefined;
      this.compareAll(wasCounted);
    },
    onTruncate: ({ id }) => {
      const sketch = this.sketches[id];
      if (sketch !== undefined) sketch.isTruncated = true;
    },
    onStep: ({ id }) => {
      const sketch = this.sketches[id];
      if (sketch !== undefined) this.follow(sketch);
    },
  };

  private follow(sketch: Sketch): void {
    const { best } = this;
    const { node } = sketch;
    const isChanged = sketch.isChanged();
    const { isTruncated } = sketch;
    sketch.isTruncated = false;
    // If the longest log only grew, the relation of the other logs to it is the same as before.
    if (!isChanged && !isTruncated && sketch === best) return;
    if (
      sketch === best ||
      isAhead(node, best) ||
      node.currentTerm > this.highestTerm ||
      baseOf(node.log) > this.highestBase
    ) {
      this.compareAll(false);
    } else if (
      isChanged ||
      best === null ||
      logOf(node.log, best.node.log, this.highestBase) !== logOfCode(sketch.code)
    ) {
      if (this.recount(sketch, this.codeOf(node))) this.record();
    }
  }

  /** `isOneChanged`: the count of at least one node has changed already. */
  private compareAll(isOneChanged: boolean): void {
    this.best = null;
    this.highestBase = 0;
    for (const sketch of this.sketches) {
      if (sketch === undefined) continue;
      this.highestBase = Math.max(this.highestBase, baseOf(sketch.node.log));
      this.highestTerm = Math.max(this.highestTerm, sketch.node.currentTerm);
      if (isAhead(sketch.node, this.best)) this.best = sketch;
    }
    let isChanged = isOneChanged;
    for (const sketch of this.sketches) {
      if (sketch !== undefined && this.recount(sketch, this.codeOf(sketch.node))) isChanged = true;
    }
    if (isChanged) this.record();
  }

  /** Returns whether the node's code has changed. */
  private recount(sketch: Sketch, code: number): boolean {
    const { code: before } = sketch;
    if (code === before) return false;
    sketch.code = code;
    if (before !== NONE) this.count(before, -1);
    if (code !== NONE) this.count(code, 1);
    return true;
  }

  private count(code: number, more: number): void {
    const count = (this.counts.get(code) ?? 0) + more;
    if (count === 0) this.counts.delete(code);
    else this.counts.set(code, count);
    this.members += more;
  }

  private codeOf(node: NodeView): number {
    const { node: best } = present(this.best ?? undefined, 'some node has the most advanced log');
    const { id, configuration } = node;
    if (!isMember(configuration, id) && !isMember(best.configuration, id)) return NONE;
    const isLearner = isMember(configuration, id) && !isVoter(configuration, id);
    return (
      roleOf(node, this.highestTerm) |
      (logOf(node.log, best.log, this.highestBase) << 3) |
      (bit(isOther(node, best, this.highestBase)) << 5) |
      (bit(hasPending(node)) << 6) |
      (bit(configuration.oldVoters !== null) << 7) |
      (bit(isLearner) << 8)
    );
  }

  /** A situation is a sum, so the order of the nodes does not matter. */
  private record(): void {
    let situation = 0;
    for (const [code, count] of this.counts) {
      const howMany = count === 1 ? 1 : 2 * count > this.members ? 3 : 2;
      situation = (situation + hashWords(code, howMany)) | 0;
    }
    this.situations.add(situation);
  }
}

/**
 * 0: down, 1: follower or candidate, 2: leader of an old term, 3 and 4: leader with and without a committed entry of
 * its term.
 */
function roleOf(node: NodeView, highestTerm: number): number {
  if (!node.up) return 0;
  if (node.role !== 'leader') return 1;
  if (node.currentTerm < highestTerm) return 2;
  return hasSettled(node) ? 3 : 4;
}

/** As far as the node knows, its configuration is not committed. */
function hasPending({ configuration, commitIndex }: NodeView): boolean {
  return configuration.index > commitIndex;
}

function hasSettled({ log, commitIndex, currentTerm }: NodeView): boolean {
  return termAt(log, commitIndex) === currentTerm;
}

/**
 * 0: the log is a part of the most advanced one, 1: it has a suffix of its own, 2: it ends where others have compacted
 * theirs.
 */
function logOf(log: LogView, best: LogView, highestBase: number): number {
  const { lastIndex } = log;
  if (lastIndex < highestBase) return 2;
  return termAt(best, lastIndex) === log.termAt(lastIndex) ? 0 : 1;
}

function logOfCode(code: number): number {
  return code === NONE ? NONE : (code >> 3) & 3;
}

/** Whether the node uses another configuration than the node with the most advanced log. */
function isOther({ configuration, log }: NodeView, best: NodeView, highestBase: number): boolean {
  const { index } = best.configuration;
  if (configuration.index !== index) return true;
  return index > highestBase && termAt(log, index) !== termAt(best.log, index);
}

function isAhead({ log }: NodeView, best: Sketch | null): boolean {
  if (best === null) return true;
  const { log: other } = best.node;
  const [term, bestTerm] = [log.termAt(log.lastIndex), other.termAt(other.lastIndex)];
  return term > bestTerm || (term === bestTerm && log.lastIndex > other.lastIndex);
}

function baseOf({ firstIndex }: LogView): number {
  return firstIndex - 1;
}

/** 0 for an index that the log does not have. */
function termAt(log: LogView, index: number): number {
  return index < log.firstIndex - 1 || index > log.lastIndex ? 0 : log.termAt(index);
}

function bit(is: boolean): number {
  return is ? 1 : 0;
}
