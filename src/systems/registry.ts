/**
 * The built-in systems, which a case can refer to by name.
 */
import type { System } from '../system-interface/system.ts';
import { raftSystem } from './raft/system.ts';

const registered: readonly System[] = [raftSystem];

/** The first one is the default. */
export function systems(): readonly System[] {
  return registered;
}

export function findSystem(name: string): System | undefined {
  return registered.find((system) => system.name === name);
}
