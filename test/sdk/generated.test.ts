// The texts that `npm run generate` writes from the table of the library interface.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GENERATED, staleFiles } from '../../scripts/generate/stale-files.ts';
import { folder } from '../support/folder.ts';

const root = join(import.meta.dirname, '../..');
const HEADER = 'sdk/c/whitewater.h';

test('no generated text is stale', () => {
  const paths = staleFiles(root).map(({ path }) => path);
  expect(paths, 'run `npm run generate`').toEqual([]);
});

/** A copy of the files with generated parts, with one edit in the C header. */
function edited(from: string, to: string): string {
  const copy = folder();
  for (const path of Object.keys(GENERATED)) cpSync(join(root, path), join(copy, path));
  writeFileSync(join(copy, HEADER), readFileSync(join(copy, HEADER), 'utf8').replace(from, to));
  return copy;
}

test('an edit in a generated part is stale, and generating undoes it', () => {
  const text = readFileSync(join(root, HEADER), 'utf8');
  expect(staleFiles(edited('WW_LEASES = 2', 'WW_LEASES = 3'))).toEqual([{ path: HEADER, text }]);
});

test('a file that has lost the mark of a generated part is refused', () => {
  expect(() => staleFiles(edited('generated: wire format', ''))).toThrow('needs the comments "generated: wire format"');
});
