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
  ['lib/queries/group.ts', 'export const groups = Object.groupBy([], String);', 'supported-browsers'],
  ['lib/queries/global.ts', 'export const steps = [Temporal.Now, Iterator];', 'supported-browsers'],
  ['app/api/group.ts', 'export const groups = Object.groupBy([], String);'],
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

test('the linter applies each project rule to the intended folders', async () => {
  const folder = await tempDir('lint');
  for (const [file, code] of examples) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), code);
  }
  mkdirSync(path.join(folder, 'tests/support'));
  for (const file of ['.oxlintrc.json', 'tsconfig.json', 'node_modules', 'tests/support/lint-plugin.mjs'])
    symlinkSync(path.join(root, file), path.join(folder, file));
  const linter = path.join(root, 'node_modules/oxlint/bin/oxlint');
  const { stdout } = spawnSync(
    process.execPath,
    [linter, '--format=json', ...examples.map(([file]) => file)],
    { cwd: folder, encoding: 'utf8' },
  );
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: { filename: string; code: string }[] };
  const rulesIn = (file: string) =>
    new Set(
      diagnostics.filter(({ filename }) => filename === file).map(({ code }) => /\((.*)\)/.exec(code)![1]),
    );
  expect(examples.map(([file]) => [file, ...rulesIn(file)])).toEqual(
    examples.map(([file, , ...rules]) => [file, ...rules]),
  );
  await removeDir(folder);
});
