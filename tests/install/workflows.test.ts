import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import manifest from '@/package.json';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { cacheFolder } from '../support/releases.ts';

const folder = path.join(root, '.github/workflows');
const files = readdirSync(folder).map((name) => path.join(folder, name));

test('actionlint accepts the workflows', async () => {
  expect(await runToEnd(path.join(cacheFolder, 'actionlint/bin/actionlint'), files, { cwd: root })).toBe('');
});

test('the workflows run only npm ci, npm pack and scripts of package.json', () => {
  const text = files.map((file) => readFileSync(file, 'utf8')).join('\n');
  const commands = [...text.matchAll(/\brun: (.*)/g)].map(([, command]) => command!);
  expect(commands.filter((command) => !/^npm (ci$|pack$|test$|run [^;&|]+$)/.test(command))).toEqual([]);
  const scripts = [...text.matchAll(/npm run ([\w:]+)/g)].map(([, name]) => name);
  expect(new Set(scripts)).toEqual(new Set(['test:all', 'release', 'portable', 'test:portable']));
  expect(Object.keys(manifest.scripts)).toEqual(expect.arrayContaining(scripts));
});
