/**
 * Describes how each step has changed a node, with the causes of each change, for timelines and explanations. The
 * changes follow from the facts about the step.
 */
import type { Configuration, Meaning, NodeContract, NodeState } from '../../facts/contract.ts';
import { Facts } from '../../facts/facts.ts';
import { Mirrors } from '../../facts/observe/mirrors.ts';
import { isVoter } from '../../facts/quorum.ts';
import type { NodeView, Role } from '../../facts/views.ts';
import type { Change } from '../../kernel/trace.ts';
import type { NodeEvent, NodeId } from '../../protocol.ts';
import type { ChangeTeller } from '../../system-interface/system.ts';
import { candidacyOf, entryOf, leadOf, matchOf, tallyOf, voteOf } from './aspects.ts';
import { describeAppended, type DescribeCommand, describeInstalled, describeTruncated } from './log-changes.ts';
import { describeCandidate, describeFollower, describeLeader } from './role-changes.ts';
import { describeStart, type EarlierLife } from './start.ts';
import { describeConfiguration, describeTally } from './words.ts';

export function changesOf(contract: NodeContract, describeCommand: DescribeCommand): ChangeTeller {
  const step = new StepChanges(describeCommand);
  const mirrors = new Mirrors(contract, Object.assign(new Facts(), step.listener), () => undefined);
  const states = new Map<NodeId, unknown>();
  const views = new Map<NodeId, NodeState>();
  return {
    tell(id, state, event) {
      if (states.get(id) !== state) {
        const earlier = mirrors.has(id) ? lifeOf(mirrors.of(id)) : null;
        states.set(id, state);
        views.set(id, contract.view(state));
        step.beginStart(id);
        mirrors.boot(id, state, []);
        return describeStart(mirrors.of(id), earlier === null ? null : { ...earlier, ...step.log });
      }
      const node = mirrors.of(id);
      const view = views.get(id);
      if (view === undefined) return [];
      const heard = event?.type === 'message' ? (contract.message?.(event.message) ?? null) : null;
      step.begin({
        view,
        heard,
        baseIndex: node.log.firstIndex - 1,
        nextIndexes: step.nextIndexes.get(id) ?? new Map(),
      });
      node.step(event ?? NO_EVENT, heard);
      return step.finish(node);
    },
  };
}

function lifeOf({ currentTerm: term, votedFor, log: { lastIndex } }: NodeView): Omit<EarlierLife, keyof LogChange> {
  return { term, votedFor, lastIndex };
}

/**
 * For callers that do not know the event of a step. Then only snapshots that arrive from a leader are described
 * differently.
 */
const NO_EVENT: NodeEvent = { type: 'timer', nowUs: 0, wallUs: 0, timer: '' };

/** What the facts of a step do not contain. */
interface Step {
  /** The node after the step. */
  readonly view: NodeState;
  readonly heard: Meaning | null;
  /** Where its log started before the step. */
  readonly baseIndex: number;
  /** Of a leader: the `nextIndex` of each follower before the step. */
  readonly nextIndexes: ReadonlyMap<NodeId, number>;
}

/** How the log has changed: the first index that was removed, and the first one that was appended. */
type LogChange = Pick<EarlierLife, 'removedFrom' | 'appendedFrom'>;

/** Collects the changes of one step by subject, in the order in which a node proceeds. */
class StepChanges {
  readonly nextIndexes = new Map<NodeId, ReadonlyMap<NodeId, number>>();
  log: LogChange = { removedFrom: null, appendedFrom: null };
  private readonly describeCommand: DescribeCommand;
  private readonly preVotes = new Map<NodeId, number>();
  private step: Step | null = null;
  private roleBefore: Role | null = null;
  private removed = 0;
  private role: Change[] = [];
  private votes: Change[] = [];
  private configuration: Change[] = [];
  private progress: Change[] = [];
  private commit: Change[] = [];
  private transfer: Change[] = [];
  private snapshot: Change[] = [];
  private installed: Change[] | null = null;

  constructor(describeCommand: DescribeCommand) {
    this.describeCommand = describeCommand;
  }

  /** The node starts. Only the changes of its log are collected. */
  beginStart(id: NodeId): void {
    this.begin(null);
    this.preVotes.delete(id);
    this.nextIndexes.delete(id);
  }

  begin(step: Step | null): void {
    this.step = step;
    this.log = { removedFrom: null, appendedFrom: null };
    this.roleBefore = null;
    this.installed = null;
    this.role = [];
    this.votes = [];
    this.configuration = [];
    this.progress = [];
    this.commit = [];
    this.transfer = [];
    this.snapshot = [];
  }

  finish(node: NodeView): readonly Change[] {
    const { step, installed, role, votes, configuration, progress, commit, transfer, snapshot } = this;
    if (step === null) return [];
    const isLeader = node.role === 'leader' && this.roleBefore === null;
    const next = new Map((step.view.progress ?? []).map(({ id, nextIndex }) => [id, nextIndex]));
    this.nextIndexes.set(node.id, next);
    const lowered = [...next]
      .filter(([id, nextIndex]) => isLeader && nextIndex < (step.nextIndexes.get(id) ?? 0))
      .map(([id, nextIndex]): Change => ({
        text: `lowers nextIndex for node ${id} to ${nextIndex}`,
        sets: [`next/${id}`],
        needs: [],
        heard: [],
      }));
    const matched = isLeader ? progress : [];
    if (installed !== null) {
      return [...role, ...votes, ...installed, ...configuration, ...lowered, ...matched, ...transfer];
    }
    const { removedFrom, appendedFrom } = this.log;
    const base = node.log.firstIndex - 1;
    const compacted =
      base === step.baseIndex
        ? []
        : [{ text: `discards its log up to index ${base}`, sets: ['base'], needs: ['snapshot'], heard: [] }];
    return [
      ...role,
      ...votes,
      ...(removedFrom === null ? [] : [describeTruncated(node, removedFrom, this.removed)]),
      ...(appendedFrom === null ? [] : [describeAppended(node, step.view.log, appendedFrom, this.describeCommand)]),
      ...configuration,
      ...lowered,
      ...matched,
      ...commit,
      ...transfer,
      ...snapshot,
      ...compacted,
    ];
  }

  readonly listener: Partial<Facts> = {
    onTerm: ({ role, currentTerm }) => {
      if (role === 'follower') {
        this.role = [{ text: `moves to term ${currentTerm}`, sets: ['term'], needs: [], heard: ['term'] }];
      }
    },
    onRole: (node, { from, fromTerm }) => {
      this.roleBefore = from;
      if (node.role === 'candidate') this.role = [describeCandidate(node)];
      else if (node.role === 'follower') this.role = [describeFollower(node, this.isRemoved(node), from, fromTerm)];
    },
    onLeader: (node, votes, _journal, resumes = false) => {
      this.role = [describeLeader(node, votes, resumes)];
    },
    onLeaderNamed: ({ id, role, leader, currentTerm }) => {
      if (role !== 'follower' || leader === id) return;
      const text = `recognizes node ${leader ?? 'none'} as leader of term ${currentTerm}`;
      this.role.push({ text, sets: ['leader'], needs: [], heard: [leadOf(currentTerm)] });
    },
    onVote: ({ id, votedFor, currentTerm, log }, _previous, previousTerm) => {
      if (votedFor === null || votedFor === id) return;
      const vote = voteOf(currentTerm);
      const text = `votes for node ${votedFor}${currentTerm === previousTerm ? ` in term ${currentTerm}` : ''}`;
      this.votes.push({
        text,
        sets: [vote],
        needs: [vote],
        heard: [candidacyOf(currentTerm)],
        lacks: [entryOf(log.lastIndex + 1)],
      });
    },
    onVoteCounted: (node, _voter, votes) => {
      const { role, currentTerm } = node;
      if (role !== 'candidate') return;
      const text = `now has ${describeTally(this.usedBy(node), votes, 'votes')}`;
      this.votes = [
        { text, sets: [tallyOf(currentTerm)], needs: [tallyOf(currentTerm)], heard: [voteOf(currentTerm)] },
      ];
    },
    onPreVotes: (node, votes) => {
      const { id, currentTerm } = node;
      const before = this.preVotes.get(id) ?? 0;
      this.preVotes.set(id, votes?.length ?? 0);
      if (votes === null || votes.length <= before) return;
      const [text, needs] =
        before === 0
          ? [`starts a pre-vote for term ${currentTerm + 1}`, []]
          : [`now has ${describeTally(this.usedBy(node), votes, 'pre-votes')}`, ['preVotes']];
      this.votes.push({ text, sets: ['preVotes'], needs, heard: [] });
    },
    onLost: (_node, fromIndex, last) => this.remove(fromIndex, last),
    onTruncate: (_node, fromIndex, last) => this.remove(fromIndex, last),
    onAppend: (_node, index) => {
      if (this.log.appendedFrom === null) this.log = { ...this.log, appendedFrom: index };
    },
    onSnapshotInstalled: (node, snapshot) => {
      this.installed = [describeInstalled(node, snapshot, this.step?.view.log)];
    },
    onConfiguration: (_node, previous, used) => {
      const words = describeConfiguration(used);
      if (this.step === null || (used.index === previous.index && words === describeConfiguration(previous))) return;
      const [text, where] =
        used.index < previous.index
          ? [`returns to the previous configuration (${words})`, previous.index]
          : [`switches to a new configuration (${words})`, used.index];
      this.configuration.push({ text, sets: ['configuration'], needs: [entryOf(where)], heard: [] });
    },
    onCommit: (node) => {
      const { commitIndex, role, currentTerm } = node;
      const counted = (this.step?.view.progress ?? [])
        .filter(({ matchIndex }) => matchIndex >= commitIndex)
        .map(({ id }) => matchOf(id));
      // A leader has counted replicas; a follower hears of the commit from it.
      const source =
        role === 'leader'
          ? { needs: [leadOf(currentTerm), 'configuration', entryOf(commitIndex), ...counted], heard: [] }
          : { needs: [entryOf(commitIndex)], heard: ['commit'] };
      this.commit.push({ text: `commits up to index ${commitIndex}`, sets: ['commit'], ...source });
    },
    onTransfer: ({ role }, target, previous) => {
      if (target === null && (role !== 'leader' || this.roleBefore !== null)) return;
      const text =
        target === null
          ? `gives up the leadership transfer to node ${previous ?? 'none'}`
          : `starts to transfer leadership to node ${target} (accepts no writes until then)`;
      this.transfer.push({ text, sets: ['transfer'], needs: ['role'], heard: [] });
    },
    onSnapshotTaken: (_node, { index, term }) => {
      const text = `takes a snapshot up to index ${index} of term ${term}`;
      this.snapshot.push({ text, sets: ['snapshot'], needs: ['commit', 'configuration'], heard: [] });
    },
    onProgress: (_node, follower, previous, matchIndex) => {
      if (matchIndex !== previous) {
        this.progress.push({ text: null, sets: [matchOf(follower)], needs: [], heard: [entryOf(matchIndex)] });
      }
    },
  };

  /** The configuration that the node itself uses. */
  private usedBy({ configuration }: NodeView): Configuration {
    return this.step?.view.adopted?.configuration ?? configuration;
  }

  /** Whether the node knows that it is no longer a voter. */
  private isRemoved(node: NodeView): boolean {
    const { index } = this.step?.view.adopted ?? node.configuration;
    return index <= node.commitIndex && !isVoter(this.usedBy(node), node.id);
  }

  private remove(fromIndex: number, last: number): void {
    this.log = { ...this.log, removedFrom: fromIndex };
    this.removed = last;
  }
}
