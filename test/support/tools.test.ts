import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { folder } from './folder.ts';
import { builtIn } from './go-build.ts';
import { build, has } from './tools.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test('a missing tool skips its tests with a warning, but is a failure with CI=true', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  vi.stubEnv('PATH', folder());
  vi.stubEnv('CI', undefined);
  expect(has('cargo')).toBe(false);
  expect(warn).toHaveBeenCalledWith('Some tests are skipped, because this machine lacks cargo.');
  vi.stubEnv('CI', 'true');
  expect(() => has('cargo')).toThrow('This machine lacks cargo.');
});

test('a compiler that does not start fails the build', () => {
  expect(() => {
    build(join(folder(), 'cc'), ['a.c']);
  }).toThrow(/^The build failed: .*cc a\.c: .*ENOENT/);
});

test.runIf(has('go'))("a program with a syntax error fails the build with the compiler's output", () => {
  const place = folder();
  writeFileSync(join(place, 'main.go'), 'package main\n\nfunc main() {\n');
  expect(() => builtIn(place, 'main.go')).toThrow(/main\.go:\d+:\d+: syntax error/);
});
