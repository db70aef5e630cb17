/**
 * What a fault may use of the world. `World` implements it and describes each member. Faults do not import the world
 * itself, because the world depends on the list of all faults.
 */
import type { Digest } from '../../base/digest.ts';
import type { EventQueue } from '../../base/event-queue.ts';
import type { Micros, NodeId, RequestId } from '../../protocol.ts';
import type { Network } from '../network.ts';
import type { NodeProcess, NodeTask } from '../node-process.ts';
import type { Json } from '../plan-parts.ts';

export interface FaultHost {
  readonly nowUs: Micros;
  readonly plan: { readonly nodes: readonly NodeId[] };
  readonly subject: { readonly corrupt?: (record: unknown, ordinal: number) => unknown };
  readonly hooks: { retired?(node: NodeId): void };
  readonly digest: Digest;
  readonly queue: Pick<EventQueue<NodeTask>, 'push'>;
  readonly network: Network;
  readonly processes: readonly NodeProcess[];
  readonly clients: {
    readonly links: { nextRequest(): RequestId };
    readonly played: { ask(client: number, node: NodeId, request: RequestId, command: Json, operation?: number): Json };
    retire(node: NodeId): void;
  };

  process(id: NodeId): NodeProcess;
  isService(id: NodeId): boolean;
  crash(process: NodeProcess): void;
  restart(process: NodeProcess, atUs: Micros): void;
  pause(process: NodeProcess, forUs: Micros): void;
  request(node: NodeId, request: RequestId, command: Json, delayUs: Micros): void;
  push(timeUs: Micros, task: NodeTask): void;
  endLater(forUs: Micros, end: () => void): void;
  healFaults(): void;
}
