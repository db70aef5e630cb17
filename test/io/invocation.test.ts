// Printed commands work when they are pasted into a shell, whatever a file is called.

import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { printable } from '../../src/base/printable.ts';
import { packageCommandLine } from '../../src/io/invocation.ts';

describe.runIf(process.platform !== 'win32')('a printed command', () => {
  test.each(["it's here.json", 'a b', "line\nbreak \\ and 'quote'.json", '\u001b[2J', '$(echo no)'])(
    'passes %j on as it is, in one line',
    (word) => {
      const line = packageCommandLine('replay', word);
      expect(printable(line)).toBe(line);
      const echoed = line.replace(/^.* replay /, "printf '%s' ");
      expect(execFileSync('bash', ['-c', echoed], { encoding: 'utf8' })).toBe(word);
    },
  );
});
