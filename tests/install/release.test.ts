import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runToEnd } from '../support/child';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

// `npm run release` in a repository of its own, with this checkout's files.
let folder: string;

const run = (command: string, ...args: string[]) =>
  runToEnd(command, args, { cwd: folder, timeoutMs: 1_800_000 });
const release = (version: string) => run('npm', 'run', '--silent', 'release', '--', version);
const read = (file: string) => readFile(path.join(folder, file), 'utf8');

async function commitChange(file: string, change: (text: string) => string): Promise<void> {
  await writeFile(path.join(folder, file), change(await read(file)));
  await run('git', 'commit', '--quiet', '--all', '--message=Change');
}

beforeAll(async () => {
  folder = await tempDir('release');
  await run('git', 'init', '--quiet');
  await run('git', 'config', 'user.name', 'Test');
  await run('git', 'config', 'user.email', 'test@localhost');
  await runToEnd('git', [`--git-dir=${folder}/.git`, '--work-tree=.', 'add', '--all'], { cwd: root });
  await run('git', 'commit', '--quiet', '--message=Start');
  await run('git', 'reset', '--quiet', '--hard');
  await run('cp', '--archive', path.join(root, 'node_modules'), '.');
  await commitChange('CHANGELOG.md', (text) => text.replace('## Unreleased\n', '$&\n- A change.\n'));
}, 900_000);
afterAll(() => removeDir(folder));

test('refuses an earlier version and uncommitted changes, and changes nothing if the build fails', async () => {
  await expect(release('0.1.0')).rejects.toThrow('The version must be later than');
  await writeFile(path.join(folder, 'next.config.js'), 'not JavaScript');
  await expect(release('99.0.0')).rejects.toThrow('next.config.js');
  await run('git', 'commit', '--quiet', '--all', '--message=Break');
  await expect(release('99.0.0')).rejects.toThrow('build.ts');
  expect([await run('git', 'status', '--porcelain'), await run('git', 'tag', '--list', 'v99*')]).toEqual([
    '',
    '',
  ]);
  await run('git', 'revert', '--no-edit', 'HEAD');
});

test('commits and tags a release with its data, and builds the same files again from the tag', async () => {
  await release('98.0.0');
  expect((await run('git', 'describe', '--dirty')).trim()).toBe('v98.0.0');
  expect(await run('git', 'show', '--name-only', '--format=')).toContain('data/98.0.0.zip');
  expect(await run('git', 'ls-files', 'tests/releases/surface/stored')).toMatch(
    /^\S+\/98\.0\.0-chart\.json\.gz\n\S+\/98\.0\.0-programs\.json\.gz\n$/,
  );
  expect(await read('tests/releases/reasons.json')).toBe('[]\n');
  expect(await readdir(path.join(folder, 'tests/releases/replay/answers'))).toEqual(['98.0.0']);
  const files = ['NOTES.md', 'SHA256SUMS', 'zoodeck-98.0.0.cdx.json', 'zoodeck-98.0.0.tgz'];
  expect((await readdir(path.join(folder, 'dist/release'))).sort()).toEqual(files);
  expect(
    (await run('sh', '-c', 'cd dist/release && sha256sum --check SHA256SUMS')).match(/: OK$/gm),
  ).toHaveLength(3);
  expect(await read('dist/release/NOTES.md')).toMatch(/^- A change\./);
  expect(JSON.parse(await read('dist/release/zoodeck-98.0.0.cdx.json')).metadata.component.version).toBe(
    '98.0.0',
  );
  expect(await run('tar', '--list', '--file=dist/release/zoodeck-98.0.0.tgz')).not.toContain(
    'package/dist/release',
  );
  expect(await run('server/bin/zoodeck', '--version')).toBe('98.0.0\n');
  await run('npm', 'test', '--', 'api/releases', 'rules/release', 'rules/replay');

  const sums = await read('dist/release/SHA256SUMS');
  await release('v98.0.0');
  expect(await read('dist/release/SHA256SUMS')).toBe(sums);
  await commitChange('README.md', (text) => `${text}\nMore.\n`);
  await expect(release('98.0.0')).rejects.toThrow('git checkout v98.0.0');
}, 3_000_000);
