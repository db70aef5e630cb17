/**
 * Remembers what clients and operators requested: who did, in which session, and how it is served. Finds the request
 * that an entry of the log contains.
 */
import { canonicalJson } from '../../base/canonical-json.ts';
import type { RequestId } from '../../protocol.ts';
import { BySession } from '../by-session.ts';
import type { NodeContract, RequestView } from '../contract.ts';
import type { Asked } from '../views.ts';
import { SentCommands } from './sent-commands.ts';

/** One attempt, and the command that it sent. */
export interface Attempt {
  readonly asked: Asked;
  readonly command: unknown;
}

/** Of systems that don't describe their requests. */
const UNKNOWN: RequestView = { kind: 'operation', way: 'log', session: 0, sequence: 0, atLeast: 0, call: null };

export class Requests {
  private readonly contract: NodeContract;
  /** By request. */
  private readonly attempts: (Attempt | undefined)[] = [];
  /** The operations under way, by client and number. */
  private readonly open: (Attempt | undefined)[][] = [];
  /** Without the commands of sessions, which are found by their sequence numbers. */
  private readonly sent = new SentCommands();
  private readonly bySession = new BySession<Asked>();
  private count = 0;

  constructor(contract: NodeContract) {
    this.contract = contract;
  }

  /** A client starts an operation. */
  invoke(client: number, number: number, command: unknown): Asked {
    const asked = this.askedBy(client, number, command);
    (this.open[client] ??= [])[number] = { asked, command };
    if (command !== null && asked.session === 0) this.sent.add(command, asked);
    return asked;
  }

  attempt(client: number, number: number, request: RequestId): void {
    const attempt = this.open[client]?.[number];
    if (attempt !== undefined) this.attempts[request] = attempt;
  }

  underWay(client: number, number: number): Asked | undefined {
    return this.open[client]?.[number]?.asked;
  }

  /** A client's operation has ended. */
  end(client: number, number: number): Asked | undefined {
    const open = this.open[client] ?? [];
    const asked = open[number]?.asked;
    open[number] = undefined;
    return asked;
  }

  /** A request reaches a node. If no client made it, it comes from an operator or a script. */
  arrive(request: RequestId, command: unknown): Asked {
    const known = this.attempts[request];
    if (known !== undefined) return known.asked;
    const asked = this.askedBy(null, 0, command);
    this.attempts[request] = { asked, command };
    if (command !== null && this.sent.byObject(command) === undefined) this.sent.add(command, null);
    return asked;
  }

  /** The request that a node answers. A broken node may answer it again. */
  answer(request: RequestId): Attempt | undefined {
    return this.attempts[request];
  }

  /**
   * The request that a log entry contains, or another one with the same place in its session; null if it is not known.
   */
  inEntry(command: unknown): Asked | null {
    if (command === null) return null;
    const known = this.sent.byObject(command);
    if (known !== undefined && known !== null) return known;
    const view = this.describe(command);
    if (view.session > 0) return this.inSession(view, null, 0);
    if (known === null || view.kind !== 'operation') return null;
    return this.sent.byValue(command) ?? null;
  }

  /** Whether the command in a log entry is the one that was requested. */
  isSame(held: unknown, asked: unknown): boolean {
    return held === asked || this.isEqual(held, asked);
  }

  private isEqual(held: unknown, asked: unknown): boolean {
    if (held === null || asked === null) return false;
    const [one, other] = [this.describe(held), this.describe(asked)];
    if (one.session > 0 || other.session > 0) return one.session === other.session && one.sequence === other.sequence;
    return canonicalJson(held) === canonicalJson(asked);
  }

  private describe(command: unknown): RequestView {
    return this.contract.request?.(command) ?? UNKNOWN;
  }

  private askedBy(client: number | null, number: number, command: unknown): Asked {
    const view = this.describe(command);
    return view.session > 0 ? this.inSession(view, client, number) : createAsked(this.count++, client, number, view);
  }

  private inSession(view: RequestView, client: number | null, number: number): Asked {
    const known = this.bySession.get(view);
    if (known !== undefined && (client === null || known.client !== null)) return known;
    const asked = createAsked(this.count++, client, number, view);
    this.bySession.set(view, asked);
    return asked;
  }
}

/** Spreading `view` would be several times slower, and each operation needs this. */
function createAsked(id: number, client: number | null, number: number, view: RequestView): Asked {
  const { kind, way, session, sequence, atLeast, call, wanted = null } = view;
  return { id, client, number, kind, way, session, sequence, atLeast, call, wanted };
}
