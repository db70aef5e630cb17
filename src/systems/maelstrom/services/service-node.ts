/** The node that stands for Maelstrom's services. It answers at once, and faults do not affect it. */
import { wordsFrom } from '../../../base/random.ts';
import type { BootContext, NodeId } from '../../../protocol.ts';
import { nodeNamed } from '../names.ts';
import { lineOf, readMessage, typeIn } from '../node/protocol-message.ts';
import type {
  JsonObject,
  Maelstrom,
  MaelstromEffect,
  MaelstromEvent,
  MaelstromNode,
  ServiceAnswer,
} from '../vocabulary.ts';
import { keyOf } from './kv-request.ts';
import type { Service } from './service.ts';
import { serviceNamed } from './services.ts';

export class ServiceNode implements MaelstromNode {
  readonly id: NodeId;
  readonly mistakes = [];
  logged: readonly string[] = [];
  served: ServiceAnswer | null = null;
  readonly unwritten = 0;
  private readonly services = new Map<string, Service | null>();
  private readonly random: () => number;
  private answerCount = 0;

  constructor(context: BootContext<Maelstrom>) {
    this.id = context.id;
    this.random = wordsFrom(context.drawSeed?.() ?? 0);
  }

  started(): readonly MaelstromEffect[] {
    return [];
  }

  describe(): readonly string[] {
    return ['the services of Maelstrom'];
  }

  step(event: MaelstromEvent): readonly MaelstromEffect[] {
    this.logged = [];
    this.served = null;
    if (event.type !== 'message') return [];
    const message = readMessage(event.message.text);
    if ('clause' in message) return [];
    const { src, dest, body } = message;
    const service = this.serviceOf(dest);
    const to = nodeNamed(src);
    if (service === null || to === null) return [];
    const reply: JsonObject = { ...service.handle(src, body, this.random), in_reply_to: body['msg_id'] ?? null };
    this.served = { to, key: `${dest}/${keyOf(body)}`, isOutdated: service.isOutdated === true };
    if (this.served.isOutdated) this.logged = [`${dest} answers from an earlier state, as it may`];
    this.answerCount++;
    const text = lineOf(this.answerCount, dest, src, reply);
    return [{ type: 'send', to, message: { type: typeIn(reply), src: dest, dest: src, text } }];
  }

  stop(): void {}

  private serviceOf(name: string): Service | null {
    const known = this.services.get(name);
    if (known !== undefined) return known;
    const service = serviceNamed(name);
    this.services.set(name, service);
    return service;
  }
}
