/**
 * Finds the files whose generated parts differ from what the table of the library interface gives. A generated part
 * stands between two comments of one line, "generated: NAME" and "end of generated". The rest is written by hand.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cParts } from './c.ts';
import { goParts } from './go.ts';
import { libraryParts } from './library-types.ts';
import { referenceParts } from './reference.ts';
import { rustParts } from './rust.ts';
import type { Parts } from './text.ts';

export const GENERATED: { readonly [path: string]: Parts } = {
  'sdk/c/whitewater.h': cParts,
  'sdk/go/constants.go': goParts,
  'sdk/rust/src/constants.rs': rustParts,
  'src/systems/library/library.ts': libraryParts,
  'docs/reference/binary-interface.md': referenceParts,
};

/** Returns each stale file below `root`, with the text that it should have. */
export function staleFiles(root: string): readonly { readonly path: string; readonly text: string }[] {
  return Object.entries(GENERATED).flatMap(([path, parts]) => {
    const current = readFileSync(join(root, path), 'utf8');
    const lines = current.split('\n');
    for (const [name, part] of Object.entries(parts)) {
      const begin = lines.findIndex((line) => /\bgenerated: ([a-z ]*[a-z])/.exec(line)?.[1] === name);
      const end = lines.findIndex((line, i) => i > begin && line.includes('end of generated'));
      if (begin === -1 || end === -1) {
        throw new Error(`${path} needs the comments "generated: ${name}" and "end of generated"`);
      }
      lines.splice(begin + 1, end - begin - 1, ...part);
    }
    const text = lines.join('\n');
    return text === current ? [] : [{ path, text }];
  });
}
