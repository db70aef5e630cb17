/** The members that a node of a library uses and has used, by the indexes of their entries in the log. */
import type { Configuration } from '../../../facts/contract.ts';
import { isSameConfiguration } from '../../../facts/quorum.ts';
import type { NodeId } from '../../../protocol.ts';
import { ContractError } from './proposals.ts';

export interface Adopted {
  readonly index: number;
  readonly configuration: Configuration;
}

/** Throws if these can't be the members of a cluster with these nodes. */
export function checkedMembers(
  { voters, oldVoters = null, learners = NONE }: Partial<Configuration>,
  nodes: readonly NodeId[],
): Configuration {
  const lists = [voters ?? NONE, oldVoters ?? NONE, learners];
  const unknown = lists.flat().find((node) => !nodes.includes(node));
  if (unknown !== undefined) {
    throw new ContractError(`it uses node ${unknown} as a member, but the nodes are ${nodes.join(', ')}`);
  }
  const [ascendingVoters = NONE, ascendingOld = NONE, ascendingLearners = NONE] = lists.map((list) =>
    [...new Set(list)].sort((one, other) => one - other),
  );
  if (ascendingVoters.length === 0) throw new ContractError('it uses members without a voter');
  // An empty list means the same as null: there is no second majority.
  return {
    voters: ascendingVoters,
    oldVoters: ascendingOld.length === 0 ? null : ascendingOld,
    learners: ascendingLearners,
  };
}

const NONE: readonly NodeId[] = [];

export class MemberHistory {
  current: Adopted;
  private readonly all: Adopted[];

  constructor(initial: Configuration) {
    this.current = { index: 0, configuration: initial };
    this.all = [this.current];
  }

  /** If the log has lost a later change, this one replaces it. */
  use(index: number, configuration: Configuration): void {
    const { current, all } = this;
    if (current.index === index && isSameConfiguration(current.configuration, configuration)) return;
    while (all.length > 0 && (all.at(-1)?.index ?? 0) >= index) all.pop();
    this.current = { index, configuration };
    all.push(this.current);
  }

  /** The members that are valid at this index of the log. */
  at(index: number): Adopted {
    return this.all.findLast((adopted) => adopted.index <= index) ?? this.current;
  }
}
