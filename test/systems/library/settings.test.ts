import { expect, test } from 'vitest';
import { defaultSettings } from '../../../src/consensus/log/settings.ts';
import { fitSettings, libraryTiming } from '../../../src/systems/library/settings.ts';

const withTimeout = (electionTimeoutMinUs: number) => ({
  ...defaultSettings,
  electionTimeoutMinUs,
  electionTimeoutMaxUs: 2 * electionTimeoutMinUs,
});

test('a library that needs long timeouts keeps the proportion of the heartbeat interval', () => {
  const drawn = { ...withTimeout(100_000), heartbeatUs: 30_000 };
  expect(fitSettings(drawn, { name: 'any' })).toMatchObject({ electionTimeoutMinUs: 100_000, heartbeatUs: 30_000 });
  expect(fitSettings(drawn, { name: 'any', shortestElectionTimeoutUs: 1_000_000 })).toMatchObject({
    electionTimeoutMinUs: 1_000_000,
    heartbeatUs: 300_000,
  });
  expect(fitSettings(drawn, { name: 'any', shortestElectionTimeoutUs: 50_000 })).toMatchObject({
    electionTimeoutMinUs: 100_000,
  });
});

test('a library promises an early leader only for timeouts that are much longer than an election', () => {
  const promise = { leaderWithinTimeouts: 3 };
  expect(libraryTiming(withTimeout(4_000_000), promise).leaderWithinUs).toBe(12_000_000);
  expect(libraryTiming(withTimeout(3_900_000), promise).leaderWithinUs).toBeUndefined();
  expect(libraryTiming(withTimeout(4_000_000), {}).leaderWithinUs).toBeUndefined();
});
