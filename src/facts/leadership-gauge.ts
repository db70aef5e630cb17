/**
 * Measures how many elections were won, the highest term that had a leader, and for how long there was no
 * leader. There is a leader if any running node has that role, in whatever term.
 */
import type { Moment } from '../kernel/observer.ts';
import type { Micros, NodeId } from '../protocol.ts';
import type { Ghosts } from './ghosts.ts';
import type { Gauge, Measure } from './measure.ts';
import type { JournalView, NodeView } from './views.ts';

export class LeadershipGauge implements Gauge {
  readonly name = 'the gauge of leadership';
  private readonly moment: Moment;
  private readonly ghosts: Ghosts;
  private elected = 0;
  private leaderlessUs: Micros = 0;
  /** The time since which there is no leader; null while there is one. */
  private sinceUs: Micros | null = 0;

  constructor(moment: Moment, ghosts: Ghosts) {
    this.moment = moment;
    this.ghosts = ghosts;
  }

  onLeader(_node: NodeView, _votes: readonly NodeId[], _journal: JournalView, resumes = false): void {
    if (!resumes) this.elected++;
    this.look();
  }

  onRole(): void {
    this.look();
  }

  onCrash(): void {
    this.look();
  }

  onRetired(): void {
    this.look();
  }

  measures(): readonly Measure[] {
    const lastUs = this.sinceUs === null ? 0 : this.moment.nowUs - this.sinceUs;
    return [
      { name: 'elections won', unit: 'times', value: this.elected },
      { name: 'highest term led', unit: 'times', value: Math.max(0, this.ghosts.highestTermLed) },
      { name: 'time without a leader', unit: 'us', value: this.leaderlessUs + lastUs },
    ];
  }

  private look(): void {
    const { nowUs } = this.moment;
    if (this.ghosts.leaders.length === 0) {
      this.sinceUs ??= nowUs;
    } else if (this.sinceUs !== null) {
      this.leaderlessUs += nowUs - this.sinceUs;
      this.sinceUs = null;
    }
  }
}
