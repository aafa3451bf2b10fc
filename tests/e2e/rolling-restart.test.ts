import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import type { Dialer } from '@/lib/client/dialer';
import { openAcl } from '@/lib/protocol/data';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import type { EnsembleMember, MixedEnsemble } from '../support/ensemble-members';
import { hiddenEnsemble } from '../support/hidden-ensemble';
import { HiddenNetwork } from '../support/hidden-network';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl, problemsOn } from './pages';
import { openPageAs, startWithLogin } from './people';

/**
 * Three Apache members behind a jump host. The command kills a member's process on its host, and the test restarts it
 * as systemd would.
 */

let network: HiddenNetwork;
let ensemble: MixedEnsemble;
let dialer: Dialer;
let running: RunningConsole;
let supervisor: NodeJS.Timeout;
const staysDown = new Set<EnsembleMember>();
const long = { timeout: 200_000 };
const alerts: { kind: string }[] = [];
const receiver = createServer((request, response) => {
  void json(request).then(
    (body) => {
      alerts.push(...(body as { alerts: typeof alerts }).alerts);
      response.end();
    },
    () => response.destroy(),
  );
});

beforeAll(async () => {
  network = await HiddenNetwork.start();
  ({ ensemble, dialer } = await hiddenEnsemble(network, {
    kinds: ['apache', 'apache', 'apache'],
    isSteady: true,
    tickMs: 2_000,
  }));
  const notePid = ({ id, pid }: EnsembleMember) => network.file(`zk${id}.pid`, String(pid));
  ensemble.members.forEach(notePid);
  supervisor = setInterval(() => {
    for (const member of ensemble.members.filter((one) => !one.running && !staysDown.has(one))) {
      member.restart();
      notePid(member);
    }
  }, 200);
  const script = network.file(
    'restart zk',
    `#!/bin/sh\ncd ${network.home}; echo "$1" | tee -a commands; kill $(cat "$1.pid")`,
  );
  const { port, ssh } = await network.bastion();
  await new Promise<void>((resolve) => receiver.listen(0, '127.0.0.1', resolve));
  const config = `alerts: [{ type: webhook, url: 'http://127.0.0.1:${(receiver.address() as AddressInfo).port}' }]
clusters:
  - id: hidden
    connect: ${ensemble.members.map(({ address }) => address).join(',')}
    ssh: { jump: ['root@127.0.0.1:${port}'], keyFile: ${ssh.keyFile}, knownHosts: ${ssh.knownHosts}, config: false }
    restart: { run: ['${script}', '{name}'], over: ssh, user: root, calmSeconds: 2, returnSeconds: 600 }`;
  running = await startWithLogin({ config, users: { sam: [] } });
});
afterAll(async () => {
  clearInterval(supervisor);
  await closePages();
  await running?.stop();
  receiver.close();
  await ensemble?.stop();
  await network?.stop();
});

const commands = () => readFileSync(network.file('commands'), 'utf8').split('\n').slice(0, -1);
const open = async () => openPageAs(await sharedBrowser(), running, 'sam');
const visit = (page: Page, name: 'members' | 'overview' | 'metrics') =>
  page.goto(pageUrl(running.url, 'hidden', name));

function clientAt(members: readonly EnsembleMember[]): ZooKeeperClient {
  const connection = { members: members.map(({ host, port }) => ({ host, port })), chroot: '' };
  const client = new ZooKeeperClient({
    connection,
    dialer,
    sessionTimeoutMs: 40_000,
    requestTimeoutMs: 40_000,
  });
  client.connect();
  onTestFinished(() => client.close());
  return client;
}

async function begin(page: Page): Promise<string[]> {
  network.file('commands', '');
  const leader = await ensemble.leader();
  await visit(page, 'members');
  await page.getByRole('button', { name: 'Restart members' }).click();
  await page
    .getByRole('dialog')
    .getByRole('listitem')
    .last()
    .getByText(`restart zk' zk${leader.id}`)
    .waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Start restart' }).click();
  return [...ensemble.members.filter((member) => member !== leader), leader].map(({ id }) => `zk${id}`);
}

test('three Apache members restart through a jump host under load, and no write is lost', async () => {
  const acknowledged: { name: string; epoch: bigint }[] = [];
  let isOver = false;
  onTestFinished(() => void (isOver = true));
  const write = async (client: ZooKeeperClient) => {
    if (isOver) return true;
    const { value, zxid } = await client.create('/w-', null, openAcl, 'persistentSequential');
    acknowledged.push({ name: value.path.slice(1), epoch: zxid >> 32n });
    return undefined;
  };
  const writers = [clientAt(ensemble.members), clientAt(ensemble.members)];
  const load = writers.map((client) => until('the load ends', () => write(client), Infinity, 20));
  const { page, faults, close } = await open();
  const order = await begin(page);
  const end = page.getByRole('status').filter({ hasText: /restart has finished|Stopped at/ });
  expect(await end.textContent(long)).toContain('restart has finished');
  expect(commands()).toEqual(order);
  await expect.poll(() => new Set(acknowledged.map(({ epoch }) => epoch)).size).toBe(2);
  isOver = true;
  await Promise.all(load);
  for (const member of ensemble.members) {
    const client = clientAt([member]);
    await client.sync('/');
    const kept = new Set((await client.getChildren('/')).value.children);
    expect(acknowledged.filter(({ name }) => !kept.has(name))).toEqual([]);
  }
  expect(faults).toEqual([]);
  await close();
});

/** The second plan. One test pauses it at its second step, and the next test continues from there. */
let held: { readonly order: string[]; readonly first: EnsembleMember; readonly second: EnsembleMember };

test('a restart shows its progress on other pages, and a member within its time limit sends no alert', async () => {
  const leader = await ensemble.leader();
  const [first, second] = ensemble.members.filter((member) => member !== leader) as [
    EnsembleMember,
    EnsembleMember,
  ];
  staysDown.add(second);
  const { page, faults, close } = await open();
  held = { order: await begin(page), first, second };
  const turn = page.getByRole('status').filter({ hasText: /Step 2 of 3: restarting|Stopped at/ });
  expect(await turn.textContent(long)).toContain(`restarting zk${second.id}`);
  await expect.poll(() => second.running, long).toBe(false);

  const progress = 'Rolling restart by sam, step 2 of 3';
  await visit(page, 'overview');
  const health = page.getByRole('region', { name: 'Health' });
  await health.getByText(`zk${second.id} is restarting as planned`).waitFor(long);
  await health.getByText('Writes stop if one more voter fails.').waitFor();
  await page.getByRole('main').getByText(progress).waitFor();
  await page.getByRole('link', { name: `zk${second.id}, Restarting` }).waitFor();
  expect(await page.locator('[data-problem=memberDown]').count()).toBe(0);
  await page.locator('.skeleton').first().waitFor({ state: 'detached' });
  expect(await axeFaults(page)).toEqual([]);

  // This check fails later than the member went down, so an alert for the member would arrive first. The console's
  // clock cannot be advanced here: the plan would take the jump for a restart of the other members.
  const added = await page.request.post(`${running.url}/api/clusters/hidden/checks`, {
    headers: { origin: running.url },
    data: { name: 'Orders has a leader', path: '/orders/leader', expect: { exists: true } },
  });
  expect(added.ok()).toBe(true);
  await visit(page, 'metrics');
  await page.getByRole('link', { name: progress }).click();
  await page.getByText(`Step 2 of 3: restarting zk${second.id}`).waitFor();
  await expect.poll(() => alerts.map(({ kind }) => kind), long).toContain('check');
  const outages = ['memberDown', 'outOfReach', 'notJoined', 'notServing', 'crashLoop', 'noLeader'];
  expect(alerts.filter(({ kind }) => outages.includes(kind))).toEqual([]);
  expect(faults).toEqual([]);
  await close();
});

test('the plan stops if a second member is killed, and a restarted console does not resume it', async () => {
  const { order, first, second } = held;
  const { page, close } = await open();
  await visit(page, 'members');
  staysDown.add(first);
  await first.kill();
  await page.getByText(`zk${first.id} went down, and it was not its turn`).waitFor(long);
  expect(await axeFaults(page)).toEqual([]);

  await page.getByRole('button', { name: 'Continue restart…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Continue restart' }).click();
  await page.getByText(`Step 2 of 3: restarting zk${second.id}`).waitFor();
  await running.killAndRestart();
  await visit(page, 'overview');
  await problemsOn(page)
    .getByText(`stopped after 1 of 3 members, and zk${second.id} has not returned`)
    .waitFor(long);
  await visit(page, 'members');
  await page.getByText('The console stopped while the plan ran').waitFor();
  await page.getByRole('button', { name: 'End restart' }).click();
  await page.getByText(`${second.address} has not returned from its last restart`).waitFor();
  expect(commands()).toEqual(order.slice(0, 2));
  await close();
});
