/** Loads esbuild when it is needed, and ends its process when no build is left. */
import type * as Esbuild from 'esbuild';

/** All builds of a thread share one process. To stop it earlier would leave the other builds waiting for ever. */
let running = 0;

export async function withBundler<T>(build: (esbuild: typeof Esbuild) => Promise<T>): Promise<T> {
  const esbuild = await import('esbuild');
  running++;
  try {
    return await build(esbuild);
  } finally {
    if (--running === 0) await esbuild.stop();
  }
}
