/**
 * The network, with a link for each ordered pair of nodes. The fate of a message is decided when it is sent.
 * When it arrives, it also matters whether its link is open. A cut link loses fragile messages, and holds the
 * others until it opens. A clogged link holds all messages. A held network holds all messages until a script
 * delivers them.
 *
 * The network does not know the time. It passes arrival times to the event queue, which calls `arrive`.
 */
import { AssertionError } from '../base/assert.ts';
import type { Micros, NodeId, Protocol } from '../protocol.ts';
import type { Chooser, Choices } from './choices.ts';
import { messageFate } from './decisions/message-fate.ts';
import type { NetworkSettings } from './plan-parts.ts';

/** The most messages that a closed link holds. Further ones are lost. */
const HELD_LIMIT = 256;

type Message = { readonly type: string };

/** One copy of a message in flight. It is also the queue entry for its arrival. */
export interface Envelope {
  readonly type: 'message';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly link: Link;
  /** Such as `1>2/appendEntries/3`. Empty unless messages are named. */
  readonly name: string;
  readonly fragile: boolean;
  /** How often the link had been cut when the message was sent. */
  readonly cutsAtSend: number;
  readonly cause: number;
  dropped: boolean;
  /** The message has left its link, and can only wait for a paused node. */
  arrived: boolean;
}

/** The order and the bandwidth on a link. The messages of one channel do not wait for those of another. */
interface Channel {
  lastArrivalUs: Micros;
  busyUntilUs: Micros;
}

/** One direction between two nodes. */
export class Link {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly choices: Chooser;
  /** The number of messages of each type, if messages are named. */
  private ordinals: Map<string, number> | null = null;
  /** The number of cuts that close the link. */
  blocks = 0;
  cuts = 0;
  /** Messages that were sent before this number of cuts belong to an earlier connection, and are lost. */
  firstCuts = 0;
  clogs = 0;
  /** What faults add to the delay of each message. */
  extraUs: Micros = 0;
  waiting: Envelope[] = [];
  readonly ordinary: Channel = { lastArrivalUs: 0, busyUntilUs: 0 };
  readonly bulk: Channel = { lastArrivalUs: 0, busyUntilUs: 0 };

  constructor(from: NodeId, to: NodeId, choices: Chooser) {
    this.from = from;
    this.to = to;
    this.choices = choices;
  }

  nextOrdinal(kind: string): number {
    this.ordinals ??= new Map();
    const ordinal = (this.ordinals.get(kind) ?? 0) + 1;
    this.ordinals.set(kind, ordinal);
    return ordinal;
  }

  get open(): boolean {
    return this.blocks === 0 && this.clogs === 0;
  }
}

export type LossReason = 'lost' | 'cut' | 'down' | 'dropped';

/** What the world does for the network. */
export interface NetworkHost {
  /** The methods of `Observer` that the network calls. */
  readonly hooks: {
    linkChanged?(from: NodeId, to: NodeId, open: boolean): void;
    duplicated?(from: NodeId, to: NodeId, message: Message): void;
    undelivered?(from: NodeId, to: NodeId, message: Message, reason: LossReason, sentAt: number): void;
  };
  push(timeUs: Micros, envelope: Envelope): void;
  /**
   * Queues arrivals before everything else that is due now, in this order, so that no message overtakes the
   * ones that were held.
   */
  pushAhead(nowUs: Micros, envelopes: readonly Envelope[]): void;
  /** All links are open again. */
  reconnected(): void;
}

export class Network {
  private settings: Required<NetworkSettings>;
  private readonly protocol: Protocol;
  private readonly named: boolean;
  private readonly host: NetworkHost;
  private readonly links: Link[][] = [];
  /** All links, ordered by sender and then by receiver. */
  readonly all: Link[] = [];
  /** How many links are closed. */
  private closed = 0;
  /** By name. Empty unless messages are named. */
  readonly inFlight = new Map<string, Envelope>();

  constructor(
    nodes: readonly NodeId[],
    settings: NetworkSettings,
    protocol: Protocol,
    choices: Choices,
    named: boolean,
    host: NetworkHost,
  ) {
    this.settings = copyOf(settings);
    this.protocol = protocol;
    this.named = named;
    this.host = host;
    for (const from of nodes) {
      const row: Link[] = [];
      for (const to of nodes) {
        if (to !== from) this.all.push((row[to] = new Link(from, to, choices.of(`net/${from}>${to}`))));
      }
      this.links[from] = row;
    }
  }

  send(from: NodeId, to: NodeId, message: Message, nowUs: Micros, cause: number): void {
    const link = this.link(from, to);
    const { named, settings } = this;
    const kind = named ? message.type : '';
    const ordinal = named ? link.nextOrdinal(kind) : 0;
    const { lost, fragile, delayUs, duplicated, duplicateDelayUs } = link.choices.decide(
      messageFate,
      ordinal,
      settings,
      kind,
    );
    const envelope = envelopeOf(link, message, ordinal === 0 ? '' : `${from}>${to}/${kind}/${ordinal}`, fragile, cause);
    // A fragile message that is sent into a cut link is lost, like the ones that were in flight when it was
    // cut.
    const isCut = link.blocks > 0 && fragile;
    if (lost || isCut) this.report(envelope, lost ? 'lost' : 'cut');
    else this.launch(envelope, nowUs, delayUs);
    if (duplicated && !isCut) this.duplicate(envelope, nowUs, delayUs + duplicateDelayUs);
  }

  /** A message reaches the end of its link. Returns whether it arrives. Otherwise it is lost, or waits. */
  arrive(envelope: Envelope): boolean {
    if (envelope.arrived) return true;
    if (envelope.dropped) return false;
    const { link } = envelope;
    // Most messages arrive on a link that was open all the time.
    if ((!link.open || envelope.cutsAtSend !== link.cuts) && !this.passes(envelope)) return false;
    if (this.named) this.inFlight.delete(envelope.name);
    envelope.arrived = true;
    return true;
  }

  /** Whether a message arrives although its link is or was closed. Otherwise it is lost, or waits. */
  private passes(envelope: Envelope): boolean {
    const { link, cutsAtSend, fragile } = envelope;
    if (cutsAtSend < link.firstCuts || (fragile && (link.blocks > 0 || link.cuts !== cutsAtSend))) {
      this.lose(envelope, 'cut');
      return false;
    }
    if (link.open) return true;
    if (link.waiting.length < HELD_LIMIT) link.waiting.push(envelope);
    else this.lose(envelope, 'cut');
    return false;
  }

  lose(envelope: Envelope, reason: LossReason): void {
    if (this.named) this.inFlight.delete(envelope.name);
    this.report(envelope, reason);
  }

  /** Cuts or clogs a link. It is closed until each cut and each clog has ended. */
  close(link: Link, by: 'blocks' | 'clogs'): void {
    const wasOpen = link.open;
    if (by === 'clogs') {
      link.clogs++;
    } else {
      link.blocks++;
      link.cuts++;
    }
    if (!wasOpen) return;
    this.closed++;
    this.changed(link);
  }

  reopen(link: Link, by: 'blocks' | 'clogs', nowUs: Micros): void {
    if (by === 'clogs') link.clogs--;
    else link.blocks--;
    this.opened(link, nowUs);
  }

  /** Opens all links. */
  heal(nowUs: Micros): void {
    for (const link of this.all) {
      if (link.open) continue;
      link.blocks = 0;
      link.clogs = 0;
      this.opened(link, nowUs);
    }
  }

  /**
   * From now on, no message is lost or duplicated at random, and latencies have no tail. If messages keep their
   * order, a late one holds up all others, so its link gets a new connection.
   */
  calm(nowUs: Micros): void {
    const {
      fifo,
      latency: { medianUs },
    } = this.settings;
    if (fifo) for (const link of this.all) if (link.ordinary.lastArrivalUs > nowUs + 2 * medianUs) reconnect(link);
    this.settings = copyOf({
      ...this.settings,
      lossPpm: 0,
      duplicatePpm: 0,
      latency: { ...this.settings.latency, tailPpm: 0 },
    });
  }

  /** Delivers a message now that a held network holds, or that is still in flight. */
  deliver(name: string, nowUs: Micros): boolean {
    const envelope = this.inFlight.get(name);
    if (envelope === undefined) return false;
    const copy = { ...envelope };
    envelope.dropped = true;
    this.inFlight.set(name, copy);
    this.host.push(nowUs, copy);
    return true;
  }

  drop(name: string): boolean {
    const envelope = this.inFlight.get(name);
    if (envelope === undefined) return false;
    envelope.dropped = true;
    this.lose(envelope, 'dropped');
    return true;
  }

  link(from: NodeId, to: NodeId): Link {
    const link = this.links[from]?.[to];
    if (link === undefined) throw new AssertionError('no such link', [from, to]);
    return link;
  }

  private duplicate({ link, message, name, fragile, cause }: Envelope, nowUs: Micros, delayUs: Micros): void {
    this.host.hooks.duplicated?.(link.from, link.to, message);
    this.launch(envelopeOf(link, message, name === '' ? '' : `${name}/copy`, fragile, cause), nowUs, delayUs);
  }

  private launch(envelope: Envelope, nowUs: Micros, delayUs: Micros): void {
    const { link, message } = envelope;
    const arrivalUs = this.arrival(link, message, nowUs, delayUs + link.extraUs);
    if (this.named) this.inFlight.set(envelope.name, envelope);
    if (!this.settings.held) this.host.push(arrivalUs, envelope);
  }

  private arrival(link: Link, message: Message, nowUs: Micros, delayUs: Micros): Micros {
    const { fifo, bulkBandwidth } = this.settings;
    if (!fifo && bulkBandwidth === 0 && this.settings.bandwidth === 0) return nowUs + delayUs;
    const isBulk = bulkBandwidth > 0 && this.protocol.isBulk?.(message) === true;
    const channel = isBulk ? link.bulk : link.ordinary;
    const bandwidth = isBulk ? bulkBandwidth : this.settings.bandwidth;
    let arrivalUs = nowUs + delayUs;
    if (bandwidth > 0) {
      const start = Math.max(nowUs, channel.busyUntilUs);
      channel.busyUntilUs = start + Math.ceil((this.protocol.bytes(message) * 1_000_000) / bandwidth);
      arrivalUs = channel.busyUntilUs + delayUs;
    }
    if (fifo) {
      arrivalUs = Math.max(arrivalUs, channel.lastArrivalUs);
      channel.lastArrivalUs = arrivalUs;
    }
    return arrivalUs;
  }

  /** A cut or a clog has ended. If it was the last one on this link, the held messages continue. */
  private opened(link: Link, nowUs: Micros): void {
    if (!link.open) return;
    this.closed--;
    this.changed(link);
    if (link.waiting.length > 0) {
      const released = link.waiting;
      link.waiting = [];
      this.host.pushAhead(nowUs, released);
    }
    if (this.closed === 0) this.host.reconnected();
  }

  private changed({ from, to, open }: Link): void {
    this.host.hooks.linkChanged?.(from, to, open);
  }

  private report({ from, to, message, cause }: Envelope, reason: LossReason): void {
    this.host.hooks.undelivered?.(from, to, message, reason, cause);
  }
}

function envelopeOf(link: Link, message: Message, name: string, fragile: boolean, cause: number): Envelope {
  const { from, to, cuts } = link;
  return {
    type: 'message',
    from,
    to,
    message,
    link,
    name,
    fragile,
    cutsAtSend: cuts,
    cause,
    dropped: false,
    arrived: false,
  };
}

/**
 * Objects that are made in the same place have the same layout in memory. Reading them takes much less time than
 * reading the settings of a plan, whose layout can be different in each run.
 */
function copyOf({
  latency: { minUs, medianUs, tailPpm, maxUs },
  lossPpm,
  duplicatePpm,
  cutLossPpm,
  fifo,
  bandwidth,
  bulkBandwidth = 0,
  held,
}: NetworkSettings): Required<NetworkSettings> {
  return {
    latency: { minUs, medianUs, tailPpm, maxUs },
    lossPpm,
    duplicatePpm,
    cutLossPpm,
    fifo,
    bandwidth,
    bulkBandwidth,
    held,
  };
}

/** Loses all messages in flight. */
function reconnect(link: Link): void {
  link.firstCuts = ++link.cuts;
  link.ordinary.lastArrivalUs = 0;
}
