/**
 * Makes a system under test from a protocol and the description of its nodes (`NodeContract`). Checkers, goals,
 * coverage, pictures, histories of clients and the causes in explanations follow from the description.
 */
import { printable } from '../base/printable.ts';
import { watchClients } from '../facts/client-recorder.ts';
import type { NodeContract } from '../facts/contract.ts';
import { Coverage } from '../facts/coverage.ts';
import { Facts } from '../facts/facts.ts';
import { checkersOf, type ConsensusInspection, inspect, type Timing } from '../facts/inspect.ts';
import { observe } from '../facts/observe/observe.ts';
import type { Moment } from '../kernel/observer.ts';
import type { Vocabulary } from '../protocol.ts';
import type { ChangeTeller, CoverageWatch, Inspection, Narrator, System } from '../system-interface/system.ts';
import { changesOf } from './describe/changes.ts';
import { picturesOf } from './describe/pictures.ts';

/** A system without the parts that follow from `contract`. */
export interface ConsensusSystem<V extends Vocabulary> extends Omit<
  System<V>,
  'inspect' | 'checkers' | 'cover' | 'pictures' | 'watchClients' | 'narrate'
> {
  readonly contract: NodeContract<V>;
  /** How fast the nodes react to the failure of a leader. */
  timing(settings: V['settings']): Timing;
  /** Lines that a node has logged in its last step, which timelines show. Absent: none. */
  logged?(state: V['state']): readonly string[];
  /** Whether this system can reach a goal. Absent: all. */
  canReach?(goal: string): boolean;
  readonly narrate: Omit<Narrator<V>, 'changes' | 'background' | 'answersNeed'>;
}

export function defineConsensusSystem<V extends Vocabulary>(definition: ConsensusSystem<V>): System {
  const contract: NodeContract = definition.contract;
  const narrate: Omit<Narrator, 'changes'> = definition.narrate;
  const describeCommand = (command: unknown): string => narrate.command(command);
  const checkers = checkersOf(contract);
  const system: System<V> = {
    ...definition,
    inspect: (settings, moment) => inspected(inspect(contract, definition.timing(settings), moment), definition),
    checkers: checkers.filter(({ missing }) => missing.length === 0),
    checkersOff: checkers.filter(({ missing }) => missing.length > 0),
    cover: (moment, inspection) => cover(contract, moment, inspection),
    pictures: () => picturesOf(contract, describeCommand),
    watchClients: (moment) => watchClients(contract, moment),
    narrate: {
      ...definition.narrate,
      changes: () => withLog(changesOf(contract, describeCommand), (state) => definition.logged?.(state) ?? []),
      background: ['role', 'lead', 'configuration', 'transfer'],
      answersNeed: ['role', 'commit'],
    },
  };
  return system;
}

/** Log lines have no causes and cause nothing. */
function withLog<V extends Vocabulary>(
  teller: ChangeTeller,
  logged: (state: V['state']) => readonly string[],
): ChangeTeller<V> {
  return {
    tell: (node, state, event) => [
      ...teller.tell(node, state, event),
      ...logged(state).map((line) => ({ text: `logs "${printable(line)}"`, sets: [], needs: [], heard: [] })),
    ],
  };
}

function inspected(
  { observer, violations, unknowns, goals, measures, listen }: ConsensusInspection,
  system: Pick<ConsensusSystem<Vocabulary>, 'canReach'>,
): Inspection {
  return {
    observer,
    violations,
    unknowns,
    measures,
    listen,
    goals:
      system.canReach === undefined
        ? goals
        : () => Object.fromEntries(Object.entries(goals()).filter(([goal]) => system.canReach?.(goal))),
  };
}

/** Uses the facts of the run's inspection if it has any. */
function cover(contract: NodeContract, _moment: Moment, inspection: Inspection | undefined): CoverageWatch {
  const coverage = new Coverage();
  const states = (): readonly number[] => [...coverage.situations];
  if (inspection?.listen !== undefined) {
    inspection.listen('coverage', coverage.listener);
    return { observer: {}, states };
  }
  const facts = Object.assign(new Facts(), coverage.listener);
  return { observer: observe(contract, { facts, prefixHashOf: () => undefined }), states };
}
