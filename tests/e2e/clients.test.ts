import { afterAll, beforeAll, expect, test } from 'vitest';
import { readingEveryMs } from '@/lib/api/member-facts/reading-costs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { pagePaths } from '@/lib/queries/paths';
import { otherClient } from '../support/other-client';
import { startMember } from '../support/member';
import { until } from '../support/wait';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

let stage: Stage;
let broker: ZooKeeperClient;
let session: string;
beforeAll(async () => {
  const member = await startMember('zoodeck');
  broker = otherClient(member.port, 30_000);
  for (const path of [
    '/orders',
    '/kafka',
    '/kafka/admin',
    '/kafka/brokers',
    '/kafka/brokers/ids',
    '/kafka/brokers/topics',
  ])
    await broker.create(path, null, openAcl, 'persistent');
  await broker.create('/kafka/brokers/ids/3', Buffer.from('{}'), openAcl, 'ephemeral');
  await broker.create('/orders/lock-', null, openAcl, 'ephemeralSequential');
  await broker.getData('/orders', true);
  session = formatSessionId((await broker.exists('/kafka/brokers/ids/3')).value!.ephemeralOwner);
  stage = await setStage([member], { connect: member.address });
  await until('the broker has its name', async () => {
    const { names } = await clientNow();
    return names[0];
  });
});
afterAll(async () => {
  broker?.close();
  await stage?.stop();
});

async function clientNow(): Promise<{ names: unknown[]; sessions: { state: string }[] }> {
  return (await fetch(`${stage.console.url}/api/clusters/main/client?session=${session}`)).json();
}

test('a client is found by its name, gets a label, and keeps its page after it has left', async () => {
  const { page, faults, close } = await stage.open();
  const go = (path: string) => page.goto(`${stage.console.url}${path}`);
  try {
    await go(pagePaths.sessions('main'));
    const grid = page.getByRole('grid', { name: 'Sessions' });
    await grid.getByText('This console').waitFor();
    await page.getByRole('searchbox').fill('kafka broker');
    await page.getByText(/^1 of \d+ sessions/).waitFor();
    await grid.getByText('Kafka broker 3').click();
    const details = page.getByRole('region', { name: `Session ${session}` });
    await details.getByRole('link', { name: 'Open client page' }).click();
    await page.getByRole('heading', { level: 1, name: 'Kafka broker 3' }).waitFor();
    await page.getByText('2 ephemeral znodes · 1 lock znode · 1 watched znode').waitFor();

    await page.getByRole('button', { name: 'Add label' }).click();
    const dialog = page.getByRole('dialog', { name: 'Add label' });
    await dialog.getByLabel('Label', { exact: true }).fill('Rack 4');
    await dialog.getByLabel('Address or range').fill('127.0.0/8');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.getByText('Enter an IP address').waitFor();
    await dialog.getByLabel('Address or range').fill('127.0.0.0/8');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.waitFor({ state: 'detached' });
    await page.getByText('Rack 4', { exact: true }).waitFor();
    await page.waitForFunction(() => document.querySelector('main .skeleton') === null);
    expect(await axeFaults(page)).toEqual([]);

    await go(`${pagePaths.locks('main')}?q=rack`);
    await page.getByRole('row').getByRole('link', { name: 'Kafka broker 3' }).waitFor();

    broker.close();
    await until('the console has seen the session end', async () => {
      await stage.console.advance(readingEveryMs);
      await page.request.post(`${stage.console.url}/api/clusters/main/sessions`, { data: {} });
      return (await clientNow()).sessions[0]!.state === 'ended' || undefined;
    });
    await go(pagePaths.sessions('main', { id: session }));
    await details.getByText('This session has ended.').waitFor();
    await details.getByText('Kafka broker 3').waitFor();
    expect(await details.getByRole('link', { name: 'Show changes' }).getAttribute('href')).toContain(
      `session=${session}`,
    );
    await details.getByRole('link', { name: '127.0.0.1' }).click();
    await page.getByRole('heading', { level: 1, name: 'Rack 4' }).waitFor();
    await page.getByRole('row').filter({ hasText: session }).getByText('Ended').waitFor();
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
});
