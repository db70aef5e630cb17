/**
 * What a script can see of a Raft cluster: the memory and the disk of each node, all elections, the applied
 * entries, and the answers to requests.
 */
import { assert, present } from '../../base/assert.ts';
import type { Result } from '../../consensus/log/command.ts';
import type { Configuration } from '../../consensus/log/configuration.ts';
import type { Entry } from '../../consensus/log/entry.ts';
import type { Log } from '../../consensus/log/log.ts';
import type { Snapshot } from '../../consensus/log/snapshot.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Answer, NodeId, RequestId } from '../../protocol.ts';
import type { Inspection } from '../../system-interface/system.ts';
import { type JournalRecord, recover } from '../../systems/raft/node/journal.ts';
import type { LogIndex, Raft, RaftState, Term } from '../../systems/raft/node/state.ts';

/** An entry, and the first node that applied it. */
interface Applied {
  readonly node: NodeId;
  readonly entry: Entry;
}

interface Durable {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: Log;
  readonly snapshot: Snapshot | null;
}

export class Observed {
  private readonly states = new Map<NodeId, RaftState>();
  private readonly journals = new Map<NodeId, JournalRecord[]>();
  private readonly answers = new Map<RequestId, Answer<Result>>();
  /** All elections, in the order in which they were won. */
  readonly elections: { readonly term: Term; readonly node: NodeId }[] = [];
  /**
   * The different entries that nodes have applied at each index, in this order. There is only one unless
   * State Machine Safety is violated.
   */
  readonly applied = new Map<LogIndex, Applied[]>();
  readonly crashes = new Map<NodeId, number>();
  /** The number of messages of each kind on each link, by names such as `1>2/appendEntries`. */
  readonly sent = new Map<string, number>();
  private readonly first: Configuration;

  /** `first` is the initial configuration. */
  constructor(first: Configuration) {
    this.first = first;
  }

  readonly watch = (_moment: Moment, inspection: Inspection): Observer<Raft> => {
    inspection.listen?.('scenario', {
      onLeader: ({ id, currentTerm }) => {
        this.elections.push({ term: currentTerm, node: id });
      },
      onCrash: ({ id }) => {
        this.crashes.set(id, (this.crashes.get(id) ?? 0) + 1);
      },
    });
    return this.observer;
  };

  private readonly observer: Observer<Raft> = {
    booted: (node, state, recovered) => {
      this.states.set(node, state);
      this.journals.set(
        node,
        recovered.filter((record) => record.type !== 'damaged'),
      );
    },
    crashed: (node, { unsynced, kept }) => {
      this.states.delete(node);
      const journal = this.journal(node);
      journal.length -= unsynced - kept;
    },
    persisted: (node, delta) => {
      this.journal(node).push(...delta);
    },
    sent: (from, to, message) => {
      const kind = `${from}>${to}/${message.type}`;
      this.sent.set(kind, (this.sent.get(kind) ?? 0) + 1);
    },
    applied: (node, index) => {
      this.noteApplied(node, index);
    },
    replied: (_node, request, answer) => {
      this.answers.set(request, answer);
    },
  };

  isUp(node: NodeId): boolean {
    return this.states.has(node);
  }

  /** The memory of a node. Undefined while the node is down. */
  state(node: NodeId): RaftState | undefined {
    return this.states.get(node);
  }

  /**
   * The persistent state of a node. While the node is running, this comes from its memory and may not be
   * durable yet. While it is down, this comes from its disk.
   */
  durable(node: NodeId): Durable {
    const state = this.states.get(node);
    if (state !== undefined) return state;
    const recovered = recover(this.journal(node));
    assert(recovered.ok, 'whole records can be read back', node);
    return recovered;
  }

  answer(request: RequestId): Answer<Result> | undefined {
    return this.answers.get(request);
  }

  /** The entry at an index of a node's log. While the node is down, this is the log on its disk. */
  entry(node: NodeId, index: LogIndex): Entry | undefined {
    const { log } = this.durable(node);
    return index >= log.firstIndex && index <= log.lastIndex ? log.entryAt(index) : undefined;
  }

  /** The newest configuration that a node has. A node that is down would use this one after a restart. */
  configuration(node: NodeId): Configuration {
    const state = this.states.get(node);
    if (state !== undefined) return plain(state.adopted.configuration);
    const { log, snapshot } = this.durable(node);
    for (let index = log.lastIndex; index >= log.firstIndex; index--) {
      const { command } = log.entryAt(index);
      if (command?.type === 'configuration') return plain(command);
    }
    return plain(snapshot?.configuration ?? this.first);
  }

  private noteApplied(node: NodeId, index: LogIndex): void {
    const entry = this.entry(node, index);
    const known = this.applied.get(index) ?? [];
    if (entry === undefined || known.some((applied) => applied.entry.hash === entry.hash)) return;
    this.applied.set(index, [...known, { node, entry }]);
  }

  private journal(node: NodeId): JournalRecord[] {
    return present(this.journals.get(node), 'no such node');
  }
}

function plain({ voters, oldVoters, learners }: Configuration): Configuration {
  return { voters, oldVoters, learners };
}
