/** A linearizable key-value store. */
import type { Json } from '../../../kernel/plan-parts.ts';
import type { JsonObject } from '../vocabulary.ts';
import { execute, keyOf, kvMistake } from './kv-request.ts';
import type { Service } from './service.ts';

export class LinKv implements Service {
  private readonly values = new Map<string, Json>();

  handle(_client: string, body: JsonObject): JsonObject {
    const mistake = kvMistake('lin-kv', body);
    if (mistake !== null) return mistake;
    const key = keyOf(body);
    const { answer, written } = execute(body, this.values.get(key));
    if (written !== undefined) this.values.set(key, written);
    return answer;
  }
}
