/**
 * A sequentially consistent key-value store. Each change creates a new version of the whole store. A request that
 * changes nothing can be executed in an earlier version, but not in one before the client's last request. So there is
 * one order of all requests that keeps the order of each client.
 */
import { getOrAdd } from '../../../base/maps.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import type { JsonObject } from '../vocabulary.ts';
import { execute, keyOf, kvMistake } from './kv-request.ts';
import type { Service } from './service.ts';

/** The number of versions that clients can still see. */
const versionsMax = 32;

interface Change {
  readonly version: number;
  readonly value: Json;
}

export class SeqKv implements Service {
  /** For each key, its changes in order. Of those that are too old to be seen, only the last one is kept. */
  private readonly changes = new Map<string, Change[]>();
  /** The version of each client's last request. */
  private readonly seen = new Map<string, number>();
  private latest = 0;
  isOutdated = false;

  handle(client: string, body: JsonObject, random: () => number): JsonObject {
    const mistake = kvMistake('seq-kv', body);
    if (mistake !== null) return mistake;
    const changes = getOrAdd(this.changes, keyOf(body), () => []);
    const oldest = Math.max(this.seen.get(client) ?? 0, this.latest - versionsMax + 1);
    const version = oldest + (random() % (this.latest - oldest + 1));
    const earlier = changes.findLast((change) => change.version <= version);
    const { answer: earlierAnswer, written: earlierWritten } = execute(body, earlier?.value);
    this.isOutdated = earlierWritten === undefined && earlier !== changes.at(-1);
    if (earlierWritten === undefined) {
      this.seen.set(client, version);
      return earlierAnswer;
    }
    const { answer, written } = execute(body, changes.at(-1)?.value);
    if (written !== undefined) this.write(changes, written);
    this.seen.set(client, this.latest);
    return answer;
  }

  private write(changes: Change[], value: Json): void {
    this.latest += 1;
    changes.push({ version: this.latest, value });
    const oldest = this.latest - versionsMax + 1;
    while ((changes[1]?.version ?? Infinity) <= oldest) changes.shift();
  }
}
