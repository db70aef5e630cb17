/**
 * Draws decisions from random streams, which are named after the seed and their subject.
 */
import { Stream } from '../base/random.ts';
import type { Chooser, Choices } from './choices.ts';
import type { CombinedDecision, Streams } from './decisions/decision.ts';
import type { Json } from './plan-parts.ts';

export class SeededChoices implements Choices {
  readonly named = false;
  readonly isStill = false;
  private seed: string;
  private readonly streams: { readonly subject: string; readonly stream: Stream }[] = [];

  constructor(seed: string) {
    this.seed = seed;
  }

  of(subject: string): Chooser {
    const chooser = new SeededChooser((name) => this.stream(name), subject);
    // `drawn` depends on the order of the streams, so a client has both of its streams from the start.
    if (subject.startsWith('client/')) chooser.apart('operation');
    return chooser;
  }

  reseed(seed: string): void {
    this.seed = seed;
    for (const { subject, stream } of this.streams) stream.rename(`${seed}/${subject}`);
  }

  wakeUp(): boolean {
    return false;
  }

  drawn(): number {
    let hash = 0;
    for (const { stream } of this.streams) hash = (Math.imul(hash, 33) + stream.drawn) | 0;
    return hash;
  }

  private stream(subject: string): Stream {
    const stream = new Stream(`${this.seed}/${subject}`);
    this.streams.push({ subject, stream });
    return stream;
  }
}

class SeededChooser implements Chooser, Streams {
  readonly stream: Stream;
  private readonly streamOf: (name: string) => Stream;
  private readonly subject: string;
  private others: Map<string, Stream> | null = null;

  constructor(streamOf: (name: string) => Stream, subject: string) {
    this.stream = streamOf(subject);
    this.streamOf = streamOf;
    this.subject = subject;
  }

  decide<Input, Value extends Json>(
    decision: Pick<CombinedDecision<Input, Value>, 'draw'>,
    _ordinal: number,
    input: Input,
  ): Value {
    return decision.draw(this, input);
  }

  apart(name: string): Stream {
    this.others ??= new Map();
    let stream = this.others.get(name);
    if (stream === undefined) this.others.set(name, (stream = this.streamOf(`${this.subject}/${name}`)));
    return stream;
  }
}
