/** Remembers what the services have answered, so that a violation can name the answers that led to it. */
import { getOrAdd } from '../../../base/maps.ts';
import type { Finding } from '../../../facts/violation-collector.ts';
import type { NodeId, RequestId } from '../../../protocol.ts';
import { nodeName } from '../names.ts';
import type { ServiceAnswer } from '../vocabulary.ts';

interface Outdated {
  readonly node: NodeId;
  readonly event: number;
}

export class ServiceAnswers {
  /** The events in which a service has answered. */
  private readonly events: number[] = [];
  /**
   * For each node, the keys whose last answer to this node came from an earlier state, with the event of this answer.
   */
  private readonly outdatedKeys = new Map<NodeId, Map<string, number>>();
  /** The requests of clients that a node answered while it had such a key. */
  private readonly byRequest = new Map<RequestId, Outdated>();
  /** The same, by the event in which the client received the answer. */
  private readonly byEvent = new Map<number, Outdated>();
  /** The last request of each operation under way. */
  private readonly attempts = new Map<string, RequestId>();

  served({ to, key, isOutdated }: ServiceAnswer, event: number): void {
    this.events.push(event);
    if (isOutdated) getOrAdd(this.outdatedKeys, to, () => new Map<string, number>()).set(key, event);
    else this.outdatedKeys.get(to)?.delete(key);
  }

  attempted(client: number, operation: number, request: RequestId): void {
    this.attempts.set(`${client}/${operation}`, request);
  }

  /** A node has printed its answer to a client. */
  answered(node: NodeId, request: RequestId): void {
    const events = this.outdatedKeys.get(node);
    if (events === undefined || events.size === 0) return;
    this.byRequest.set(request, { node, event: Math.max(...events.values()) });
  }

  returned(client: number, operation: number, event: number): void {
    const name = `${client}/${operation}`;
    const outdated = this.byRequest.get(this.attempts.get(name) ?? 0);
    this.attempts.delete(name);
    if (outdated !== undefined) this.byEvent.set(event, outdated);
  }

  /** The events from `first` to `last` in which a service has answered. */
  between(first: number, last: number): readonly number[] {
    return this.events.filter((event) => event >= first && event <= last);
  }

  /**
   * Adds a note if one of the answers that the finding involves came from a node whose last answer from seq-kv for a
   * key was old.
   */
  withOutdated(finding: Finding): Finding {
    const { evidence = [], involves = [] } = finding;
    const outdated = involves.flatMap((event) => this.byEvent.get(event) ?? []).at(-1);
    if (outdated === undefined) return finding;
    const note =
      `In event ${outdated.event}, seq-kv answered ${nodeName(outdated.node)} from an earlier state, as it may. ` +
      'A node sees the latest state only after it has written a new value.';
    return { ...finding, evidence: [...evidence, note], involves: [...involves, outdated.event] };
  }
}
