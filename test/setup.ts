/**
 * Runs before each test file. Property tests draw the same examples each time; FC_SEED selects others.
 */
import { register } from 'node:module';
import fc from 'fast-check';
import { afterAll } from 'vitest';
import { removeFolders } from './support/folder.ts';

// This file runs many times in a process, which needs the hook only once.
const REGISTERED = Symbol.for('whitewater.source-loader');
if (!(REGISTERED in globalThis)) {
  Reflect.set(globalThis, REGISTERED, true);
  register('./support/source-loader.mjs', import.meta.url);
  process.setSourceMapsEnabled(true);
}

fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 20261120) });
afterAll(removeFolders);
