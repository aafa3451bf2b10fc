import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import type { Dialer } from '@/lib/client/dialer';
import { openAcl } from '@/lib/protocol/data';
import type { EnsembleMember, MixedEnsemble } from '../support/ensemble-members';
import { hiddenEnsemble } from '../support/hidden-ensemble';
import { HiddenNetwork } from '../support/hidden-network';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { pageUrl, problemsOn } from './pages';
import { setStage, type Stage } from './scene';

/** Three Apache members behind a jump host. The command ends a member's process on its host, and the test starts it as systemd would. */

let network: HiddenNetwork;
let ensemble: MixedEnsemble;
let dialer: Dialer;
let stage: Stage;
let supervisor: NodeJS.Timeout;
const staysDown = new Set<EnsembleMember>();
const long = { timeout: 200_000 };

// The tests share the members, so the second plan restarts members whose logs were written during restarts under load.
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
  const config = `clusters:
  - id: hidden
    connect: ${ensemble.members.map(({ address }) => address).join(',')}
    ssh: { jump: ['root@127.0.0.1:${port}'], keyFile: ${ssh.keyFile}, knownHosts: ${ssh.knownHosts}, config: false }
    restart: { run: ['${script}', '{name}'], over: ssh, user: root, calmSeconds: 2 }`;
  stage = await setStage([], { config });
});
afterAll(async () => {
  clearInterval(supervisor);
  await stage?.stop();
  await ensemble?.stop();
  await network?.stop();
});

const commands = () => readFileSync(network.file('commands'), 'utf8').split('\n').slice(0, -1);
const visit = (page: Page, name: 'members' | 'overview') =>
  page.goto(pageUrl(stage.console.url, 'hidden', name));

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
  await page.getByRole('button', { name: 'Start a rolling restart' }).click();
  await page
    .getByRole('dialog')
    .getByRole('listitem')
    .last()
    .getByText(`restart zk' zk${leader.id}`)
    .waitFor();
  expect(await axeFaults(page)).toEqual([]);
  await page.getByRole('button', { name: 'Restart hidden' }).click();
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
  const { page, faults, close } = await stage.open();
  const order = await begin(page);
  const end = page.getByRole('status').filter({ hasText: /restarted all members|Stopped at/ });
  expect(await end.textContent(long)).toContain('restarted all members');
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

test('the plan stops when a second member is killed halfway, and a new console does not go on unasked', async () => {
  const leader = await ensemble.leader();
  const [first, second] = ensemble.members.filter((member) => member !== leader) as [
    EnsembleMember,
    EnsembleMember,
  ];
  staysDown.add(second);
  const { page, close } = await stage.open();
  const order = await begin(page);
  const turn = page.getByRole('status').filter({ hasText: /Step 2 of 3: restarting|Stopped at/ });
  expect(await turn.textContent(long)).toContain(`restarting ${second.address}`);
  await expect.poll(() => second.running, long).toBe(false);
  staysDown.add(first);
  await first.kill();
  await page.getByText(`${first.address} went down, and it was not its turn`).waitFor(long);
  expect(await axeFaults(page)).toEqual([]);

  await page.getByRole('button', { name: 'Continue…' }).click();
  await page.getByRole('button', { name: 'Continue on hidden' }).click();
  await page.getByText(`Step 2 of 3: restarting ${second.address}`).waitFor();
  await stage.console.killAndRestart();
  await visit(page, 'overview');
  await problemsOn(page)
    .getByText(`stopped after 1 of 3 members, and ${second.address} has not returned`)
    .waitFor(long);
  await visit(page, 'members');
  await page.getByText('The console stopped while the plan ran').waitFor();
  await page.getByRole('button', { name: 'End the plan' }).click();
  await page.getByText(`${second.address} has not returned from its last restart`).waitFor();
  expect(commands()).toEqual(order.slice(0, 2));
  await close();
});
