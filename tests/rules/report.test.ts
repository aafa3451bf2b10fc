import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createVitest } from 'vitest/node';
import { excerpt, Report } from '../runner/report.ts';

// The counts and the failures that `npm test` prints at the end.

/** Runs files in a Vitest of their own. Each has its text and its filter of tags. */
async function reportOn(files: Record<string, [text: string, tags?: string]>) {
  const root = await realpath(await mkdtemp(path.join(tmpdir(), 'zoodeck-report-')));
  onTestFinished(() => rm(root, { recursive: true }));
  const filters = new Map<string, string | undefined>();
  for (const [name, [text, tags]] of Object.entries(files)) {
    filters.set(path.join(root, `${name}.test.js`), tags);
    await writeFile(path.join(root, `${name}.test.js`), text);
  }
  const printed: string[] = [];
  const report = new Report((text) => printed.push(text));
  const vitest = await createVitest('test', {
    root,
    config: false,
    watch: false,
    globals: true,
    maxWorkers: 1,
    tags: [{ name: 'extended' }],
    reporters: [report.reporter(filters)],
  });
  await vitest.standalone();
  const project = vitest.getRootProject();
  await vitest.runTestSpecifications(
    [...filters].map(([file, tags]) =>
      project.createSpecification(file, { testTagsFilter: tags === undefined ? undefined : [tags] }),
    ),
  );
  await vitest.close();
  // Vitest sets it after a failure.
  process.exitCode = undefined;
  report.finish([]);
  const failures = report.failures.map(
    ({ name, lines }) => `${name.replace(/\S*\//, '')}: ${lines.join('|')}`,
  );
  return { failures: failures.sort(), lastLine: printed.at(-1)!.split('\n').at(-1) };
}

test('counts each kind of failure, with the first lines of its error and without the stack', async () => {
  const { failures, lastLine } = await reportOn({
    a: [
      `describe('group', () => { test('passes', () => {}); test('fails', () => { throw new RangeError('\\u001b[31mred\\u001b[39m'); }); });`,
    ],
    b: [`throw new Error('on import');`],
    c: [
      `describe('group', () => { afterAll(() => { throw new Error('in a hook'); }); test('passes', () => {}); });`,
    ],
    d: [
      `test('leaks', async () => { Promise.reject(new Error('unhandled')); await new Promise(setImmediate); });`,
    ],
  });
  expect(failures).toEqual([
    'An unhandled error in d.test.js: Error: unhandled',
    'a.test.js > group > fails: RangeError: red',
    'b.test.js: Error: on import',
    'c.test.js > group: Error: in a hook',
  ]);
  expect(lastLine).toBe('3 passed, 4 failed');
});

test('a file whose process dies has failed', async () => {
  const { failures } = await reportOn({ a: [`test('dies', () => process.kill(process.pid, 'SIGKILL'));`] });
  expect(failures).toContainEqual(expect.stringMatching(/^a\.test\.js/));
});

test('a skipped test fails only the suite that should have run it', async () => {
  const text = `test('plain', (context) => context.skip()); test('more', { tags: ['extended'] }, (context) => context.skip());`;
  const { failures } = await reportOn({ a: [text, '!extended'], b: [text, 'extended'], c: [text] });
  expect(failures).toEqual(
    ['a.test.js > plain', 'b.test.js > more', 'c.test.js > more', 'c.test.js > plain'].map(
      (name) => `${name}: It was skipped, or a hook before it failed.`,
    ),
  );
});

test('shortens long output by removing the middle', () => {
  const lines = Array.from({ length: 50 }, (_, index) => `line ${index}`);
  const shown = excerpt(lines.join('\n'));
  expect(shown).toEqual([...lines.slice(0, 4), '…', ...lines.slice(-6)]);
});
