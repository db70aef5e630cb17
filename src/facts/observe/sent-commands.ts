/**
 * Finds the request that sent a command. Most systems put the command's object into their logs as it is, but some copy
 * it. A lookup returns null if an operator or a script has sent the command, or if several requests have.
 */
import { at } from '../../base/assert.ts';
import { canonicalJson } from '../../base/canonical-json.ts';
import type { Asked } from '../views.ts';

/** Up to this number of commands, searching their list is faster than hashing each of them. Few runs have more. */
const SEARCHED = 300;

/** A map of the first `count` commands. Each lookup first adds the commands that were sent since the last one. */
interface Index {
  readonly keyOf: (command: unknown) => unknown;
  readonly askers: Map<unknown, Asked | null>;
  count: number;
}

export class SentCommands {
  private readonly commands: unknown[] = [];
  /** The request of each command; null if it is not a client's. */
  private readonly askers: (Asked | null)[] = [];
  private objects: Index | undefined = undefined;
  private values: Index | undefined = undefined;

  add(command: unknown, asker: Asked | null): void {
    this.commands.push(command);
    this.askers.push(asker);
  }

  /** Undefined if this object was never sent. */
  byObject(command: unknown): Asked | null | undefined {
    const { commands } = this;
    if (commands.length > SEARCHED) return this.lookUp((this.objects ??= indexBy((each) => each)), command);
    const place = commands.indexOf(command);
    if (place < 0) return undefined;
    return commands.includes(command, place + 1) ? null : this.askers[place];
  }

  /** Undefined if no equal command was ever sent. */
  byValue(command: unknown): Asked | null | undefined {
    return this.lookUp((this.values ??= indexBy(canonicalJson)), command);
  }

  private lookUp(index: Index, command: unknown): Asked | null | undefined {
    const { keyOf, askers } = index;
    for (; index.count < this.commands.length; index.count++) {
      const key = keyOf(this.commands[index.count]);
      askers.set(key, askers.has(key) ? null : at(this.askers, index.count));
    }
    return askers.get(keyOf(command));
  }
}

function indexBy(keyOf: Index['keyOf']): Index {
  return { keyOf, askers: new Map(), count: 0 };
}
