/**
 * What clients request, as a workload of the simulator.
 *
 * A node that completes no write would pass every model. But faults or a short run can also explain why no write has
 * succeeded. So in such a run, the last requests include writes, which must succeed. Other runs have none, because a
 * write could make nodes send what they have failed to send before.
 */
import type { ClientScript, Workload } from '../../kernel/workload.ts';
import type { Parsed } from '../../system-interface/system.ts';
import { isObject, typeIn } from './node/protocol-message.ts';
import { parseMix } from './parse.ts';
import type { JsonObject, MaelstromSettings } from './vocabulary.ts';
import type { MaelstromWorkload, RequestScript } from './workloads/workload.ts';
import { WORKLOADS } from './workloads/workloads.ts';

/** Creates the workload of one run. Without settings, only the mix is checked. */
export function maelstromWorkload(input: unknown, settings?: MaelstromSettings): Parsed<Workload> {
  const mix = parseMix(input);
  if (!mix.ok) return mix;
  const workload = WORKLOADS[settings?.workloadName ?? 'echo'];
  const { client, finalRequests, eachNodeAnswers, finalWrites = [] } = workload;
  const successes = new Successes(workload);
  const probes = commandsOf(eachNodeAnswers ? [] : finalRequests);
  const probesWithWrites = [...probes, ...commandsOf(finalWrites)];
  let needsWrites = false;
  return {
    ok: true,
    value: {
      client: (number) => scriptOf(number, client(number, mix.value), successes),
      // The simulator reads this after the heal. The list must not become shorter if a write of a client succeeds after
      // that.
      get probes() {
        needsWrites ||= finalWrites.some((write) => successes.hasNeverSucceeded(typeIn(write)));
        return needsWrites ? probesWithWrites : probes;
      },
      // When a partition has ended, a node may still return old values.
      reads: (isLast) => commandsOf(isLast === eachNodeAnswers ? finalRequests : []),
    },
  };
}

function commandsOf(bodies: readonly JsonObject[]): readonly JsonObject[] {
  return bodies.map((body) => ({ client: 0, body }));
}

/** Remembers which types of requests clients have sent, and which have succeeded. */
class Successes {
  private readonly workload: MaelstromWorkload;
  private readonly sentTypes = new Set<string>();
  private readonly succeededTypes = new Set<string>();

  constructor(workload: MaelstromWorkload) {
    this.workload = workload;
  }

  sent(request: JsonObject): void {
    if (this.workload.onlyReads?.(request) !== true) this.sentTypes.add(typeIn(request));
  }

  answered(request: JsonObject, reply: JsonObject): void {
    if (typeIn(reply) !== 'error' && this.workload.onlyReads?.(request) !== true) {
      this.succeededTypes.add(typeIn(request));
    }
  }

  hasNeverSucceeded(type: string): boolean {
    return this.sentTypes.has(type) && !this.succeededTypes.has(type);
  }
}

function scriptOf(client: number, script: RequestScript, successes: Successes): ClientScript {
  return {
    operation: (ordinal, draw) => script.draw(ordinal, draw),
    frame(operation) {
      if (!isObject(operation)) return null;
      successes.sent(operation);
      return { client, body: script.complete?.(operation) ?? operation };
    },
    retries: () => false,
    returned(command, answer) {
      if (answer.type === 'ok' && isObject(command) && isObject(command['body']) && isReply(answer.result)) {
        successes.answered(command['body'], answer.result);
        script.answered?.(command['body'], answer.result);
      }
      return [];
    },
  };
}

function isReply(result: unknown): result is JsonObject {
  return typeof result === 'object' && result !== null;
}
