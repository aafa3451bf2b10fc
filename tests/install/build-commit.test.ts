import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { gitUrlCommit, workTreeCommit } from '@/lib/launch/build-commit';
import { runToEnd } from '../support/child';
import { removeDir, tempDir } from '../support/temp';

let folder: string;
const author = ['-c', 'user.name=Test', '-c', 'user.email=test@localhost'];
const git = (...args: string[]) => runToEnd('git', [...author, ...args], { cwd: folder });

async function commit(): Promise<string> {
  await writeFile(path.join(folder, '.gitignore'), 'dist\n');
  await git('add', '--all');
  await git('commit', '--quiet', '--message=Test');
  return (await git('rev-parse', 'HEAD')).trim();
}

beforeEach(async () => {
  folder = await tempDir('commit');
  await git('init', '--quiet');
});
afterEach(() => removeDir(folder));

test('ignored files do not mark a work tree as modified', async () => {
  const id = await commit();
  await writeFile(path.join(folder, 'dist'), '');
  expect(workTreeCommit(folder)).toEqual({ id, isModified: false });
});

test.each(['.gitignore', 'new.ts'])('writing %s marks a work tree as modified', async (name) => {
  const id = await commit();
  await git('config', 'status.showUntrackedFiles', 'no');
  await writeFile(path.join(folder, name), 'changed');
  expect(workTreeCommit(folder)).toEqual({ id, isModified: true });
});

test('the commit is unknown before the first commit, and without git', async () => {
  expect(workTreeCommit(folder)).toBeNull();
  await commit();
  expect(workTreeCommit(folder, { ...process.env, PATH: folder })).toBeNull();
});

test('sources inside another repository do not get its commit', async () => {
  await commit();
  const inner = path.join(folder, 'inner');
  await mkdir(inner);
  expect(workTreeCommit(inner)).toBeNull();
  await mkdir(path.join(inner, '.git'));
  expect(workTreeCommit(inner, { ...process.env, GIT_DIR: path.join(folder, '.git') })).toBeNull();
});

test('the commit of a git URL is that of the last one that npm prepares', () => {
  const outer = 'a'.repeat(40);
  const id = 'b'.repeat(40);
  const first = `git+file:///outer.git#${outer}\n`;
  expect(gitUrlCommit(`${first}git+file:///zoodeck.git#${id}`)).toEqual({ id, isModified: false });
  expect(gitUrlCommit(`${first}git+file:///zoodeck.git#main`)).toBeNull();
});
