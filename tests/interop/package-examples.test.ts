import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runToEnd, startChild, type Child } from '../support/child';
import { root, startMember, type Member } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Runs the examples that ship with node-zookeeper-client. Only the module that they import is replaced. */

const examples = path.join(root, 'node_modules/node-zookeeper-client/examples');
let member: Member;
let folder: string;

beforeAll(async () => {
  folder = await tempDir('examples');
  await build({
    absWorkingDir: root,
    entryPoints: ['lib/client/index.ts'],
    outfile: path.join(folder, 'client.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    banner: {
      js: "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);",
    },
  });
  const hook = `const Module = require('node:module');
    const original = Module._resolveFilename;
    Module._resolveFilename = (name, ...rest) =>
      name === '../index.js' ? ${JSON.stringify(path.join(folder, 'client.mjs'))} : original(name, ...rest);`;
  writeFileSync(path.join(folder, 'hook.cjs'), hook);
  member = await startMember('zoodeck');
});

afterAll(async () => {
  await member.stop();
  await removeDir(folder);
});

const command = (name: string, given: readonly string[]): string[] => [
  '--no-warnings',
  `--require=${path.join(folder, 'hook.cjs')}`,
  path.join(examples, name),
  member.address,
  ...given,
];
const run = (name: string, ...given: string[]): Promise<string> =>
  runToEnd(process.execPath, command(name, given));
/** Starts an example that runs until it is stopped. */
const start = (name: string, ...given: string[]): Child => startChild(process.execPath, command(name, given));
const says = (child: Child, text: RegExp): Promise<true> =>
  until(String(text), () => (text.test(child.output()) ? true : undefined));

test('the examples run unchanged, with callbacks and watchers', async () => {
  expect(await run('mkdirp.js', '/a/b/c')).toContain('Path: /a/b/c is successfully created.');
  const watching = [start('exists.js', '/a/d'), start('list.js', '/a')] as const;
  await says(watching[0], /Node \/a\/d does not exist/);
  await says(watching[1], /Children of node: \/a are: \["b"]/);
  expect(await run('create.js', '/a/d')).toContain('Node: /a/d is successfully created.');
  await says(watching[0], /Node: \/a\/d exists and its version is: 0/);
  await says(watching[1], /Children of node: \/a are: \["(b","d|d","b)"]/);
  const reading = start('get.js', '/a/d');
  await says(reading, /Node: \/a\/d has data: undefined, version: 0/);
  expect(await run('set.js', '/a/d', 'text')).toContain('Set data "text" on node /a/d, version: 1.');
  await says(reading, /Got event: NODE_DATA_CHANGED\[3]@\/a\/d/);
  await says(reading, /Node: \/a\/d has data: text, version: 1/);
  for (const child of [...watching, reading]) await child.stop();
  expect(await run('listSubTreeBFS.js', '/a')).toMatch(/"\/a","\/a\/[bd]","\/a\/[bd]","\/a\/b\/c"/);
  expect(await run('transaction.js')).toContain('Transaction completed.');
  expect(await run('acl.js', '/a/d')).toContain('"permission":16');
  expect(await run('delete.js', '/a/d')).toContain('Node: /a/d is deleted.');
  expect(await run('removeRecursive.js', '/a')).toContain('Removed all nodes for: /a');
});
