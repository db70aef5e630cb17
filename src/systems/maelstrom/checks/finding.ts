/** What a checker has found, before it becomes a violation. */
import type { MissedMessage } from '../../../facts/checker.ts';
import type { NodeId } from '../../../protocol.ts';

export interface Finding {
  readonly clause: string;
  readonly message: string;
  readonly node?: NodeId | null;
  readonly evidence?: readonly string[];
  readonly involves?: readonly number[];
  readonly missed?: readonly MissedMessage[];
  readonly awaitedSince?: number;
}
