/** Counts messages by type, to find those that come seldom. */

/** A type is rare if fewer than one in so many messages have it. */
const SELDOM = 10;

export class Counts {
  private readonly byType = new Map<string, number>();
  private total = 0;

  add(type: string): void {
    this.byType.set(type, (this.byType.get(type) ?? 0) + 1);
    this.total++;
  }

  seldom(): readonly string[] {
    return [...this.byType.keys()].filter((type) => this.isSeldom(type));
  }

  /** The first message of a type is always seldom. */
  isSeldom(type: string): boolean {
    return SELDOM * ((this.byType.get(type) ?? 0) - 1) < this.total;
  }
}
