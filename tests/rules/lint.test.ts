import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../support/project-files.ts';
import { removeDir, tempDir } from '../support/temp';

/** A mistake in a file pattern of .oxlintrc.json would silently turn a rule off. */

const component = (body: string) =>
  `import { useEffect, useRef, useState } from 'react';
export function Example({ on }: { on: boolean }) { ${body} }
export const hooks = [useEffect, useRef, useState];`;

const save = 'export async function save(): Promise<void> {}';
const closing = (name: string) => `export class ${name} { async close() {} } new ${name}().close();`;

/** A file, its code, and the rules that must report it. */
const examples: readonly (readonly [string, string, ...string[]])[] = [
  ['lib/base/now.ts', 'export const now = Date.now();', 'no-restricted-properties'],
  ['lib/lenses/date.ts', 'export const now = new Date();', 'no-current-date'],
  ['server/zab/timer.ts', 'export const timer = setTimeout(() => 1);', 'no-restricted-globals'],
  ['server/tree/io.ts', "export { readFile } from 'node:fs/promises';", 'no-restricted-imports'],
  ['server/tree/hash.ts', "export { createHash } from 'node:crypto';"],
  ['server/election/connections.ts', 'export const timer = setTimeout(() => 1);'],
  ['lib/services/ensemble/locks/model/a.ts', 'export const a = Math.random();', 'no-restricted-properties'],
  ['lib/services/core/now.ts', 'export const now = Date.now();', 'no-restricted-properties'],
  ['lib/services/core/json.ts', "export const json = JSON.parse('1');", 'no-unchecked-json'],
  ['lib/services/core/unknown.ts', "export const json = JSON.parse('1') as unknown;"],
  ['server/net/spread.ts', 'export const one = { ...{ a: 1 }, b: 2 };', 'no-spread-literal'],
  ['tests/spread.test.ts', 'console.log({ ...({ a: 1 } as const), b: 2 });', 'no-spread-literal'],
  ['tests/spread.mjs', 'console.log(...[1, 2], 3);', 'no-spread-literal'],
  ['tests/optional.mjs', 'console.log([...(process.pid ? [1] : []), ...[1, 2].map(String)]);'],
  ['components/a/pair.ts', 'export const [a, b] = [1, 2];', 'one-declaration'],
  ['tests/pair.test.ts', 'export const [a, b] = [1, 2] as const;', 'one-declaration'],
  ['tests/comma.mjs', 'export const a = 1, b = 2;', 'one-declaration'],
  ['tests/assigned.mjs', 'export let a = 0; export let b = 0; [a, b] = [1, 2];', 'one-declaration'],
  ['tests/swap.mjs', 'export const a = [1, 2]; [a[0], a[1]] = [a[1], a[0]];'],
  ['tests/first.mjs', 'export const [first, ...rest] = [...process.argv, 1];'],
  ['tests/loop.mjs', 'for (let a = 0, b = 9; a < b; a += 1, b -= 1) console.log(a, b);'],
  ['lib/jute/up.ts', "export { a } from '@/server/main';", 'import-direction'],
  ['components/a/link.tsx', "export { default } from 'next/link';", 'no-restricted-imports'],
  ['components/a/hook.tsx', component('if (on) useState(0); return null;'), 'rules-of-hooks'],
  ['components/a/ref.tsx', component('const ref = useRef(on); return <p>{ref.current}</p>;'), 'refs'],
  ['components/a/deps.tsx', component('useEffect(() => alert(on), []); return null;'), 'exhaustive-deps'],
  ['server/net/log.ts', 'console.log(1);', 'no-console'],
  ['tests/any.test.ts', 'console.log(1 as any);', 'no-explicit-any'],
  ['lib/launch/name.mjs', 'console.log(process.pid, missing);', 'no-undef'],
  ['lib/services/core/floating.ts', `${save} save();`, 'no-floating-promises'],
  ['tests/floating.test.ts', `${save} save();`, 'no-floating-promises'],
  ['server/net/misused.ts', `${save} setTimeout(save);`, 'no-misused-promises'],
  ['server/net/thenable.ts', 'export const one = await 1;', 'await-thenable'],
  ['server/net/awaited.ts', `${save} await save();`],
  ['lib/client/session-client.ts', closing('Client')],
  ['lib/client/other.ts', closing('File'), 'no-floating-promises'],
];

interface Finding {
  readonly filename: string;
  readonly code: string;
  readonly message: string;
}

/** Lints a project of these files with our configuration. */
async function lint(files: readonly (readonly [string, string, ...unknown[]])[]): Promise<Finding[]> {
  const folder = await tempDir('lint');
  for (const [file, code] of files) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), code);
  }
  mkdirSync(path.join(folder, 'tests/support'), { recursive: true });
  for (const file of ['.oxlintrc.json', 'tsconfig.json', 'node_modules', 'tests/support/lint-plugin.ts'])
    symlinkSync(path.join(root, file), path.join(folder, file));
  const linter = path.join(root, 'node_modules/oxlint/bin/oxlint');
  const { stdout } = spawnSync(process.execPath, [linter, '--format=json', ...files.map(([file]) => file)], {
    cwd: folder,
    encoding: 'utf8',
  });
  await removeDir(folder);
  return (JSON.parse(stdout) as { diagnostics: Finding[] }).diagnostics;
}

test('the linter applies each project rule to the intended folders', async () => {
  const findings = await lint(examples);
  const rulesIn = (file: string) =>
    new Set(
      findings.filter(({ filename }) => filename === file).map(({ code }) => /\((.*)\)/.exec(code)![1]),
    );
  expect(examples.map(([file]) => [file, ...rulesIn(file)])).toEqual(
    examples.map(([file, , ...rules]) => [file, ...rules]),
  );
});

const isForBrowsers = ({ code }: Finding): boolean => code === 'zoodeck(supported-browsers)';

test('the rule for browsers follows the imports of pages into any folder', async () => {
  const newer = 'export const groups = Map.groupBy([], String); export type Groups = typeof groups;';
  const loaded = [
    'direct',
    'index/index',
    'deep',
    'passed-on',
    'effect',
    'later',
    'worker',
    'early',
    'mixed',
  ];
  const others = ['type', 'inline-type', 'passed-type', 'for-server', 'unused'];
  const findings = await lint([
    ...[...loaded, ...others].map((name) => [`lib/any/${name}.ts`, newer] as const),
    [
      'lib/any/between.ts',
      "import './deep'; export * from './passed-on'; export type * from './passed-type';",
    ],
    ['instrumentation-client.ts', "import '@/lib/any/early';"],
    ['app/page.tsx', `import '@/lib/any/for-server'; import './client'; ${newer}`],
    [
      'app/client.tsx',
      `// 客户端
'use client';
import { groups } from '@/lib/any/direct';
import * as all from '../lib/any/index';
import '@/lib/any/between';
import '@/lib/any/effect';
import { type Groups as A, groups as mixed } from '@/lib/any/mixed';
import type { Groups as B } from '@/lib/any/type';
import { type Groups as C } from '@/lib/any/inline-type';
export const later = () => import('@/lib/any/later');
export const worker = new Worker(new URL('../lib/any/worker.ts', import.meta.url));`,
    ],
  ]);
  const messages = new Map(
    findings.filter(isForBrowsers).map(({ filename, message }) => [filename, message]),
  );
  expect(new Set(messages.keys())).toEqual(new Set(loaded.map((name) => `lib/any/${name}.ts`)));
  expect(messages.get('lib/any/deep.ts')).toBe(
    'Map.groupBy is missing in supported browsers (Chrome 117, Edge 117, Firefox 119, Safari 17.4). They run this file, which lib/any/between.ts imports.',
  );
});

/** The code of a client component, and what the rule must name in it. */
const browserExamples: readonly (readonly [string, ...string[]])[] = [
  ['{ using file = open(); }', 'using'],
  ['{ await using file = open(); }', 'using'],
  [
    'class File { [Symbol.dispose]() {} async [Symbol.asyncDispose]() {} }',
    'Symbol.asyncDispose',
    'Symbol.dispose',
  ],
  ['new DisposableStack();', 'DisposableStack'],
  ['map.values().map(String);', 'Iterator.map'],
  ['map?.keys().some(Boolean);', 'Iterator.some'],
  ['(map?.entries() ?? []).find(Boolean);', 'Iterator.find'],
  ["'a'.matchAll(/a/g).take(1);", 'Iterator.take'],
  ['set[Symbol.iterator]().drop(1);', 'Iterator.drop'],
  ['const all = map.values(); const first = () => all.find(Boolean);', 'Iterator.find'],
  ['function* walk() {} walk().filter(Boolean);', 'Iterator.filter'],
  ["import { walk } from './other'; walk().every(Boolean);", 'Iterator.every'],
  ['function rows(a: A): MapIterator<A> {} rows().flatMap(String);', 'Iterator.flatMap'],
  ['const sum = (all: IteratorObject<number>) => all.reduce(add);', 'Iterator.reduce'],
  ['anything.toArray();', 'Iterator.toArray'],
  ['Iterator.from([]);', 'Iterator.from'],
  ['[...map.values()].map(String); Object.values(a).map(String); queue.take(1); map.values().next();'],
  [
    'map.getOrInsert(1, 2); map.getOrInsertComputed(1, String);',
    'WeakMap.getOrInsert',
    'WeakMap.getOrInsertComputed',
  ],
  ['Map.groupBy([], String); Object.groupBy([], String);', 'Map.groupBy', 'Object.groupBy'],
  ['Promise.withResolvers(); Promise.try(f);', 'Promise.try', 'Promise.withResolvers'],
  ["['a'].map(RegExp.escape);", 'RegExp.escape'],
  ['Temporal.Now.instant(); date.toTemporalInstant();', 'Date.toTemporalInstant', 'Temporal'],
  ["let time: Temporal.Instant; typeof Temporal === 'undefined';"],
  ['a.union(b); a.isSubsetOf(b);', 'Set.isSubsetOf', 'Set.union'],
  ["bytes.toHex(); Uint8Array.fromBase64('');", 'Uint8Array.fromBase64', 'Uint8Array.toHex'],
  ['list.toSorted(); list.findLast(Boolean);', 'TypedArray.toSorted'],
  ['AbortSignal.any([]); AbortSignal.timeout(1);', 'AbortSignal.any'],
  ['/[a--b]/v; /(?i:a)/; /(?:a)(?<!b)/u;', 'A group with flags', 'The flag v'],
  ["import 'node:zlib'; export { join } from 'path'; import('node:fs');", 'node:fs', 'node:zlib', 'path'],
  ["import type { Stats } from 'node:fs'; import 'react';"],
];

test('the rule for browsers names each feature that they lack', async () => {
  const files = browserExamples.map(
    ([code], index) => [`app/${index}.ts`, `'use client';\n${code}\nexport {};`] as const,
  );
  const findings = (await lint(files)).filter(isForBrowsers);
  const namesIn = (file: string) =>
    findings
      .filter(({ filename }) => filename === file)
      .map(({ message }) => message.split(/ is | exists /)[0]);
  expect(browserExamples.map(([code], index) => [code, ...namesIn(`app/${index}.ts`).sort()])).toEqual(
    browserExamples,
  );
});
