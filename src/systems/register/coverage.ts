/**
 * Records the situations that the cluster of a register reaches: which nodes are running, and whether each of
 * them has none, one or several operations in progress. Values and the number of writes are left out. The
 * cluster is small enough to examine all nodes after each step.
 */
import { hashWords } from '../../base/digest.ts';
import type { Observer } from '../../kernel/observer.ts';
import type { NodeId } from '../../protocol.ts';
import type { CoverageWatch } from '../../system-interface/system.ts';
import type { Register, RegisterState } from './node.ts';

export function coverRegister(): CoverageWatch {
  const situations = new Set<number>();
  const states = new Map<NodeId, RegisterState>();
  const down = new Set<NodeId>();
  /** The sum stays the same if two nodes other than the primary exchange their states. */
  const look = (): void => {
    let situation = 0;
    for (const [id, state] of states) situation = (situation + hashWords(1, codeOf(state, down.has(id)))) | 0;
    situations.add(situation);
  };
  const observer: Observer<Register> = {
    booted(id, state) {
      states.set(id, state);
      down.delete(id);
      look();
    },
    crashed(id) {
      down.add(id);
      look();
    },
    stepped: look,
  };
  return { observer, states: () => [...situations] };
}

function codeOf({ id, primary, waiting, forwarded }: RegisterState, isDown: boolean): number {
  if (isDown) return id === primary ? 1 : 0;
  return 2 + (id === primary ? 1 : 0) + 2 * Math.min(2, waiting.size) + 6 * Math.min(2, forwarded.size);
}
