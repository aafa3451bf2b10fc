import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ChangesResponse } from '@/lib/api/changes';
import { openAcl } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { pagePaths } from '@/lib/queries/paths';
import { lostWrite } from '../server/source/former-leader';
import { annAcl, MemberFolder } from '../server/source/histories';
import { closePages, openPage, sharedBrowser } from '../support/browser';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { ConsoleApi } from '../support/console-api';
import { consoleEnv } from '../support/console-env';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { axeFaults } from './axe';
import { chooseAction } from './znode-menu';

const patience = { timeout: 60_000 };
const children: Child[] = [];
let home: string;
let member: MemberFolder;

// A snapshot, and a log with a lock, two values of a protected znode, and a truncated last transaction.
beforeAll(async () => {
  home = await tempDir('snapshots');
  fs.mkdirSync(path.join(home, 'tmp'));
  member = new MemberFolder(path.join(home, 'zk1'));
  const holder = member.openSession();
  const waiter = member.openSession();
  member.create('/shop', 'first', holder, false, annAcl);
  member.create('/locks', '', holder);
  await member.snapshot(0, 'gz');
  member.create('/locks/lock-0000000000', 'holder', holder, true);
  member.create('/locks/lock-0000000001', 'waiter', waiter, true);
  member.set('/shop', 'second', waiter);
  member.set('/shop', 'lost', waiter);
  const { log, offset } = member.steps.at(-1)!;
  fs.truncateSync(log, offset + 20);
});
afterAll(async () => {
  await Promise.all([closePages(), ...children.map((child) => child.stop(20_000))]);
  await removeDir(home);
});

async function open(source: string, ...args: string[]) {
  const [port, serverPort] = (await freePorts(2)) as [number, number];
  const ports = ['--port', String(port), '--server-port', String(serverPort)];
  const env = { ...consoleEnv, TMPDIR: path.join(home, 'tmp') };
  const child = startChild(path.join(root, 'server/bin/zoodeck'), ['open', source, ...ports, ...args], {
    cwd: home,
    env,
  });
  children.push(child);
  await expect.poll(() => child.output(), { timeout: 300_000 }).toContain('Press Ctrl-C to stop.');
  return { child, serverPort, url: `http://127.0.0.1:${port}` };
}

const sourceFiles = () =>
  fs.readdirSync(member.folder).map((name) => {
    const { size, mtimeMs } = fs.statSync(path.join(member.folder, name));
    return { name, size, mtimeMs };
  });

test('opens a damaged data folder read-only, copies from it to a sandbox, and replaces it by upload', async () => {
  const before = sourceFiles();
  const zxid = formatZxid(member.steps.at(-2)!.zxid);
  const sandbox = await open('zk1', '--sandbox', '--single', '--at', formatZxid(member.steps[3]!.zxid));
  const client = connectTo(sandbox.serverPort);
  await client.create('/mine', null, openAcl, 'persistent');
  await expect(client.getData('/shop')).rejects.toThrow('NOAUTH');
  const inSandbox = await new ConsoleApi(sandbox.url).get('/clusters/snapshot/node?path=/shop');
  expect(inSandbox).toMatchObject({ data: btoa('first') });

  const { child, url } = await open('zk1', '--connect', `127.0.0.1:${sandbox.serverPort}`);
  expect(child.output()).toContain(`It ends at zxid ${zxid}.`);
  const api = new ConsoleApi(url);
  expect(await api.send('POST', '/clusters/snapshot/sizes', { path: '/' })).toMatchObject({
    source: 'recorder',
    zxid,
  });

  // The copy's first destination is its own path, which the sandbox has too.
  const { page, faults } = await openPage(await sharedBrowser(), {}, [/status of 409/]);
  const rail = page.getByRole('navigation', { name: 'Pages' });
  await page.goto(url + pagePaths.overview('snapshot'));
  await page.getByRole('heading', { name: 'A read-only copy of zk1' }).waitFor();
  await page.getByRole('banner').getByText(`It ends at zxid ${zxid}.`).waitFor();
  expect(await rail.getByRole('link', { name: 'Members' }).count()).toBe(0);
  expect(await axeFaults(page)).toEqual([]);
  await rail.getByRole('link', { name: 'Changes' }).click();
  await page.getByText('7 transactions from the logs').waitFor();
  await page.getByRole('main').getByText('second').first().waitFor();
  expect(await page.getByRole('link', { name: 'Jobs' }).count()).toBe(0);
  await rail.getByRole('link', { name: 'Clients' }).click();
  await page.getByRole('link', { name: 'Locks' }).click();
  await page.getByRole('row').filter({ hasText: '/locks' }).filter({ hasText: 'holder' }).waitFor();

  await page.goto(`${url + pagePaths.tree('snapshot', '/')}&tab=acl&acl=subtree`);
  const acls = page.getByRole('region', { name: 'ACLs of the subtree' });
  await acls.getByText(`Read from the snapshot at zxid ${zxid}`).waitFor();
  const deletable = acls.getByRole('listitem').filter({ hasText: 'Anyone can delete 1 protected znode.' });
  await deletable.getByRole('link', { name: '/shop' }).waitFor();

  await page.goto(url + pagePaths.tree('snapshot', '/shop'));
  await page.getByText('second', { exact: true }).first().waitFor();
  await chooseAction(page, 'Duplicate…');
  await page.getByLabel('To path').fill('/mine/shop');
  // It is protected, and has no relative in the sandbox.
  await page.getByRole('radio', { name: 'Use its ACL in the source' }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Copy 1 znode/ })
    .click();
  await expect
    .poll(async () => (await client.getChildren('/mine')).value.children, patience)
    .toEqual(['shop']);
  await client.close();

  await page.goto(url + pagePaths.clusterSettings());
  await page.getByLabel('Snapshot file').setInputFiles(member.snapshots[0]!);
  await page.getByRole('heading', { name: /A read-only copy of snapshot\./ }).waitFor();
  expect(await api.get('/clusters/snapshot/node?path=/shop')).toMatchObject({ data: btoa('first') });
  expect(faults).toEqual([]);

  await page.close();
  expect(await Promise.all([child.stop(20_000), sandbox.child.stop(20_000)])).toEqual([0, 0]);
  expect(sourceFiles()).toEqual(before);
  expect(fs.readdirSync(home).sort()).toEqual(['tmp', 'zk1']);
  expect(fs.readdirSync(path.join(home, 'tmp')).filter((name) => name.startsWith('zoodeck-'))).toEqual([]);
});

test('marks the changes that a former leader may never have committed, and names dropped ones', async () => {
  const unknown = await lostWrite(true);
  const dropped = await lostWrite(false);
  const { child, url } = await open(unknown.dataDir, '--at', '0x100000004');
  expect(child.output()).toContain('Warning: The tree is uncertain');
  const { page, faults } = await openPage(await sharedBrowser());
  const main = page.getByRole('main');
  await page.goto(url + pagePaths.changes('snapshot'));
  await page.getByRole('banner').getByText('may never have been committed').waitFor();
  await main.getByText('lost').first().waitFor();
  await main.getByText('Uncertain', { exact: true }).first().waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.goto(url + pagePaths.tree('snapshot', '/config'));
  await page.getByRole('tab', { name: 'History' }).click();
  await main.getByText('Uncertain', { exact: true }).first().waitFor();
  expect(faults).toEqual([]);
  await page.close();
  const rows = async (address: string) =>
    (await new ConsoleApi(address).get<ChangesResponse>('/clusters/snapshot/changes?path=/config')).changes
      .filter(({ kind }) => kind !== 'gap')
      .map(({ zxid, outcome }) => `${zxid} ${outcome}`);
  expect(await rows(url)).toEqual(['0x100000004 unknown', '0x100000003 unknown', '0x100000002 done']);
  await child.stop(20_000);

  const whole = await open(dropped.dataDir);
  expect(await rows(whole.url)).toEqual([
    '0x200000005 unknown',
    '0x200000003 done',
    '0x100000003 done',
    '0x100000002 done',
  ]);
  expect(await new ConsoleApi(whole.url).get('/clusters?id=snapshot')).toMatchObject({
    clusters: [
      { snapshot: { isDamaged: false, facts: { notes: [{ kind: 'unconfirmed' }, { kind: 'dropped' }] } } },
    ],
  });
  await whole.child.stop(20_000);
});
