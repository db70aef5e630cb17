import { expect, test } from 'vitest';
import { present } from '../../../src/base/assert.ts';
import { findProfile } from '../../../src/run/plans/profile.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { System } from '../../../src/system-interface/system.ts';
import type { LibraryFeature, LibraryHost, MessageAbout, RaftLibrary } from '../../../src/systems/library/library.ts';
import { ChangingNode, SmallNode, smallRaft } from './small-raft.ts';

const runSeed = (system: System, seed: number, profile = 'default') =>
  run(drawCase(system, present(findProfile(system, profile), profile), seed, 'end', {}), system);

test('a correct library passes with every profile that it can use', () => {
  const system = smallRaft();
  expect(system.profiles.map(({ name }) => name)).toEqual([
    'default',
    'attacks',
    'calm',
    'blocking-disks',
    'crashes',
    'elections',
    'partitions',
    'interruptions',
  ]);
  for (const { name } of system.profiles) {
    for (let seed = 0; seed < 10; seed++) {
      expect({ name, seed, violations: runSeed(system, seed, name).violations }).toEqual({
        name,
        seed,
        violations: [],
      });
    }
  }
});

test('equal seeds give equal runs, and others give different ones', () => {
  const [one, again, other] = [runSeed(smallRaft(), 1), runSeed(smallRaft(), 1), runSeed(smallRaft(), 2)];
  expect(again.digest).toBe(one.digest);
  expect(other.digest).not.toBe(one.digest);
});

test('runs are different if a message is, even if its receiver ignores the difference', () => {
  let sent = 0;
  const system = smallRaft(
    (host) =>
      new SmallNode(
        Object.create(host, {
          send: {
            value: (to: number, body: object, about: MessageAbout) => {
              host.send(to, { ...body, number: ++sent }, about);
            },
          },
        }) as LibraryHost,
      ),
  );
  expect(runSeed(system, 1, 'calm').digest).not.toBe(runSeed(system, 1, 'calm').digest);
});

test('checkers find a library that votes twice in a term', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override store(term: number, vote: number | null): void {
          super.store(term, vote);
          this.vote = null;
        }
      })(host),
  );
  const found = new Set(Array.from({ length: 30 }, (_, seed) => runSeed(system, seed).violations[0]?.checker));
  expect(found).toContain('one-vote-per-term');
});

test('interrupted elections find a library that stores the term of a vote before its candidate', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        stored = host.disk.vote;
        override store(term: number, vote: number | null): void {
          super.store(term, this.stored);
          this.vote = vote;
          if (vote === null) return;
          this.stored = vote;
          super.store(term, vote);
        }
        // It does not compare the logs again if a candidate repeats its request.
        override requestVote(from: number, message: { readonly term: number }): void {
          const isRepeated = message.term === this.term && this.vote === from;
          super.requestVote(from, isRepeated ? { ...message, lastTerm: Infinity } : message);
        }
      })(host),
  );
  const found = new Set(
    Array.from({ length: 15 }, (_, i) => runSeed(system, 30 + i, 'interruptions').violations[0]?.checker),
  );
  expect(found).toContain('leader-completeness');
});

test('a library that promises a leader soon is tested with interrupted elections by default', () => {
  const mixOf = (definition: Partial<RaftLibrary>) => findProfile(smallRaft(undefined, definition), 'default')?.mix;
  expect(mixOf({})).not.toContain('interruptions');
  expect(mixOf({ leaderWithinTimeouts: 3 })).toContain('interruptions');
});

test('a library may wait for each of its writes', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override append(index: number, entries: SmallRaftLog, then: () => void): void {
          if (entries.length > 0) this.log = [...this.log.slice(0, index - 1), ...entries];
          for (const [i, { term, data }] of entries.entries()) {
            this.host.writeAndWait([{ type: 'entry', index: index + i, term, data }]);
          }
          then();
        }
      })(host),
  );
  for (let seed = 0; seed < 40; seed++) {
    expect({ seed, violations: runSeed(system, seed).violations }).toEqual({ seed, violations: [] });
  }
});

test('a library finds the last durable value of each key after a crash', () => {
  let restarts = 0;
  const system = smallRaft((host) => {
    const {
      term,
      values: { one, other },
    } = host.disk;
    if (one !== undefined) restarts++;
    expect(other).toBe(one);
    expect(Number(one ?? 0)).toBeLessThanOrEqual(term);
    return new (class extends SmallNode {
      override store(newTerm: number, vote: number | null): void {
        super.store(newTerm, vote);
        host.write([
          { type: 'value', key: 'one', value: String(newTerm) },
          { type: 'value', key: 'other', value: String(newTerm) },
        ]);
      }
    })(host);
  });
  for (let seed = 0; seed < 20; seed++) {
    expect({ seed, violations: runSeed(system, seed, 'crashes').violations }).toEqual({ seed, violations: [] });
  }
  expect(restarts).toBeGreaterThan(20);
});

test('a library that needs long timeouts gets them', () => {
  const shortest = (definition: Partial<RaftLibrary>): number => {
    const system = smallRaft(undefined, definition);
    const profile = present(findProfile(system, 'default'), 'default');
    return Math.min(
      ...Array.from({ length: 50 }, (_, seed) => {
        const { settings } = drawCase(system, profile, seed, 'end', {}).plan;
        return (settings as { readonly electionTimeoutMinUs: number }).electionTimeoutMinUs;
      }),
    );
  };
  expect(shortest({})).toBeLessThan(100_000);
  expect(shortest({ shortestElectionTimeoutUs: 1_000_000 })).toBe(1_000_000);
});

test('the error for a library that breaks the interface names the rule', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override append(index: number, entries: SmallRaftLog, then: () => void): void {
          super.append(index + 1, entries, then);
        }
      })(host),
  );
  expect(runSeed(system, 0, 'calm').violations[0]?.message).toContain(
    'ContractError: it wrote entry 2 to a log with the entries 1 to 0',
  );
});

test('callbacks come in another order if the library allows it', () => {
  const isLate = (features: readonly LibraryFeature[]): boolean => {
    let late = 0;
    const system = smallRaft(
      (host) =>
        new (class extends SmallNode {
          written = 0;
          stored = 0;
          override append(index: number, entries: SmallRaftLog, then: () => void): void {
            const number = ++this.written;
            super.append(index, entries, () => {
              if (number < this.stored) late++;
              this.stored = Math.max(this.stored, number);
              then();
            });
          }
        })(host),
      { features },
    );
    for (let seed = 0; seed < 20; seed++) expect(runSeed(system, seed).violations).toEqual([]);
    return late > 0;
  };
  expect([isLate([]), isLate(['late-callbacks'])]).toEqual([false, true]);
});

type SmallRaftLog = { term: number; data: string | null }[];

test('a node that waits for its disk is not seen before the write is durable', () => {
  const system = smallRaft();
  const testCase = drawCase(system, present(findProfile(system, 'calm'), 'calm'), 0, 'end', {});
  let waited = 0;
  run(testCase, system, [
    () => ({
      stepped(_id, _event, effects) {
        const wait = effects.findIndex(
          (effect) => effect.type === 'persist' && JSON.stringify(effect.then).includes('continue'),
        );
        if (wait < 0) return;
        waited++;
        expect(effects.slice(wait).filter(({ type }) => type === 'send')).toEqual([]);
      },
    }),
  ]);
  expect(waited).toBeGreaterThan(0);
});

test('the clock of a node never goes back, also for events that had to wait for its disk', () => {
  let [waited, last] = [0, 0];
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override receive(from: number, body: unknown): void {
          this.look();
          super.receive(from, body);
        }

        override tick(): void {
          this.look();
          super.tick?.();
        }

        look(): void {
          expect(host.now()).toBe(last);
        }
      })(host),
  );
  const { protocol } = system;
  const timed: System = {
    ...system,
    protocol: {
      ...protocol,
      step(state, event) {
        last = event.nowUs;
        if (event.type === 'resumed' && JSON.stringify(event.signal).includes('deferred')) waited++;
        return protocol.step(state, event);
      },
    },
  };
  for (let seed = 0; seed < 5; seed++) expect(runSeed(timed, seed).violations).toEqual([]);
  expect(waited).toBeGreaterThan(0);
});

test('a library may confirm a read again and late, but not one that was never requested', () => {
  const errors = (confirm: (host: LibraryHost, id: number, index: number) => void): readonly string[] => {
    const system = smallRaft(
      (host) =>
        new (class extends SmallNode {
          last = 0;

          override read(id: number): void {
            if (this.last > 0) confirm(host, this.last, this.commit);
            confirm(host, id, this.commit);
            this.last = id;
          }
        })(host),
      { features: ['reads'] },
    );
    const messages = Array.from({ length: 3 }, (_, seed) =>
      runSeed(system, seed, 'reads').violations.map(({ message }) => message),
    );
    return messages.flat().filter((message) => message.includes('ContractError'));
  };
  expect(
    errors((host, id, index) => {
      host.confirmRead(id, index);
    }),
  ).toEqual([]);
  expect(
    errors((host, id, index) => {
      host.confirmRead(id + 1_000_000, index);
    })[0],
  ).toMatch(/ContractError: it confirmed the read 1\d{6}, which node \d was never asked for/);
});

test('a library declares what it can do, and gets the profiles and checkers for it', () => {
  const all = smallRaft(undefined, { features: ['reads', 'transfer', 'snapshots'] });
  expect(all.profiles.map(({ name }) => name)).toEqual(expect.arrayContaining(['reads', 'snapshots', 'transfers']));
  expect(all.checkers?.map(({ name }) => name)).toContain('read-indexes');
  expect(smallRaft().checkersOff?.map(({ name }) => name)).toContain('read-indexes');
});

test('the members can change', () => {
  const system = smallRaft((host) => new ChangingNode(host), { features: ['campaign', 'membership'] });
  const goals: { [goal: string]: number } = {};
  for (let seed = 0; seed < 40; seed++) {
    const outcome = runSeed(system, seed, 'membership');
    expect({ seed, violations: outcome.violations }).toEqual({ seed, violations: [] });
    for (const [goal, count] of Object.entries(outcome.goals)) goals[goal] = (goals[goal] ?? 0) + count;
  }
  expect(goals['configuration-committed']).toBeGreaterThan(100);
});

test('a library with leases misses no ticks while its node is paused', () => {
  const mostMissed = (features: readonly LibraryFeature[]): number => {
    let most = 0;
    const system = smallRaft(
      (host) =>
        new (class extends SmallNode {
          startUs = host.now();
          received = 0;
          override read(): void {}
          override tick(): void {
            this.received++;
            super.tick?.();
          }
          override receive(from: number, body: unknown): void {
            const due = Math.floor((host.now() - this.startUs) / host.settings.tickUs);
            if (host.settings.leaseReads || !features.includes('leases')) most = Math.max(most, due - this.received);
            super.receive(from, body);
          }
        })(host),
      { features, fixed: { preVote: false } },
    );
    for (let seed = 0; seed < 10; seed++) runSeed(system, seed, 'reads');
    return most;
  };
  expect(mostMissed(['reads', 'leases'])).toBeLessThanOrEqual(1);
  expect(mostMissed(['reads'])).toBeGreaterThan(1);
});

test('clients read either by lease or by ReadIndex, as the settings of the library say', () => {
  const system = smallRaft(undefined, { features: ['reads', 'leases'], fixed: {} });
  const ways = { true: new Set<string>(), false: new Set<string>() };
  for (let seed = 0; seed < 40; seed++) {
    const { plan } = drawCase(system, present(findProfile(system, 'reads'), 'reads'), seed, 'end', {});
    const leaseReads = JSON.stringify(plan.settings).includes('"leaseReads":true');
    for (const [way] of JSON.stringify(plan.workload).matchAll(/lease|readIndex|follower/g)) {
      ways[`${leaseReads}`].add(way);
    }
  }
  expect(ways).toEqual({ true: new Set(['lease']), false: new Set(['readIndex', 'follower']) });
});
