import { expect, test } from 'vitest';
import { excerpt, failuresOf, withoutOtherRows } from '../runner/failures.mjs';

// The failure summary that `npm test` prints at the end.
const titles = { ancestorTitles: ['over Apache’s server'], title: 'its path is copied' };

test('lists a failed test with its file and the first lines of its error, without the stack', () => {
  const error =
    '\u001b[31mTimeoutError\u001b[39m: page.waitForURL: Timeout 60000ms exceeded.\n    at /zoodeck/tests/e2e/palette.test.ts:146:20';
  const file = { name: '/zoodeck/tests/e2e/palette.test.ts', message: '' };
  const assertionResults = [
    { ...titles, status: 'failed', failureMessages: [error] },
    { ...titles, status: 'passed', failureMessages: [] },
    { ...titles, status: 'skipped', failureMessages: [] },
  ];
  const name = 'tests/e2e/palette.test.ts > over Apache’s server > its path is copied';
  expect(failuresOf({ testResults: [{ ...file, assertionResults }] }, '/zoodeck')).toEqual([
    { name, lines: ['TimeoutError: page.waitForURL: Timeout 60000ms exceeded.'] },
    { name, lines: ['It did not run.'] },
  ]);
});

test('lists a file that failed outside of its tests', () => {
  const file = { name: '/zoodeck/tests/e2e/tree.test.ts', message: 'Hook timed out.', assertionResults: [] };
  expect(failuresOf({ testResults: [file] }, '/zoodeck')).toEqual([
    { name: 'tests/e2e/tree.test.ts', lines: ['Hook timed out.'] },
  ]);
});

test('shortens long output by removing the middle', () => {
  const lines = Array.from({ length: 50 }, (_, index) => `line ${index}`);
  const shown = excerpt(lines.join('\n'));
  expect(shown).toEqual([...lines.slice(0, 4), '…', ...lines.slice(-6)]);
});

test('a skipped row fails only the tier that should have run it', () => {
  const skipped = (title: string, tags: string[]) => ({ ancestorTitles: [], title, status: 'skipped', tags });
  const assertionResults = [skipped('apache', []), skipped('zoodeck', ['long'])];
  const report = { testResults: [{ name: '/zoodeck/a.test.ts', message: '', assertionResults }] };
  const failed = (rows: 'long' | '!long') =>
    failuresOf(withoutOtherRows(report, rows), '/zoodeck').map(({ name }) => name);
  expect(failed('!long')).toEqual(['a.test.ts > apache']);
  expect(failed('long')).toEqual(['a.test.ts > zoodeck']);
});
