import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { projectFiles, root } from '../support/project-files.ts';

/** Two declarations of one name would share an instance, although each has its own type. */

type Sources = Readonly<Record<string, string>>;

/** The functions that take the name of a singleton, and the files that pass their caller's name on. */
const declarers =
  /(?<![\w.]|function )(singleton|perCluster|clusterReading|new Runner)(?:<.*?>)?\(\s*([^,]*),/g;
const forwarders = [
  'lib/config/per-cluster.ts: name',
  'lib/services/core/probes/caches/shared-reading.ts: `readings.${name}`',
  'lib/services/core/running/runner.ts: name',
];

function declarationsIn(sources: Sources): { file: string; name: string; isLiteral: boolean }[] {
  return Object.entries(sources).flatMap(([file, text]) => [
    ...[...text.matchAll(declarers)].map(([, declarer, argument = '']) => {
      const literal = /^'(.*)'$/.exec(argument)?.[1];
      const prefix = declarer === 'clusterReading' ? 'readings.' : '';
      return { file, name: prefix + (literal ?? argument), isLiteral: literal !== undefined };
    }),
    ...[...text.matchAll(/Symbol\.for\('(zoodeck\..*?)'\)/g)].map(([, name = '']) => ({
      file,
      name,
      isLiteral: true,
    })),
  ]);
}

function mistakesIn(sources: Sources): string[] {
  const all = declarationsIn(sources);
  return all
    .filter((one) => !one.isLiteral || all.some((other) => other !== one && other.name === one.name))
    .map(({ file, name }) => `${file}: ${name}`)
    .filter((mistake) => !forwarders.includes(mistake));
}

const read = (folders: RegExp): Sources =>
  Object.fromEntries(
    projectFiles()
      .filter((file) => folders.test(file) && /\.tsx?$/.test(file))
      .map((file) => [file, readFileSync(path.join(root, file), 'utf8')]),
  );
const sources = read(/^(app|components|lib|server)\//);

test('each singleton has a literal name that is declared once', () => {
  expect(declarationsIn(sources).length).toBeGreaterThan(100);
  expect(mistakesIn(sources)).toEqual([]);
});

test('the rule finds repeated and computed names', () => {
  expect(
    mistakesIn({
      'a.ts': "singleton('jobs', make); singleton<Map<string, Job>>('own', make);",
      'b.ts': "perCluster(\n  'jobs',\n  make); singleton(`${method}Limit`, make);",
      'c.ts': "new Runner<Scan>('own', 20, ''); clusterReading('jobs', cluster, read);",
    }),
  ).toEqual(['a.ts: jobs', 'a.ts: own', 'b.ts: jobs', 'b.ts: `${method}Limit`', 'c.ts: own']);
});

test('tests drop only singletons that exist', () => {
  const names = declarationsIn(sources).map(({ name }) => name);
  const dropped = Object.values(read(/^tests\//)).flatMap((text) =>
    [...text.matchAll(/dropSingleton\('(\w+)'\)/g)].map(([, name = '']) => name),
  );
  expect(dropped.filter((name) => !names.includes(name))).toEqual([]);
});

/** State outside of singletons, which `resetServices` cannot drop. None of it lets one test file affect the next. */
const harmless = {
  'lib/services/core/access/identify.ts: people': 'a cache by content',
  'lib/services/core/journal/image.ts: aclImages': 'a cache by content',
  'lib/services/core/meter/lateness.ts: stopwatches': 'each request removes its own',
  'lib/services/core/meter/lateness.ts: timer': 'it ends with the last request',
  'lib/services/core/probes/readings/reading.ts: releases': 'a cache by content',
  'lib/services/core/trees/copy-link.ts: received': 'a scratch buffer',
  'lib/services/core/trees/copy-rows.ts: lastWalk': 'it only makes ids unique',
};

test('the services keep their state in singletons, so that test files can share modules', () => {
  const state = /^(?:export )?(?:let (\w+)|const (\w+)(?:: [^=]+)? = new \w+(?:<.*>)?\([){])/gm;
  const found = Object.entries(read(/^(lib\/(services|config|access)|app\/api)\//)).flatMap(([file, text]) =>
    [...text.matchAll(state)]
      .filter(([line]) => !line.includes('new Weak'))
      .map(([, variable, constant]) => `${file}: ${variable ?? constant}`),
  );
  expect(found).toEqual(Object.keys(harmless));
});

test('`resetServices` knows every global of the console', () => {
  const names = declarationsIn(sources).filter(({ name }) => name.startsWith('zoodeck.'));
  const reset = readFileSync(path.join(root, 'tests/support/singletons.ts'), 'utf8');
  expect(names.filter(({ name }) => !reset.includes(`'${name}'`))).toEqual([]);
});

test('two copies of a module share its singleton', async () => {
  const first = await import('@/lib/config/singleton');
  vi.resetModules();
  const second = await import('@/lib/config/singleton');
  expect(second.singleton).not.toBe(first.singleton);
  const one = first.singleton('test.copies', () => ({}));
  const other = second.singleton('test.copies', () => ({}));
  const instance = one();
  expect(other()).toBe(instance);
  other.drop();
  expect(one()).not.toBe(instance);
});
