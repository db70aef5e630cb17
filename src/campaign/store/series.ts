/**
 * The rounds of an endless campaign in a store: their next seeds, their violations and their durations.
 * Rounds in which a seed stands for the same run form a generation.
 */
import { z } from 'zod';
import type { Database } from './database.ts';

/** The series and the generation that a round belongs to. */
export interface RoundOf {
  readonly series: string;
  readonly generation: number;
}

const whole = z.int().min(0);
const idSchema = z.object({ id: whole }).optional();
const nextSchema = z.array(z.object({ profile: z.string(), next: whole }));
const totalSchema = z.object({ seconds: z.number() });
const foundSchema = z.array(
  z.object({ signature: z.string(), campaign: whole, seed: whole, shrunk: z.string().nullable() }),
);

/** A violation, with the round that was the first to find it. */
export type FoundBefore = Readonly<z.infer<typeof foundSchema>[number]>;

export class Series {
  readonly name: string;
  private readonly database: Database;

  constructor(database: Database, name: string) {
    this.database = database;
    this.name = name;
  }

  /** Returns the number of the latest round, or undefined if there is none. */
  last(): number | undefined {
    return idSchema.parse(
      this.database.prepare('SELECT id FROM campaigns WHERE series = ? ORDER BY id DESC LIMIT 1').get(this.name),
    )?.id;
  }

  /** Returns the next seed for each profile. */
  nextSeeds(generation: number): ReadonlyMap<string, number> {
    const rows = this.database
      .prepare(
        `SELECT profile, max(first_seed + seeds) AS next FROM campaigns
      WHERE series = ? AND generation = ? GROUP BY profile`,
      )
      .all(this.name, generation);
    return new Map(nextSchema.parse(rows).map(({ profile, next }) => [profile, next]));
  }

  /** Returns the violations of all rounds in the order in which they were found. */
  found(generation: number): readonly FoundBefore[] {
    const rows = this.database
      .prepare(
        `SELECT signature, min(campaign) AS campaign, signatures.first_seed AS seed, shrunk ->> 'file' AS shrunk
      FROM signatures JOIN campaigns ON campaigns.id = campaign
      WHERE series = ? AND generation = ? GROUP BY signature ORDER BY min(campaign)`,
      )
      .all(this.name, generation);
    return foundSchema.parse(rows);
  }

  /** Returns the total duration of all rounds that started at this time (ISO 8601, UTC) or later. */
  secondsSince(time: string): number {
    const row = this.database
      .prepare(
        `SELECT total(wall_seconds + wall_seconds_shrinking) AS seconds FROM campaigns
      WHERE series = ? AND started >= ?`,
      )
      .get(this.name, time);
    return totalSchema.parse(row).seconds;
  }
}
