/**
 * Compares what each node answers at the end of a run. Each must answer, and a set must then contain every element that
 * was acknowledged before.
 */
import type { MissedMessage } from '../../../facts/checker.ts';
import type { Finding } from '../../../facts/violation-collector.ts';
import type { Moment } from '../../../kernel/observer.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../../protocol.ts';
import { nodeName } from '../names.ts';
import { exactJsonText } from '../node/exact-json.ts';
import type { JsonObject } from '../vocabulary.ts';
import type { WorkloadName } from '../workloads/workload-names.ts';

interface Read {
  readonly node: NodeId;
  readonly askedAt: number;
  readonly askedUs: Micros;
  answeredAt: number;
  reply: JsonObject | null;
}

interface Loss extends MissedMessage {
  readonly text: string;
}

/** The member of a request with the new element, and the member of a read with all elements. */
const SETS: { readonly [name in WorkloadName]?: readonly [element: string, elements: string] } = {
  'broadcast': ['message', 'messages'],
  'g-set': ['element', 'value'],
};
const MOST_SHOWN = 5;
const MOST_LOSSES = 10_000;

export class FinalReads {
  private readonly members: readonly [element: string, elements: string] | undefined;
  private readonly reads = new Map<number, Read>();
  /** The event in which each element was acknowledged. */
  private readonly elements = new Map<string, number>();
  private readonly losses: Loss[] = [];

  constructor(workload: WorkloadName) {
    this.members = SETS[workload];
  }

  acknowledged(request: JsonObject, event: number): void {
    const element = this.members === undefined ? undefined : request[this.members[0]];
    if (element !== undefined) this.elements.set(exactJsonText(element), event);
  }

  /** A message did not arrive. */
  lost(text: string, sentAt: number, to: NodeId): void {
    if (this.members !== undefined && this.losses.length < MOST_LOSSES) this.losses.push({ text, sentAt, to });
  }

  asked(operation: number, node: NodeId, { event, nowUs }: Moment): void {
    if (!this.reads.has(operation)) {
      this.reads.set(operation, { node, askedAt: event, askedUs: nowUs, answeredAt: 0, reply: null });
    }
  }

  answered(operation: number, reply: JsonObject, event: number): void {
    const read = this.reads.get(operation);
    if (read !== undefined) Object.assign(read, { reply, answeredAt: event });
  }

  /** The first node that has not answered; null if all have. */
  unanswered(): { readonly node: NodeId; readonly event: number; readonly timeUs: Micros } | null {
    const silent = [...this.reads.values()].find(({ reply }) => reply === null);
    return silent === undefined ? null : { node: silent.node, event: silent.askedAt, timeUs: silent.askedUs };
  }

  /** The node that lacks most elements; null if none lacks any. */
  missing(): Finding | null {
    const { members } = this;
    if (members === undefined) return null;
    const lacking = [...this.reads.values()].flatMap(({ node, reply, answeredAt }) => {
      const elements: Json = reply?.[members[1]] ?? null;
      if (!Array.isArray(elements)) return [];
      const present = new Set(elements.map(exactJsonText));
      return [{ node, answeredAt, missing: [...this.elements.keys()].filter((element) => !present.has(element)) }];
    });
    const [worst] = lacking
      .filter(({ missing }) => missing.length > 0)
      .sort((a, b) => b.missing.length - a.missing.length || a.node - b.node);
    if (worst === undefined) return null;
    const { node, missing, answeredAt } = worst;
    const [first = ''] = missing;
    const holders = lacking.filter((other) => !other.missing.includes(first)).map((other) => nodeName(other.node));
    const lost = this.losses.find(({ text }) => mentions(text, first));
    const shown = `${missing.slice(0, MOST_SHOWN).join(', ')}${missing.length > MOST_SHOWN ? ', …' : ''}`;
    return {
      clause: 'lost',
      node,
      involves: [this.elements.get(first) ?? 0, answeredAt],
      ...(lost === undefined ? {} : { missed: [{ sentAt: lost.sentAt, to: lost.to }] }),
      message:
        `The last read of ${nodeName(node)} lacks ${missing.length} ` +
        `of ${this.elements.size} acknowledged elements: ${shown}. ` +
        `${holders.length === 0 ? `No node has ${first}` : `${first} is on ${holders.join(', ')}`}.`,
    };
  }
}

/** Whether a message contains this element. */
function mentions(text: string, element: string): boolean {
  const at = text.indexOf(element);
  return at >= 0 && !/[\w.]/.test(text.charAt(at + element.length)) && !/[\w.-]/.test(text.charAt(at - 1));
}
