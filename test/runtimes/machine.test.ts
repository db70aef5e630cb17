import { expect, test } from 'vitest';
import type { FileRecord } from '../../src/runtimes/files/files.ts';
import { type MachineOwner, type MachineSettings, VirtualMachine } from '../../src/runtimes/machine.ts';

const CLOCK = { epochNs: 1_000_000n, stepNs: 100, firstStepNs: 100 };

function machineWith(settings: Partial<MachineSettings>, owner: Partial<MachineOwner> = {}): VirtualMachine {
  return new VirtualMachine({ clock: CLOCK, random: () => 0, ...settings }, { print: () => {}, ...owner });
}

test.each([
  [100, 100, [5100, 5200]],
  [1, 1, [5001, 5002]],
  [100, 0, [5000, 5100]],
])('with a step of %d ns and a first step of %d ns, two reads at 5 µs return %j', (stepNs, firstStepNs, times) => {
  const machine = machineWith({ clock: { ...CLOCK, stepNs, firstStepNs } });
  machine.setTime(5);
  expect([machine.monotonicNs(), machine.monotonicNs()]).toEqual(times);
});

test('the monotonic clock does not go back after many reads', () => {
  const machine = machineWith({});
  for (let i = 0; i < 30; i++) machine.monotonicNs();
  machine.setTime(1);
  expect(machine.monotonicNs()).toBe(3100);
});

test('the wall clock starts at the epoch, and can jump back', () => {
  const machine = machineWith({});
  machine.setTime(5);
  expect(machine.wallNs()).toBe(1_005_100n);
  machine.setTime(6, 2);
  expect(machine.wallNs()).toBe(1_002_100n);
});

test('the limit of the output applies to each call of the process', () => {
  const mebibyte = new Uint8Array(2 ** 20);
  const machine = machineWith({ outputMaxMib: 1 });
  machine.print(1, mebibyte);
  machine.setTime(1);
  machine.print(1, mebibyte);
  expect(() => machine.print(2, Uint8Array.of(0))).toThrow('printed more than 1 MiB without waiting');
});

test('a sync passes the changes to the disk and waits for it, and takes no time without a disk', () => {
  const written: FileRecord[] = [];
  const machines = [machineWith({}, { persist: (records) => written.push(...records) }), machineWith({})];
  const completed = machines.map((machine) => {
    let isDone = false;
    machine.files.open('/log', { create: true, read: false, write: true });
    machine.sync(() => (isDone = true));
    return isDone;
  });
  expect(completed).toEqual([false, true]);
  expect(written).toHaveLength(1);
});
