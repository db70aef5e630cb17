/**
 * Transactions as their clients saw them. They read and write keys that contain a list (`list-append`) or a
 * single value (`rw-register`).
 */
import type { Mention } from '../judge/history.ts';

/** A key or a value. Equal keys and values have equal tokens. Strings include their quotation marks. */
export type Token = string | number | boolean | null;

export type Access =
  /** Appends to a list, or sets a register. */
  | { readonly type: 'write'; readonly key: Token; readonly value: Token }
  | { readonly type: 'read'; readonly key: Token; readonly seen: Token }
  | { readonly type: 'read-list'; readonly key: Token; readonly seen: readonly Token[] };

export interface Transaction {
  readonly process: number;
  /**
   * In their order. If the transaction was not answered, its reads are omitted, because their results are
   * unknown.
   */
  readonly accesses: readonly Access[];
  /** `open` means that the transaction may have taken effect or not. */
  readonly outcome: 'ok' | 'fail' | 'open';
  readonly call: Mention;
  readonly answer: Mention | null;
}

export interface TransactionHistory {
  readonly type: 'lists' | 'registers';
  /** In the order of their calls. */
  readonly transactions: readonly Transaction[];
  /** `k` is the call of transaction k. `~k` is its answer if its outcome is `ok`. */
  readonly events: readonly number[];
  /** Returns the value that a register has before it is written. Lists are empty at first. */
  readonly initialOf: (key: Token) => Token;
}

export function tokenText(token: Token): string {
  return token === null ? 'nil' : String(token);
}

/**
 * Returns a remark in brackets if a written value has the same text but another type. Otherwise returns an
 * empty text.
 */
export function lookalikeText(seen: Token, written: Iterable<Token>): string {
  const plain = (token: Token): string => tokenText(token).replaceAll('"', '');
  for (const token of written) {
    if (plain(token) === plain(seen)) return ` (but somebody wrote ${tokenText(token)}: the recording mixes types)`;
  }
  return '';
}

export function listText(tokens: readonly Token[]): string {
  const few = tokens.length > 12 ? ['...', ...tokens.slice(-10).map(tokenText)] : tokens.map(tokenText);
  return `[${few.join(' ')}]`;
}
