/**
 * The information about the versions of each key that follows directly from the answers: which transactions
 * wrote and read them, and their order as far as it is known.
 */
import type { Token, TransactionHistory } from './transaction.ts';
import type { AnomalyName } from './transaction-levels.ts';

/** The number of the initial version, which a key has before it is written. */
export const INITIAL = -1;

export interface KeyFacts {
  readonly key: Token;
  /** The value of each version. */
  readonly values: readonly Token[];
  /** The transaction that wrote each version. */
  readonly writers: readonly number[];
  /**
   * The number of first versions whose order is known. They come before all other versions, whose order is
   * not known.
   */
  readonly ordered: number;
  /** Reads by transactions that had not written the key before. */
  readonly reads: readonly Read[];
}

export interface Read {
  readonly reader: number;
  readonly version: number;
}

/** Returns the name of a transaction in a sentence, such as `T2`. */
export type Naming = (transaction: number) => string;

export interface Anomaly {
  readonly type: AnomalyName;
  readonly transactions: readonly number[];
  /** What happened, as a sentence without a full stop. */
  readonly reason: (name: Naming) => string;
}

export interface Facts {
  readonly history: TransactionHistory;
  /** Whether each transaction took effect: it was answered, or another transaction read what it wrote. */
  readonly hasHappened: readonly boolean[];
  readonly keys: readonly KeyFacts[];
  /** The first anomaly of each type. */
  readonly anomalies: readonly Anomaly[];
}

/**
 * A value that was written to a key more than once. A read of this value does not show which write it saw.
 */
export interface RepeatedWrite {
  readonly key: Token;
  readonly value: Token;
  /**
   * The transactions that wrote the value. If there is only one, the value is also the initial value of the
   * key.
   */
  readonly transactions: readonly number[];
}

export type Observed =
  { readonly ok: true; readonly facts: Facts } | { readonly ok: false; readonly repeated: RepeatedWrite };

/** Collects anomalies, and keeps only the first of each type. */
export class Anomalies {
  private readonly found = new Map<AnomalyName, Anomaly>();

  add(type: AnomalyName, transactions: readonly number[], reason: Anomaly['reason']): void {
    if (!this.found.has(type)) this.found.set(type, { type, transactions, reason });
  }

  all(): readonly Anomaly[] {
    return [...this.found.values()];
  }
}
