import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { chmod, mkdir, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { navigate } from '../e2e/navigation';
import { pageNames, pageUrl } from '../e2e/pages';
import { assistantOn } from '../support/assistant';
import { launchBrowser, openPage } from '../support/browser';
import { type Child, type ChildOptions, runToEnd, startChild } from '../support/child';
import { HiddenNetwork } from '../support/hidden-network';
import { root } from '../support/member';
import { installPacked, userOf } from '../support/packed';
import { ensemblePorts, freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { compileLibraryProgram } from './library-program';
import { followTutorialAs } from './tutorial';

// Tests the package from `npm pack`, installed by one user and run by another who cannot write to the installation.
let folder: string;
let user: ChildOptions;
let zoodeck: Child;
let consoleUrl: string;
let members: string[];

const run = (command: string, ...args: string[]) => runToEnd(command, args, user);

beforeAll(async () => {
  folder = await tempDir('installed');
  await chmod(folder, 0o755);
  await installPacked(folder);
  user = await userOf(path.join(folder, 'home'), path.join(folder, 'bin'));
  const [port, serverPort] = [await freePort(), await ensemblePorts()];
  consoleUrl = `http://127.0.0.1:${port}`;
  members = [0, 1, 2, 3].map((index) => `127.0.0.1:${serverPort + index}`);
  const config = path.join(folder, 'zoodeck.yaml');
  await writeFile(config, 'mcp: true\n');
  zoodeck = startChild(
    'zoodeck',
    ['--config', config, '--port', String(port), '--server-port', String(serverPort)],
    user,
  );
  await until('zoodeck serves', () => {
    if (!zoodeck.running()) throw new Error(zoodeck.output());
    return zoodeck.output().includes('Press Ctrl-C to stop.') || undefined;
  });
}, 1_200_000);
afterAll(async () => {
  await zoodeck?.stop(20_000);
  await removeDir(folder);
});

const dataDir = () => path.join(user.cwd!, '.local/share/zoodeck');

test('zoodeck first prints its data folder, which is in the user’s own data directory', () => {
  expect(zoodeck.output().split('\n')[0]).toBe(`Data:              ${dataDir()}`);
});

test('Chromium opens every page of the installed console', async () => {
  const browser = await launchBrowser();
  try {
    const { page, faults } = await openPage(browser);
    for (const name of pageNames) {
      const url = pageUrl(consoleUrl, 'local', name, '/zookeeper');
      const html = await fetch(url);
      expect([html.status, await html.text()]).toEqual([200, expect.stringContaining('<main')]);
      await navigate(page, url);
      await page.getByRole('heading', { level: 1 }).first().waitFor();
    }
    await page.goto(pageUrl(consoleUrl, 'local', 'overview'));
    await page.getByText('4 of 4 up').waitFor();
    expect(faults).toEqual([]);
  } finally {
    await browser.close();
  }
});

test('the tutorial works with the package', () => followTutorialAs(user, members.join(',')));

test('zoodeck mcp connects an assistant to the installed console', async () => {
  const command = path.join(folder, 'bin/zoodeck');
  const { client, call } = await assistantOn(
    new StdioClientTransport({ command, args: ['mcp', '--url', consoleUrl], cwd: user.cwd }),
  );
  const { data } = await call('members').finally(() => client.close());
  expect(data.members).toMatchObject(members.map((name) => ({ name })));
});

test('the installed console connects to a jump host over SSH', async () => {
  const network = await HiddenNetwork.start();
  onTestFinished(() => network.stop());
  const [bastion, port] = [await network.bastion(), await freePort()];
  const config = path.join(folder, 'far.yaml');
  await writeFile(
    config,
    `clusters: [{ id: far, connect: zk1.hidden, ssh: { jump: 'ops@127.0.0.1:${bastion.port}' } }]`,
  );
  const far = startChild('zoodeck', ['--config', config, '--port', String(port), '--data', 'far'], user);
  onTestFinished(async () => void (await far.stop()));
  const overview = async () => (await fetch(`http://127.0.0.1:${port}/api/clusters/far/overview`)).text();
  await expect.poll(overview).toContain(network.publicKey('host'));
});

test('zkCli writes and reads, and zkData finds the same on disk', async () => {
  await run('zkCli', '-server', members[0]!, 'create', '/installed', 'yes');
  expect(await run('zkCli', '-server', members[1]!, 'get', '/installed')).toBe('yes\n');
  expect(await run('zkData', 'compare', path.join(dataDir(), 'zk1'), members[1]!)).toContain(
    'Nothing differs',
  );
});

test('a program uses the installed client and recipes with their types', async () => {
  const project = path.join(folder, 'project');
  await mkdir(path.join(project, 'node_modules'), { recursive: true });
  await writeFile(path.join(project, 'package.json'), '{ "type": "module" }');
  await symlink(path.join(folder, 'lib/node_modules/zoodeck'), path.join(project, 'node_modules/zoodeck'));
  await symlink(path.join(root, 'node_modules/@types'), path.join(project, 'node_modules/@types'));
  expect(await compileLibraryProgram(project)).toBe('');
  expect(await run(process.execPath, path.join(project, 'main.js'), members[0]!)).toBe('true 1\ntrue 1\n');
});

test('zkRolling restarts each member of the ensemble in turn', async () => {
  const first = members[0]!.split(':')[1];
  const replace = `kill -9 $(cat zk$((\${ZK_MEMBER##*:} - ${first} + 1))/zookeeper_server.pid)`;
  const said = await runToEnd('zkRolling', ['--connect', members.join(','), '--exec', replace], {
    ...user,
    cwd: dataDir(),
  });
  expect(said).toContain('All members were replaced, and serve.');
});

test('zkServer starts a server in the background, reports its status and stops it', async () => {
  const config = path.join(user.cwd!, 'zoo.cfg');
  const port = await freePort();
  const lines = [
    `dataDir=${path.join(user.cwd!, 'server')}`,
    `clientPort=${port}`,
    'clientPortAddress=127.0.0.1',
  ];
  await writeFile(config, lines.join('\n'));
  // Run from a folder that this user cannot write to.
  const anywhere = { ...user, cwd: '/' };
  expect(await runToEnd('zkServer', ['start', config], anywhere)).toContain('STARTED');
  try {
    expect(await runToEnd('zkServer', ['status', config], anywhere)).toContain('Mode: standalone');
  } finally {
    expect(await runToEnd('zkServer', ['stop', config], anywhere)).toContain('STOPPED');
  }
});
