/** Joins what happened in one event to a sentence of the timeline. */
import { printable } from '../../base/printable.ts';
import { enumerated } from '../../system-interface/words.ts';

interface Clause {
  readonly subject: string;
  readonly text: string;
}

/**
 * Collects the clauses of one event. The first one defines the subject. Parts of the text come from systems and
 * users, so control characters are escaped here.
 */
export class Sentence {
  subject: string | null = null;
  isQuiet = true;
  /** The event that the subject handles, such as "receives a vote from node 2". */
  private head: Clause | null = null;
  private readonly done: Clause[] = [];

  /** "receives a vote from node 2, becomes leader of term 3 and appends entry 5; node 4 crashes" */
  get text(): string {
    const groups: { readonly subject: string; readonly texts: string[] }[] = [];
    for (const { subject, text } of this.all) {
      const last = groups.at(-1);
      if (last?.subject === subject) last.texts.push(text);
      else groups.push({ subject, texts: [text] });
    }
    return groups
      .map(({ subject, texts }, i) => (i === 0 ? enumerated(texts) : `${subject} ${enumerated(texts)}`))
      .join('; ');
  }

  get sentences(): readonly string[] {
    return this.all.map(({ subject, text }) => `${subject} ${text}`);
  }

  get clauses(): readonly string[] {
    return this.done.map(({ subject, text }) => (subject === this.subject ? text : `${subject} ${text}`));
  }

  /** Adds the event that the subject handles. With `isNews`, it gets a line even if it has no effects. */
  open(subject: string, head: string, isNews: boolean): void {
    if (this.subject !== null) {
      this.add(subject, head);
      return;
    }
    this.subject = subject;
    this.head = { subject, text: printable(head) };
    if (isNews) this.isQuiet = false;
  }

  add(subject: string, text: string): void {
    this.isQuiet = false;
    this.done.push({ subject, text: printable(text) });
    this.subject ??= subject;
  }

  private get all(): readonly Clause[] {
    return this.head === null ? this.done : [this.head, ...this.done];
  }
}
