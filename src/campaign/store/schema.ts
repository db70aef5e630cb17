/**
 * The SQL schema of a store. Users can query it, so `docs/reference/store.md` describes it and must match it. A change
 * needs a new version number, and a step that converts databases of the previous version.
 */

/** Identifies the database as one of this program, in the header of the file: "WWdb". */
export const APPLICATION_ID = 0x57576462;

/** The version of the schema. A program refuses databases with a later version. */
export const SCHEMA_VERSION = 1;

export const SCHEMA = `
CREATE TABLE campaigns (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  started TEXT NOT NULL,
  updated TEXT NOT NULL,
  status TEXT NOT NULL CHECK (status IN ('running', 'interrupted', 'failed', 'ended')),
  -- Raised by each process that takes the campaign over: the one before then writes no more.
  writer INTEGER NOT NULL DEFAULT 0,
  -- The machine and the number of that process. It signs "updated" every second.
  owner TEXT NOT NULL,
  program_version TEXT NOT NULL,
  system TEXT NOT NULL,
  profile TEXT NOT NULL,
  mutant TEXT,
  settings TEXT NOT NULL,
  -- Of a round of an endless campaign: which one that is, and how often its program has changed.
  series TEXT,
  generation INTEGER,
  -- All seeds are run: what is left is to shrink what they found.
  seeds_over INTEGER NOT NULL DEFAULT 0,
  -- Its first violation has ended it, as --stop-on-first wants.
  stopped INTEGER NOT NULL DEFAULT 0,
  first_seed INTEGER NOT NULL,
  seeds INTEGER NOT NULL DEFAULT 0,
  passed INTEGER NOT NULL DEFAULT 0,
  failed INTEGER NOT NULL DEFAULT 0,
  known_failures INTEGER NOT NULL DEFAULT 0,
  unknown INTEGER NOT NULL DEFAULT 0,
  broken INTEGER NOT NULL DEFAULT 0,
  ungrouped INTEGER NOT NULL DEFAULT 0,
  events INTEGER NOT NULL DEFAULT 0,
  virtual_us INTEGER NOT NULL DEFAULT 0,
  digest TEXT NOT NULL DEFAULT '00000000000000000000000000000000',
  figures TEXT NOT NULL DEFAULT '{"runs":0,"faults":[],"spread":[],"goalsFirst":[]}',
  -- What its situations come to, once all seeds are run: nobody need count them again to tell of it.
  coverage TEXT,
  wall_seconds REAL NOT NULL DEFAULT 0,
  wall_seconds_shrinking REAL NOT NULL DEFAULT 0,
  error TEXT
) STRICT;

CREATE INDEX rounds ON campaigns (series, generation) WHERE series IS NOT NULL;

CREATE TABLE outcomes (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  seed INTEGER NOT NULL,
  verdict TEXT NOT NULL,
  events INTEGER NOT NULL,
  virtual_us INTEGER NOT NULL,
  digest TEXT,
  signature TEXT,
  PRIMARY KEY (campaign, seed)
) STRICT, WITHOUT ROWID;

CREATE TABLE signatures (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  signature TEXT NOT NULL,
  checker TEXT NOT NULL,
  class TEXT NOT NULL,
  count INTEGER NOT NULL,
  first_seed INTEGER NOT NULL,
  seen_by_clients INTEGER NOT NULL,
  shrunk TEXT,
  -- The command of --on-violation was run for it.
  reported INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (campaign, signature)
) STRICT, WITHOUT ROWID;

CREATE TABLE findings (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  seed INTEGER NOT NULL,
  finding TEXT NOT NULL,
  PRIMARY KEY (campaign, seed)
) STRICT, WITHOUT ROWID;

CREATE TABLE undecided (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  seed INTEGER NOT NULL,
  reason TEXT NOT NULL,
  broken INTEGER NOT NULL,
  PRIMARY KEY (campaign, seed)
) STRICT, WITHOUT ROWID;

CREATE TABLE goals (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  goal TEXT NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (campaign, goal)
) STRICT, WITHOUT ROWID;

-- Of the runs from this seed on: how many situations each was in that tell something, and which.
CREATE TABLE situations (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  seed INTEGER NOT NULL,
  runs BLOB NOT NULL,
  PRIMARY KEY (campaign, seed)
) STRICT;

-- Plans that a guided campaign mutates.
CREATE TABLE corpus (
  campaign INTEGER NOT NULL REFERENCES campaigns ON DELETE CASCADE,
  run INTEGER NOT NULL,
  plan TEXT NOT NULL,
  situations TEXT NOT NULL,
  picked INTEGER NOT NULL,
  PRIMARY KEY (campaign, run)
) STRICT;
`;
