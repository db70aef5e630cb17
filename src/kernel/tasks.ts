/**
 * The items of the event queue. Each timer, disk and client is a single object that is queued again and
 * again. Each message, request and answer is a new object.
 */
import type { Answer, NodeId, RequestId } from '../protocol.ts';
import type { Client } from './client.ts';
import type { NodeTask } from './node-process.ts';
import type { FaultAction } from './plan.ts';

export type Task =
  | NodeTask
  | Client
  | AnswerArrival
  /** Starts a node, unless it has been up since then. `life` counts its boots. */
  | { readonly type: 'boot'; readonly node: NodeId; readonly life: number }
  | { readonly type: 'unpause'; readonly node: NodeId }
  | { readonly type: 'fault'; readonly action: FaultAction; readonly subject: NodeId | null }
  | FaultEnd
  | { readonly type: 'heal' }
  /** Checks after the heal whether the system has recovered. */
  | { readonly type: 'tick'; readonly recovery: { readonly advance: () => boolean } };

export interface AnswerArrival {
  readonly type: 'answer';
  readonly client: Client;
  readonly request: RequestId;
  readonly answer: Answer;
}

/** The end of a fault that lasts. It has no effect if all faults were healed after it was queued. */
export interface FaultEnd {
  readonly type: 'faultEnd';
  readonly heals: number;
  readonly end: () => void;
}
