// Errors of SQLite become advice that fits their cause.

import { expect, test } from 'vitest';
import { storeError } from '../../../src/campaign/store/store-error.ts';

test.each([
  [
    'an extended code',
    'disk I/O error',
    5386,
    /is on a disk without the file locks that it needs, such as a network drive/,
  ],
  ['an extended code without advice of its own', 'disk I/O error', 778, /the disk has failed or is full/],
  ['a primary code', 'database is locked', 5, /another program has kept it locked/],
  ['a message without a code', 'database disk image is malformed', undefined, /is damaged; move it away/],
  ['anything else', 'no such table: campaigns', 1, /cannot be used; choose another folder/],
])('%s', (_, message, errcode, advice) => {
  const error = Object.assign(
    new Error(message),
    { code: 'ERR_SQLITE_ERROR' },
    errcode === undefined ? {} : { errcode },
  );
  expect(storeError('reports/whitewater.db', error)).toMatchObject({
    exitCode: 4,
    message: expect.stringMatching(advice) as string,
  });
});
