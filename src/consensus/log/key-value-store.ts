/** The key-value store: a map from keys to values. It does not recognise repeated operations. */
import { unreachable } from '../../base/assert.ts';
import { hashText, hashWords } from '../../base/digest.ts';
import type { Operation, Outcome } from './command.ts';
import type { Piece } from './snapshot.ts';
import { extendTextHash, hashValue, type Value } from './value.ts';

interface Slot {
  readonly keyHash: number;
  value: Value;
  valueHash: number;
}

/** A part of `Rules`. */
export interface StoreRules {
  isExpected(current: Value | null, expected: Value | null): boolean;
}

export class KeyValueStore {
  private readonly slots = new Map<string, Slot>();
  private readonly rules: StoreRules;

  /**
   * A 32-bit hash of the whole state: the XOR of the hashes of all keys with their values. It does not depend
   * on the order of the operations.
   */
  stateHash = 0;

  constructor(rules: StoreRules) {
    this.rules = rules;
  }

  /** Executes `command` and returns its result. */
  apply(command: Operation): Outcome {
    switch (command.type) {
      case 'get':
        return this.get(command.key);
      case 'put':
        return this.put(command.key, command.value);
      case 'append':
        return this.append(command.key, command.value);
      case 'delete':
        return this.remove(command.key);
      case 'compareAndSet': {
        if (!this.rules.isExpected(this.get(command.key), command.expected)) return false;
        this.put(command.key, command.value);
        return true;
      }
      default:
        return unreachable(command);
    }
  }

  pieces(): readonly Piece[] {
    const pieces: Piece[] = [];
    for (const [key, { value }] of this.slots) pieces.push({ type: 'slot', key, value });
    return pieces;
  }

  clear(): void {
    this.slots.clear();
    this.stateHash = 0;
  }

  private get(key: string): Value | null {
    return this.slots.get(key)?.value ?? null;
  }

  private put(key: string, value: Value): null {
    const slot = this.slots.get(key);
    return slot === undefined ? this.add(key, value) : this.replace(slot, value, hashValue(value));
  }

  private append(key: string, value: Value): null {
    const slot = this.slots.get(key);
    const more = String(value);
    if (slot === undefined) return this.add(key, more);
    if (typeof slot.value === 'number') return this.put(key, String(slot.value) + more);
    return this.replace(slot, slot.value + more, extendTextHash(slot.valueHash, more));
  }

  private remove(key: string): null {
    const slot = this.slots.get(key);
    if (slot === undefined) return null;
    this.stateHash ^= hashSlot(slot);
    this.slots.delete(key);
    return null;
  }

  private add(key: string, value: Value): null {
    const slot = { keyHash: hashText(key), value, valueHash: hashValue(value) };
    this.slots.set(key, slot);
    this.stateHash ^= hashSlot(slot);
    return null;
  }

  private replace(slot: Slot, value: Value, valueHash: number): null {
    this.stateHash ^= hashSlot(slot);
    slot.value = value;
    slot.valueHash = valueHash;
    this.stateHash ^= hashSlot(slot);
    return null;
  }
}

function hashSlot(slot: Slot): number {
  return hashWords(slot.keyHash, slot.valueHash);
}
