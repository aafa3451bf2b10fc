import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ConsoleResponse } from '@/lib/api/console';
import manifest from '@/package.json';
import { pageUrl } from '../e2e/pages';
import { type Child, type ChildOptions, runToEnd, startChild } from '../support/child';
import { root } from '../support/member';
import { userEnv, userOf } from '../support/packed';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { compileLibraryProgram } from './library-program';
import { followTutorialAs } from './tutorial';

// A project that depends on Zoodeck by its git URL, so npm clones, builds and packs it.
let folder: string;
let user: ChildOptions;
let zoodeck: Child;
let consoleUrl: string;
let member: string;

/**
 * Creates a repository with this checkout's files and Next's build output, so that the build finds the output up to
 * date. The image test runs Next from the same script in a clean folder.
 */
async function commitCheckout(repository: string): Promise<void> {
  const git = (...args: string[]) => runToEnd('git', [`--git-dir=${repository}`, ...args], { cwd: root });
  await git('init', '--quiet', '--bare');
  for (const compression of ['core.compression', 'pack.window']) await git('config', compression, '0');
  await git('--work-tree=.', 'add', '--all');
  // The package takes these from .next/standalone.
  const copies = [':!.next/server/chunks', ':!.next/server/app'];
  await git('--work-tree=.', 'add', '--force', '.next', 'dist/console.fingerprint', ...copies);
  await git(
    '--work-tree=.',
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@localhost',
    'commit',
    '--quiet',
    '--message=Test',
  );
}

beforeAll(async () => {
  folder = await tempDir('project');
  await runToEnd('chmod', ['755', folder]);
  await writeFile(path.join(folder, 'package.json'), '{ "type": "module" }');
  const types = `@types/node@${manifest.devDependencies['@types/node']}`;
  const repository = path.join(folder, 'zoodeck.git');
  await commitCheckout(repository);
  const install = ['install', '--allow-git=root', `git+${pathToFileURL(repository).href}`, types];
  await runToEnd('npm', install, { cwd: folder, env: userEnv, timeoutMs: 1_800_000 });
  const bin = path.join(folder, 'node_modules/.bin');
  user = { ...(await userOf(path.join(folder, 'home'), bin)), cwd: folder };
  const [port, serverPort] = await freePorts(2);
  consoleUrl = `http://127.0.0.1:${port}`;
  member = `127.0.0.1:${serverPort}`;
  const args = ['--single', '--port', String(port), '--server-port', String(serverPort)];
  zoodeck = startChild('zoodeck', args, user);
  await until('zoodeck serves', () => {
    if (!zoodeck.running()) throw new Error(zoodeck.output());
    return zoodeck.output().includes('Press Ctrl-C to stop.') || undefined;
  });
}, 2_000_000);
afterAll(async () => {
  await zoodeck?.stop(20_000);
  await removeDir(folder);
});

test('npx runs the commands of a package that came from a git URL', async () => {
  expect(await runToEnd('npx', ['zkCli', '-server', member, 'ls', '/'], user)).toBe('[zookeeper]\n');
  const page = await fetch(pageUrl(consoleUrl, 'local', 'overview'));
  expect(page.status).toBe(200);
  expect(await page.text()).toContain('Zoodeck');
});

test('the tutorial works with a package from a git URL', () => followTutorialAs(user, member));

test('a program uses the client and the recipes with their types', async () => {
  expect(await compileLibraryProgram(folder)).toBe('');
  expect(await runToEnd(process.execPath, ['main.js', member], user)).toBe('true 1\ntrue 1\n');
});

test('the console reports the commit of the git URL', async () => {
  const id = await runToEnd('git', [`--git-dir=${path.join(folder, 'zoodeck.git')}`, 'rev-parse', 'HEAD']);
  const report = (await (await fetch(`${consoleUrl}/api/console`)).json()) as ConsoleResponse;
  expect(report.commit).toEqual({ id: id.trim(), isModified: false });
});
