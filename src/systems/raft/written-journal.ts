/**
 * Parses a journal that a person has written, and checks record by record whether a Raft node could have written
 * it. Terms never decrease, a node votes once in a term, the log has no gaps, no entry has a higher term than
 * the node, and all members are nodes of the plan.
 */
import { z } from 'zod';
import { unreachable } from '../../base/assert.ts';
import { command, count, position } from '../../consensus/clients/parse-command.ts';
import type { ConfigurationCommand } from '../../consensus/log/command.ts';
import { createEntry } from '../../consensus/log/entry.ts';
import type { NodeId } from '../../protocol.ts';
import { parsedBy, parsedEach } from '../../system-interface/parse.ts';
import type { Parsed, Problem } from '../../system-interface/system.ts';
import type { JournalRecord } from './node/journal.ts';

/** The records that such a journal can contain. It starts with an empty log, so it has no snapshots. */
type WrittenRecord = Exclude<JournalRecord, { readonly type: 'snapshot' | 'checkpoint' }>;

type HardState = JournalRecord & { readonly type: 'hardState' };
type Append = JournalRecord & { readonly type: 'append' };
type Truncate = JournalRecord & { readonly type: 'truncate' };

/** Journal records as people write them, without the hashes of entries. */
const recordSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('hardState'), term: count, votedFor: position.nullable() }),
  z.strictObject({
    type: z.literal('append'),
    index: position,
    entry: z.strictObject({ term: position, command: command.nullable() }),
  }),
  z.strictObject({ type: z.literal('truncate'), fromIndex: position }),
]);

/** Parses the records, and checks that one node could have written them in this order. */
export function parseJournal(input: readonly unknown[], nodes: readonly NodeId[]): Parsed<readonly JournalRecord[]> {
  const journal = new WrittenJournal(nodes);
  return parsedEach(input, parseRecord, (written) => journal.problem(written));
}

/** Creates entries anew, so that their hashes are computed and not taken from the input. */
function parseRecord(input: unknown): Parsed<WrittenRecord> {
  const parsed = parsedBy(recordSchema, input);
  if (!parsed.ok) return parsed;
  const { value: written } = parsed;
  if (written.type !== 'append') return { ok: true, value: written };
  const { index, entry } = written;
  return { ok: true, value: { type: 'append', index, entry: createEntry(entry.term, entry.command) } };
}

class WrittenJournal {
  private readonly nodes: readonly NodeId[];
  private term = 0;
  private votedFor: NodeId | null = null;
  /** The terms of the log entries, from index 1. */
  private readonly log: number[] = [];

  constructor(nodes: readonly NodeId[]) {
    this.nodes = nodes;
  }

  /** Returns what is wrong with the next record, or null. After a problem, do not call this again. */
  problem(record: WrittenRecord): Problem | null {
    switch (record.type) {
      case 'hardState':
        return this.hardState(record);
      case 'append':
        return this.append(record);
      case 'truncate':
        return this.truncate(record);
      default:
        return unreachable(record);
    }
  }

  private hardState({ term, votedFor }: HardState): Problem | null {
    const { nodes } = this;
    if (term < this.term) {
      return {
        path: 'term',
        problem: `must be at least ${this.term}, the term of the previous hardState`,
        value: term,
      };
    }
    const vote = (problem: string): Problem => ({ path: 'votedFor', problem, value: votedFor });
    if (votedFor !== null && !nodes.includes(votedFor)) {
      return vote(`must be null or one of the nodes ${nodes.join(', ')}`);
    }
    if (votedFor !== null && term === 0) return vote('must be null in term 0, which has no election');
    if (term === this.term && this.votedFor !== null && votedFor !== this.votedFor) {
      return vote(`must be ${this.votedFor}, as in the previous hardState of this term`);
    }
    this.term = term;
    this.votedFor = votedFor;
    return null;
  }

  private append({ index, entry: { term, command } }: Append): Problem | null {
    const { log } = this;
    const last = log.at(-1) ?? 0;
    if (index !== log.length + 1) {
      return { path: 'index', problem: `must be ${log.length + 1}, because ${endOf(log)}`, value: index };
    }
    const wrongTerm = (problem: string): Problem => ({ path: 'entry.term', problem, value: term });
    if (term < last) return wrongTerm(`must be at least ${last}, the term of the previous entry`);
    if (term > this.term) {
      const known = this.term === 0 ? 'there is no hardState before' : `the previous hardState has term ${this.term}`;
      return wrongTerm(`must not be above the term that the node has reached: ${known}`);
    }
    log.push(term);
    return command?.type === 'configuration' ? this.strangers(command) : null;
  }

  private strangers(configuration: ConfigurationCommand): Problem | null {
    const { nodes } = this;
    for (const list of ['voters', 'oldVoters', 'learners'] as const) {
      const stranger = configuration[list]?.find((node) => !nodes.includes(node));
      if (stranger === undefined) continue;
      return { path: `entry.command.${list}`, problem: `must be among the nodes ${nodes.join(', ')}`, value: stranger };
    }
    return null;
  }

  private truncate({ fromIndex }: Truncate): Problem | null {
    const { log } = this;
    if (fromIndex > log.length) {
      const right = log.length === 0 ? 'is not possible' : `must be from 1 to ${log.length}`;
      return { path: 'fromIndex', problem: `${right}, because ${endOf(log)}`, value: fromIndex };
    }
    log.length = fromIndex - 1;
    return null;
  }
}

function endOf(log: readonly unknown[]): string {
  return log.length === 0 ? 'the log is empty' : `the log ends at ${log.length}`;
}
