// The code of a user's own system, as the page of a run contains it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledModule } from '../../../src/loading/pages/bundled-module.ts';
import { folder } from '../../support/folder.ts';

/** Bundles a module that imports `part.ts`. */
function bundled(part: string): string | null {
  const path = folder();
  writeFileSync(join(path, 'part.ts'), part);
  writeFileSync(
    join(path, 'system.ts'),
    [
      '#!/usr/bin/env node',
      "import { defineSystem } from 'whitewater';",
      "import { part } from './part.ts';",
      'export const system = defineSystem(part);',
    ].join('\n'),
  );
  return bundledModule(join(path, 'system.ts'));
}

describe('the code in a page', () => {
  test('includes imported files without their types, but not whitewater', () => {
    const code = bundled("export const part: string = 'the part';");
    expect(code).toContain('part="the part"');
    expect(code).not.toContain('#!');
    expect(code?.match(/require\([^)]*\)/g)).toEqual(['require("whitewater")']);
  });

  test.each([
    ['needs Node.js', "import { readFileSync } from 'node:fs';\nexport const part = readFileSync('part.json');"],
    ['imports a missing package', "export { part } from 'no-such-package';"],
    ['is too long', `export const part = '${'x'.repeat(2_000_000)}';`],
  ])('is left out if it %s', (_, part) => {
    expect(bundled(part)).toBeNull();
  });
});
