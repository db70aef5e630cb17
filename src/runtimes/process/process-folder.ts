/** The real folders in which native programs run. A node that restarts finds the files that it had written. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Machine } from '../program.ts';

/** This file of the virtual machine contains the path of the real folder. */
const FILE = 'folder';
const MOST_BYTES = 4096;

let parent: string | null = null;

export function folderOf(machine: Machine): string {
  const { files } = machine;
  if (files.list('/').includes(FILE)) {
    const bytes = new Uint8Array(MOST_BYTES);
    const length = files.read(files.open(FILE, { read: true, write: false }), bytes, 0);
    return new TextDecoder().decode(bytes.subarray(0, length));
  }
  const folder = mkdtempSync(join((parent ??= makeParent()), 'node-'));
  files.write(files.open(FILE, { read: false, write: true, create: true }), new TextEncoder().encode(folder), 0);
  machine.sync(() => {});
  return folder;
}

/** All folders are removed when this process ends, or by the next program if it is killed, as workers are. */
function makeParent(): string {
  removeAbandoned();
  const folder = mkdtempSync(parentsOf(process.pid));
  process.once('exit', () => {
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}

/** The name says which process uses the folders. */
export function parentsOf(pid: number): string {
  return join(tmpdir(), `whitewater-nodes-${pid}-`);
}

/** Removes the folders of processes that have ended. */
export function removeAbandoned(): void {
  for (const name of readdirSync(tmpdir())) {
    const [, pid] = /^whitewater-nodes-(\d+)-/.exec(name) ?? [];
    if (pid !== undefined && !isRunning(Number(pid))) rmSync(join(tmpdir(), name), { recursive: true, force: true });
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // Another user's process can't be asked, but it exists.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}
