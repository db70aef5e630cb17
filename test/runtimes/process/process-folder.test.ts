import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parentsOf, removeAbandoned } from '../../../src/runtimes/process/process-folder.ts';

it('folders of processes that were killed are removed, and others stay', () => {
  const abandoned = mkdtempSync(parentsOf(spawnSync('true').pid));
  const used = mkdtempSync(parentsOf(process.pid));
  try {
    removeAbandoned();
    expect([abandoned, used].map((path) => existsSync(path))).toEqual([false, true]);
  } finally {
    rmSync(used, { recursive: true });
  }
});
