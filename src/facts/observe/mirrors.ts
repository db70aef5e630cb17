/** The mirrors of all nodes of one run. */
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../protocol.ts';
import type { NodeContract, NodeState, StatePart } from '../contract.ts';
import type { Facts } from '../facts.ts';
import { JournalMirror } from './journal-mirror.ts';
import { placed } from './log-mirror.ts';
import { NodeMirror } from './node-mirror.ts';
import type { PrefixHashOf } from './prefix-log.ts';

/** All nodes that have started. */
export class Mirrors {
  private readonly contract: NodeContract;
  private readonly facts: Facts;
  private readonly prefixHashOf: PrefixHashOf;
  private readonly mirrors: (NodeMirror | undefined)[] = [];
  /** By node. */
  private readonly views: NodeState[] = [];
  private initial = placed({ voters: [], oldVoters: null, learners: [] }, 0);

  constructor(contract: NodeContract, facts: Facts, prefixHashOf: PrefixHashOf) {
    this.contract = contract;
    this.facts = facts;
    this.prefixHashOf = prefixHashOf;
  }

  boot(id: NodeId, state: unknown, recovered: readonly unknown[]): void {
    const { contract, facts } = this;
    if (this.mirrors.length === 0) {
      const members = contract.members(state);
      assert(
        Array.isArray(members.voters) && Array.isArray(members.learners),
        '`members` of the contract must return { voters, oldVoters, learners }',
        members,
      );
      this.initial = placed(members, 0);
      facts.onCluster(this.initial);
    }
    const view = contract.view(state);
    if (this.views.length === 0) checkParts(view, contract);
    const node = this.of(id);
    if (contract.record !== undefined) node.journal.recover(recovered);
    this.views[id] = view;
    node.boot(view);
  }

  /**
   * Checks that the view from the start of a node still shows its state. Called only after the first steps, because it
   * is slow.
   */
  checkView(id: NodeId, state: unknown): void {
    const view = this.views[id];
    const fresh = this.contract.view(state);
    if (view === undefined || fresh === view) return;
    const isCurrent =
      fresh.log.lastIndex === view.log.lastIndex && SCALARS.every((member) => fresh[member] === view[member]);
    assert(
      isCurrent,
      '`view` of the contract must return an object that always shows the current state, such as one with getters',
    );
  }

  /** Whether this node has started. */
  has(id: NodeId): boolean {
    return this.mirrors[id] !== undefined;
  }

  of(id: NodeId): NodeMirror {
    return this.mirrors[id] ?? this.add(id);
  }

  all(): readonly NodeMirror[] {
    return this.mirrors.filter((mirror) => mirror !== undefined);
  }

  private add(id: NodeId): NodeMirror {
    const { contract, facts, prefixHashOf, initial } = this;
    const journal = new JournalMirror(id, contract, facts, prefixHashOf);
    return (this.mirrors[id] = new NodeMirror(id, initial, journal, facts, prefixHashOf, contract));
  }
}

/** Checks that a view has exactly the optional parts that its contract does not omit. */
function checkParts(view: NodeState, { omits = [] }: NodeContract): void {
  for (const [part, member] of PARTS) {
    const isOmitted = omits.includes(part);
    assert(
      member in view || isOmitted,
      `the view of a node has no \`${member}\`; add it, or add '${part}' to \`omits\` of the contract`,
    );
    assert(
      !(member in view) || !isOmitted,
      `the view of a node has \`${member}\`, but \`omits\` of the contract lists '${part}'`,
    );
  }
}

const SCALARS = ['currentTerm', 'votedFor', 'role', 'leader', 'commitIndex', 'lastApplied'] as const;

/** The optional parts of a node's view, and a member that shows whether each is there. */
const PARTS: readonly (readonly [StatePart, keyof NodeState])[] = [
  ['votes', 'votesGranted'],
  ['configuration', 'adopted'],
  ['snapshots', 'snapshot'],
  ['progress', 'progress'],
];
