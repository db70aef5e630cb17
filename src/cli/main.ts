#!/usr/bin/env node
/**
 * The entry point of the command line. It imports almost nothing itself, so that `--version` is fast, and so
 * that all other modules can come from V8's compile cache.
 */
import module from 'node:module';
import { guardErrors } from '../loading/uncaught.ts';
import { programVersion } from '../run/version.ts';
import { guardStreams } from './terminal/streams.ts';

/** `enableCompileCache` is optional, because Node 20 does not have it. */
const node: Pick<typeof module, 'createRequire'> & { readonly enableCompileCache?: () => unknown } = module;

guardStreams();
guardErrors();
if (process.argv[2] === '--version' || process.argv[2] === '-v') {
  process.stdout.write(`${programVersion}\n`);
} else {
  node.enableCompileCache?.();
  const { main } = await import('./program.ts');
  process.exitCode = await main(process.argv.slice(2));
}
