/**
 * The state of one client: its role, its operations under way and its next action. `clients.ts` contains its
 * behaviour.
 */
import { assert } from '../base/assert.ts';
import type { Micros, NodeId, RequestId } from '../protocol.ts';
import { Alarm } from './alarm.ts';
import type { Chooser } from './choices.ts';
import type { Json, Latency, WorkloadSettings } from './plan-parts.ts';
import type { Rotation } from './rotation.ts';
import type { ClientScript, Workload } from './workload.ts';

export interface Operation {
  readonly number: number;
  readonly command: Json;
  /** The only node that may be asked; null: any. */
  readonly node: NodeId | null;
  readonly mostAttempts: number;
  attempts: number;
  /** Attempts without an answer. */
  timeouts: number;
  request: RequestId;
  /** When the attempt times out. While the client waits to retry, when the next attempt starts. */
  deadlineUs: Micros;
  resting: boolean;
  /** An attempt ended without a definite answer, so the command may have been applied. */
  doubtful: boolean;
}

/** A drawn operation that has not started yet. */
export interface Drawn {
  readonly ordinal: number;
  readonly operation: Json;
}

/** How clients differ. The probe and the operator are additional clients. */
interface Character {
  readonly role: 'probe' | 'client' | 'operator';
  readonly script: ClientScript;
  readonly loop: WorkloadSettings['loop'];
  readonly pace: Latency;
}

/** A client is also the queue entry for its own next action. */
export class Client {
  readonly type = 'client';
  readonly number: number;
  readonly character: Character;
  readonly choices: Chooser;
  readonly alarm = new Alarm();
  readonly rotation: Rotation;
  /** When the next operation starts. Null: no operation is planned. */
  nextUs: Micros | null = null;
  /** The ordinal of the last drawn operation. */
  drawn = 0;
  /** How many preludes there were. They have numbers as operations, but not as drawn operations. */
  preludes = 0;
  requests = 0;
  answers = 0;
  readonly open: Operation[] = [];
  /** The prelude that is under way, and the drawn operation that waits for it. */
  prelude: { readonly operation: Operation; readonly followedBy: Drawn } | null = null;

  constructor(number: number, character: Character, rotation: Rotation, choices: Chooser) {
    this.number = number;
    this.character = character;
    this.rotation = rotation;
    this.choices = choices;
  }
}

/** The probe, the clients and the operator, in the order of their numbers. */
export function charactersOf(
  settings: WorkloadSettings,
  workload: Workload,
  nodes: readonly NodeId[],
): readonly Character[] {
  const { clients, loop, pace, operator } = settings;
  const characters: Character[] = [{ role: 'probe', script: PROBING, loop: 'closed', pace }];
  for (let i = 1; i <= clients; i++) characters.push({ role: 'client', script: workload.client(i), loop, pace });
  if (operator === undefined) return characters;
  assert(workload.operator !== undefined, 'a system whose Plan has an operator says what it does');
  characters.push({ role: 'operator', script: workload.operator(nodes), loop: 'closed', pace: operator.pace });
  return characters;
}

/** The probe draws nothing, because its commands are in the workload. */
const PROBING: ClientScript = { operation: () => null };
