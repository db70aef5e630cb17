import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { PrefixLog } from '../../../src/facts/observe/prefix-log.ts';

const change = fc.record({
  type: fc.constantFrom('append', 'append', 'append', 'truncate', 'compact', 'reset'),
  term: fc.nat(3),
  distance: fc.nat(4),
});

test.prop([fc.array(change, { maxLength: 60, size: 'max' })])(
  'a log has the terms of a plain list, and no others',
  (changes) => {
    const log = new PrefixLog();
    /** By index, including the compacted ones. */
    let terms = [0];
    let base = 0;
    for (const { type, term, distance } of changes) {
      const index = Math.max(base, terms.length - 1 - distance);
      if (type === 'append') {
        log.append({ term, command: null });
        terms.push(term);
      } else if (type === 'truncate') {
        log.truncateFrom(index + 1);
        terms.length = index + 1;
      } else if (type === 'compact') {
        log.compactTo((base = index));
      } else {
        log.reset((base = distance), term, 7);
        terms = new Array<number>(base + 1).fill(term);
      }
      expect([log.firstIndex, log.lastIndex]).toEqual([base + 1, terms.length - 1]);
      expect(terms.slice(base).map((_, i) => log.termAt(base + i))).toEqual(terms.slice(base));
      expect(() => log.termAt(base - 1)).toThrow();
      expect(() => log.termAt(terms.length)).toThrow();
    }
  },
);
