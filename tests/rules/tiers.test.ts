import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testFiles } from '../runner/files.mjs';
import { needs, needsOf, readsSamples } from '../runner/needs.mjs';
import { projectFiles } from '../support/project-files.mjs';
import { sources } from '../support/sources';

const files = await testFiles();
const inTier = (tier: string) => files.filter((one) => one.tiers.includes(tier)).map(({ file }) => file);

test('every test file is in exactly one project, and so in exactly one tier', () => {
  const onDisk = projectFiles().filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));
  expect(onDisk.length).toBeGreaterThan(500);
  expect(files.map(({ file }) => file).sort()).toEqual(onDisk);
});

test('no file of `npm test` needs another program, root or ../shared', () => {
  // Unit tests also mention Apache's server as a product name, so this pattern is stricter than the one for that
  // prerequisite.
  const outside =
    /start(Member|Ensemble)\([^)]*'apache|memberKinds|apache\w*Command|['`]\/proc\/self|\/dev\/full/;
  const wrong = inTier('fast')
    .filter((file) => file !== 'tests/rules/tiers.test.ts')
    .flatMap((file) => [
      ...needsOf(file).flatMap(({ name, sign }) =>
        sign === undefined || name === 'Apache ZooKeeper' ? [] : `${file}: ${name}`,
      ),
      ...(outside.exec(readFileSync(file, 'utf8')) ?? []).slice(0, 1).map((found) => `${file}: ${found}`),
    ]);
  expect(wrong).toEqual([]);
});

test('every prerequisite is used by a system test', () => {
  const used = new Set([...inTier('system'), ...inTier('long')].flatMap((file) => needsOf(file)));
  expect(needs.filter((need) => !used.has(need)).map(({ name }) => name)).toEqual([]);
});

test('CI does not run the long tier, or install what only that tier needs', () => {
  expect(readFileSync('.ci/run', 'utf8')).not.toMatch(/test:long|run-long|lenses/);
  const inCi = new Set(inTier('system').flatMap((file) => needsOf(file, 'system')));
  expect(needs.filter((need) => !inCi.has(need)).map(({ name }) => name)).toEqual([
    'the releases of the long tier',
    'the systems of the lenses',
    'containers',
    'the control plane of Kubernetes',
  ]);
});

// Otherwise a row would run in two tiers, or in none.
test('only files of the fast and system tiers have rows for the long tier, and the runner finds each of them', () => {
  const own = ['tests/support/matrix.ts', 'tests/rules/tiers.test.ts'];
  const tagging = sources(/^tests\/.*\.tsx?$/)
    .filter(({ file, text }) => !own.includes(file) && /support\/matrix'|tags: \[?'long'/.test(text))
    .map(({ file }) => file);
  const shared = files
    .filter(({ tiers }) => /^(fast|system),long$/.test(tiers.join()))
    .map(({ file }) => file);
  expect(tagging.length).toBeGreaterThan(0);
  expect(tagging).toEqual(shared.sort());
});

test('only the tests of outside sample files read ../shared', () => {
  const outside = /\.\.\/shared\b(?![-.])|shared\/cases/;
  const naming = sources(/\.([cm]?js|tsx?|py|sh|json)$/).filter(({ text }) => outside.test(text));
  expect(naming.map(({ file }) => file)).toEqual([
    'tests/rules/tiers.test.ts',
    'tests/support/field-cases.mjs',
  ]);
  const importing = sources(/^tests\/.*\.(mjs|tsx?)$/).filter(({ text }) =>
    /^import .*\/field-cases\.mjs';$/m.test(text),
  );
  const readers = [
    'console-connect',
    'console-files',
    'console-values',
    'server-clients',
    'server-configs',
    'server-data',
    'server-security',
  ].map((name) => `tests/field/${name}.test.ts`);
  expect(
    files
      .map(({ file }) => file)
      .filter(readsSamples)
      .sort(),
  ).toEqual(readers);
  expect(importing.map(({ file }) => file).filter((file) => !readers.includes(file))).toEqual([
    'tests/runner/tier-with-needs.mjs',
    'tests/support/field-server.ts',
  ]);
  // Programs belong in tests/field/programs, where every checkout has them.
  const program = /python3|execPath|\.(py|c|java|[cm]?js)['`]/;
  const running = importing.filter(({ text }) => program.test(text.replace(/^import [^;]*;$/gm, '')));
  expect(running.map(({ file }) => file)).toEqual([]);
});

test('a file has exactly the prerequisites of the test modules that it imports', () => {
  const namesOf = (file: string) => needsOf(`tests/${file}.test.ts`).map(({ name }) => name);
  expect(namesOf('e2e/tree')).toEqual(['ps and nc', 'Apache ZooKeeper', 'Chromium']);
  expect(namesOf('interop/ldap')).toEqual(['ps and nc', 'an LDAP server']);
  expect(namesOf('interop/read-only')).toContain('other releases');
});
