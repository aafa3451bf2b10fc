import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { createVitest } from 'vitest/node';
import { type Need, needs } from '../runner/needs.ts';
import {
  hasExtendedTests,
  inNoSuite,
  patternFor,
  patterns,
  select,
  shareCount,
  shareFor,
  testFiles as allFiles,
} from '../runner/selection.ts';
import { suites } from '../suites.ts';
import { imageNode } from '../support/node-versions.ts';
import { root } from '../support/project-files.ts';
import { sources } from '../support/sources';

const own = 'tests/rules/suites.test.ts';
const always = ['fast', 'slow', 'core'];
const shares = Array.from({ length: shareCount }, (_, index) => `share-${index + 1}`);
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

/** Only the first test reports the others. */
const testFiles = allFiles.filter(({ suite }) => suite !== undefined);

test('every test file belongs to a suite', () => {
  expect(testFiles.length).toBeGreaterThan(500);
  const lost = allFiles.filter(({ suite }) => suite === undefined).map(({ file }) => inNoSuite(file));
  expect(lost.length, lost.join('\n')).toBe(0);
  for (const file of ['tests/e2e/new.test.ts', 'tests/lib/new.spec.ts', 'lib/new.test.ts'])
    expect(patternFor(file)).toBeUndefined();
});

test('every name in a suite decides some file', () => {
  const used = testFiles.map(({ file }) => patternFor(file));
  expect(patterns.filter((pattern) => !used.includes(pattern))).toEqual([]);
});

test('every test file is in exactly one of Vitest’s projects', async () => {
  const vitest = await createVitest('test', { root, watch: false });
  const found = await vitest.globTestSpecifications().finally(() => vitest.close());
  const inProjects = found.map(({ moduleId }) => path.relative(root, moduleId));
  expect(testFiles.filter(({ file }) => inProjects.filter((one) => one === file).length !== 1)).toEqual([]);
});

test('CI’s commands and the shares together run every test once', () => {
  const [, filters = ''] = /test:all .*--install (.*) "\$\{1:-share\}"$/m.exec(read('.ci/run')) ?? [];
  expect(read('.ci/run')).toMatch(/^counted npm test /m);
  const runs = [['fast'], filters.split(' '), ...shares.map((share) => [share])].map((one) => select(one));
  const expected = testFiles.flatMap(({ file }) => [
    `${file} !extended`,
    ...(hasExtendedTests(file) ? [`${file} extended`] : []),
  ]);
  const parts = runs.flatMap(({ files }) => files.map(({ file, tags }) => `${file} ${tags}`));
  expect(parts.sort()).toEqual(expected.sort());
  expect(runs.flatMap((run) => run.suites).sort()).toEqual(Object.keys(suites).sort());
  expect(runs.flatMap((run) => run.checks)).toEqual(['typecheck', 'lint', 'format', 'deadcode']);
});

test('the hosted workflows run the checks, every suite that CI always runs, and every share', () => {
  const text = read('.github/workflows/test.yml') + read('.github/workflows/all.yml');
  const named: string[] = text.match(/[\w-]+/g) ?? [];
  expect(['checks', 'slow', 'core', ...shares].filter((name) => !named.includes(name))).toEqual([]);
  expect(text).toContain('run: npm test\n');
});

test('each step of the counter selects the next share, and anything but a number is refused', () => {
  const counters = Array.from({ length: 2 * shareCount }, (_, index) => `${index + 1}\r\n`);
  expect(counters.map(shareFor)).toEqual([...shares, ...shares]);
  expect(shares).toContain(shareFor(read('.ci/share')));
  for (const text of ['', '0', 'share-2']) expect(() => shareFor(text)).toThrow(`but has "${text}"`);
});

test('a path chooses a whole file, and `npm test` refuses one that needs more than Node', () => {
  expect(select(['sim/seeds'], { isNodeOnly: true }).files).toEqual([
    { file: 'tests/sim/seeds.test.ts', suite: 'fast' },
  ]);
  expect(select(['core', 'extended']).files).toContainEqual({
    file: 'tests/e2e/tree.test.ts',
    suite: 'core',
  });
  for (const filter of ['e2e/tree', 'core', 'kerberos', 'share', 'share-1'])
    expect(() => select([filter], { isNodeOnly: true })).toThrow(`Run: npm run test:all -- ${filter}`);
  for (const filter of ['share-99', ''])
    expect(() => select(['core', filter])).toThrow(`No check, suite or test file matches "${filter}"`);
});

// Otherwise the runner would not find the test, and no command would run it.
test('only the suites that CI always runs use the tag `extended`, and only through its module', () => {
  const tagging = sources(/^tests\/.*\.tsx?$/)
    .filter(
      ({ file, text }) => file !== own && /support\/extended';|@module-tag|tags: \[?'extended'/.test(text),
    )
    .map(({ file }) => file);
  const allowed = testFiles.filter(({ file, suite }) => always.includes(suite!) && hasExtendedTests(file));
  const machinery = ['tests/rules/report.test.ts', 'tests/runner/selection.ts', 'tests/support/extended.ts'];
  expect(tagging).toEqual([...allowed.map(({ file }) => file), ...machinery].sort());
});

/** A test file and the modules below tests/ that it imports, as texts. Imports of types and releases.ts start nothing. */
function withImports(file: string, found = new Map<string, string>()): Map<string, string> {
  if (found.has(file)) return found;
  found.set(file, read(file));
  for (const [, name] of read(file).matchAll(/^import (?!type )[^;]*?'((?:\.|@\/tests\/)[^']*)';/gm)) {
    const base = name!.startsWith('@/') ? name!.slice(2) : path.join(path.dirname(file), name!);
    const imported = [`${base}.ts`, `${base}.tsx`, base].find((one) => existsSync(path.join(root, one)));
    if (imported?.startsWith('tests/') && imported !== 'tests/support/releases.ts')
      withImports(imported, found);
  }
  return found;
}

// A missing need would only fail on a new machine, and only when CI reaches that share.
test('a suite declares each need whose program its files name', () => {
  const missing = testFiles.flatMap(({ file, suite }) => {
    if (suites[suite!]!.isNodeOnly) return [];
    const text = [...withImports(file).values()].join('\n');
    return Object.entries<Need>(needs)
      .filter(([name]) => name !== 'basics' && suites[suite!]!.needs?.some((one) => one === name) !== true)
      .filter(([, { debian, conda }]) =>
        Object.values({ ...debian, ...conda }).some((one) =>
          text.includes(one.split('/').slice(-2).join('/')),
        ),
      )
      .map(([name]) => `${suite} needs ${name} for ${file}`);
  });
  expect(missing).toEqual([]);
  const declared = Object.values(suites).flatMap((suite) => suite.needs ?? []);
  expect([...new Set(['basics', ...declared])].sort()).toEqual(Object.keys(needs).sort());
});

test('the tests that need only Node use no other program, and no file of Linux', () => {
  const program = /bin\/(chromium|python3)|'(unshare|netns|mount|gcc|buildah)'/;
  // Unit tests also mention Apache's server as a product name, and their support can start it.
  const direct =
    /start(Member|Ensemble)\([^)]*'apache|memberKinds|apache\w*Command|['`]\/proc\/self|\/dev\/full/;
  const wrong = testFiles
    .filter(({ file, suite }) => suites[suite!]!.isNodeOnly && file !== own)
    .filter(
      ({ file }) =>
        direct.test(read(file)) || [...withImports(file).values()].some((text) => program.test(text)),
    );
  expect(wrong).toEqual([]);
});

test('only the subject `samples` reads ../shared', () => {
  const outside = /\.\.\/shared\b(?![-.])|shared\/cases/;
  const naming = sources(/\.([cm]?js|tsx?|py|sh|json)$/).filter(({ text }) => outside.test(text));
  expect(naming.map(({ file }) => file)).toEqual([own, 'tests/support/field-cases.ts']);
  const readers = testFiles.filter(
    ({ file }) => file !== own && withImports(file).has('tests/support/field-cases.ts'),
  );
  expect(readers).toEqual(testFiles.filter(({ suite }) => suite === 'samples'));
  // Programs belong in tests/field/programs, where every checkout has them.
  const program = /python3|execPath|\.(py|c|java|[cm]?js)['`]/;
  const running = sources(/^tests\/(?!runner\/).*\.tsx?$/)
    .filter(({ text }) => /^import .*\/field-cases\.ts';$/m.test(text))
    .filter(({ text }) => program.test(text.replace(/^import [^;]*;$/gm, '')));
  expect(running.map(({ file }) => file)).toEqual([]);
});

test('the tests have the Node of the image', () => {
  expect(read('Dockerfile')).toMatch(new RegExp(`^ARG BASE=.*node:${imageNode}\\b`, 'm'));
});
