/**
 * Remembers the log that a node had in memory: its entries by reference, the hashes of its prefixes, and its
 * configurations. Tells what a step, a snapshot or a crash has changed.
 */
import { assert, at } from '../../base/assert.ts';
import { isPlain } from '../../base/equal.ts';
import type { Configuration, LogEntry, NodeLog } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { ConfigurationView, NodeView, SnapshotView } from '../views.ts';
import { hashOfPrefix, isSameEntry, type PrefixHashOf, PrefixLog } from './prefix-log.ts';

type Dropped = 'onLost' | 'onTruncate';

export class LogMirror {
  readonly log = new PrefixLog();
  private readonly node: NodeView;
  private readonly facts: Facts;
  private readonly prefixHashOf: PrefixHashOf;
  /** The entries of the node's log, from `log.firstIndex` on. */
  private entries: LogEntry[] = [];
  /**
   * The entries before the last compaction, because a step can apply entries that it also compacts. `trimmedFrom` is
   * the index of the first.
   */
  private trimmed: readonly LogEntry[] = [];
  private trimmedFrom = 1;
  /** The configuration at the base of the log and those in the log, in ascending order. */
  private configurations: ConfigurationView[];
  /** The last of them. */
  configuration: ConfigurationView;

  constructor(node: NodeView, initial: ConfigurationView, facts: Facts, prefixHashOf: PrefixHashOf) {
    this.node = node;
    this.facts = facts;
    this.prefixHashOf = prefixHashOf;
    this.configurations = [initial];
    this.configuration = initial;
  }

  entryAt(index: number): LogEntry | undefined {
    const { firstIndex } = this.log;
    if (index >= firstIndex) return this.entries[index - firstIndex];
    return index >= this.trimmedFrom ? this.trimmed[index - this.trimmedFrom] : undefined;
  }

  /** The node has started with this log. `base` is the configuration at its start. */
  recover(log: NodeLog, base: ConfigurationView): void {
    const firstIndex = log.baseIndex + 1;
    if (firstIndex < this.log.firstIndex) this.extendDown(log);
    else if (firstIndex > this.log.firstIndex) this.moveBase(log, null, 'onLost');
    this.configurations = [base];
    let index = this.log.firstIndex;
    for (const { command } of this.entries) {
      if (isConfiguration(command)) this.configurations.push(placed(command, index));
      index++;
    }
    this.takeNewest();
    this.truncate(log, firstIndex, 'onLost');
    this.extend(log);
  }

  /** Returns whether the step has changed the log. */
  step(log: NodeLog, snapshot: SnapshotView | null): boolean {
    const { baseIndex, lowestChange = baseIndex + 1, lastIndex } = log;
    const isMoved = baseIndex + 1 !== this.log.firstIndex;
    if (isMoved) this.moveBase(log, snapshot, 'onTruncate');
    const isTruncated = lowestChange <= this.log.lastIndex && this.truncate(log, lowestChange, 'onTruncate');
    if (lowestChange > lastIndex) return isMoved || isTruncated;
    assert(
      lowestChange <= this.log.lastIndex + 1,
      '`lowestChange` of a log must not skip entries that the step appended',
      lowestChange,
    );
    return this.extend(log) || isMoved || isTruncated;
  }

  /** The log starts after another entry: one of its own, or the last one of a snapshot that replaced it. */
  private moveBase({ baseIndex, baseTerm }: NodeLog, snapshot: SnapshotView | null, dropped: Dropped): void {
    const { log, facts, node } = this;
    if (log.has(baseIndex, baseTerm)) {
      this.trimmed = this.entries;
      this.trimmedFrom = log.firstIndex;
      this.entries = this.entries.slice(baseIndex - log.firstIndex + 1);
      log.compactTo(baseIndex);
      const newer = this.configurations.findLastIndex(({ index }) => index <= baseIndex);
      this.configurations = this.configurations.slice(Math.max(0, newer));
      this.takeNewest();
      return;
    }
    const behind = Math.max(baseIndex + 1, log.firstIndex);
    if (log.lastIndex >= behind) facts[dropped](node, behind, log.lastIndex);
    this.entries = [];
    log.reset(baseIndex, baseTerm, hashOfPrefix(this.prefixHashOf, baseIndex, baseTerm));
    this.configurations = [snapshot?.configuration ?? at(this.configurations, 0)];
    this.takeNewest();
  }

  /**
   * The log in memory had been compacted further than the one on disk. The compacted entries are back; they were never
   * lost.
   */
  private extendDown(recovered: NodeLog): void {
    const { log } = this;
    const { baseIndex, baseTerm, lastIndex } = recovered;
    const oldFirst = log.firstIndex;
    const entries: LogEntry[] = [];
    for (let index = baseIndex + 1; index < oldFirst && index <= lastIndex; index++) {
      entries.push(recovered.entryAt(index));
    }
    if (lastIndex < oldFirst - 1) this.facts.onLost(this.node, oldFirst, log.lastIndex);
    else entries.push(...this.entries);
    log.reset(baseIndex, baseTerm, hashOfPrefix(this.prefixHashOf, baseIndex, baseTerm));
    for (const entry of entries) log.append(entry);
    this.entries = entries;
  }

  /**
   * Finds the first entry at `from` or later that `log` no longer has, and removes it and all later ones. Returns
   * whether it did.
   */
  private truncate(log: NodeLog, from: number, dropped: Dropped): boolean {
    const { entries, facts, node } = this;
    const { firstIndex, lastIndex: previousLast } = this.log;
    let index = Math.max(from, firstIndex);
    const common = Math.min(previousLast, log.lastIndex);
    while (index <= common && isSameEntry(entries[index - firstIndex], log.entryAt(index))) index++;
    if (index > previousLast) return false;
    facts[dropped](node, index, previousLast);
    entries.length = index - firstIndex;
    this.log.truncateFrom(index);
    while (this.configuration.index >= index && this.configurations.length > 1) {
      this.configurations.pop();
      this.takeNewest();
    }
    return true;
  }

  /** Appends the entries of `log` that follow the last one of the mirror. Returns whether it appended any. */
  private extend(log: NodeLog): boolean {
    const { facts, node } = this;
    const first = this.log.lastIndex + 1;
    for (let index = first; index <= log.lastIndex; index++) {
      const entry = log.entryAt(index);
      this.entries.push(entry);
      this.log.append(entry);
      if (isConfiguration(entry.command)) this.appendConfiguration(placed(entry.command, index), entry.term);
      else facts.onAppend(node, index, entry.term, this.log.lastHash);
    }
    return first <= log.lastIndex;
  }

  private appendConfiguration(configuration: ConfigurationView, term: number): void {
    const {
      facts,
      node,
      configuration: previous,
      log: { lastHash },
    } = this;
    this.configurations.push(configuration);
    this.takeNewest();
    facts.onAppend(node, configuration.index, term, lastHash);
    facts.onConfigurationEntry(node, configuration, lastHash, previous);
  }

  private takeNewest(): void {
    this.configuration = at(this.configurations, this.configurations.length - 1);
  }
}

/** The configuration at `index`. */
export function placed({ voters, oldVoters, learners }: Configuration, index: number): ConfigurationView {
  return { index, voters, oldVoters, learners };
}

function isConfiguration(command: unknown): command is Configuration {
  return isPlain(command) && command['type'] === 'configuration';
}
