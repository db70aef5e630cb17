// The package as it is shipped, for comparisons with its source.

import type * as Package from '../../src/index.ts';

/** Imports a file of JavaScript, given by its path from the root of the repository. */
export const imported = <Module>(path: string): Promise<Module> =>
  import(new URL(`../../${path}`, import.meta.url).href) as Promise<Module>;

export const bundled = await imported<typeof Package>('dist/index.js');
