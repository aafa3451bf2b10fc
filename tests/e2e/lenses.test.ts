import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { pagePaths } from '@/lib/queries/paths';
import { below, type Tree } from '../support/lens-tree';
import { replicaOf, tableOf } from '../support/lens-trees/clickhouse';
import { kafkaOf, topicOf } from '../support/lens-trees/kafka';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { plant } from '../support/plant';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

// Tests the pages for applications that use the cluster: a healthy ClickHouse, and a Kafka that lost a broker.
const table = '/clickhouse/tables/01/hits';
let stage: Stage;
let member: Member;
let client: ZooKeeperClient;

const kafka = (): Tree => {
  const states = { 0: { leader: -1, isr: [3] } };
  return below(
    '/kafka',
    kafkaOf(
      [1, 2],
      [
        topicOf('orders', {
          partitions: [
            [3, 1],
            [1, 2],
          ],
          states,
        }),
      ],
    ),
  );
};

beforeAll(async () => {
  member = await startMember('zoodeck');
  client = otherClient(member.port, 30_000);
  await plant(client, tableOf(table, [replicaOf(table, 'r1'), replicaOf(table, 'r2')]));
  await plant(client, kafka());
  stage = await setStage([member], { config: `clusters:\n  - id: main\n    connect: ${member.address}\n` });
});
afterAll(async () => {
  await client?.close();
  await stage?.stop();
});

async function inPage(url: string, work: (page: Page) => Promise<void>, locale = 'en-US'): Promise<void> {
  const { page, faults, close } = await stage.open({ locale });
  try {
    await page.goto(`${stage.console.url}${url}`);
    await work(page);
    expect(await axeFaults(page)).toEqual([]);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}

const offline = 'Topic orders is partly down. 1 partition has no leader: orders-0';

test('the overview reports Kafka’s problem and lists both systems', () =>
  inPage(pagePaths.overview('main'), async (page) => {
    await page.locator('[data-problem=kafka], h2').filter({ hasText: offline }).first().waitFor();
    await page.locator('[data-system=clickhouse]').getByText('Table: default.hits').waitFor();
    await page.locator('[data-system=kafka]').getByRole('link').click();
    await page.getByRole('region', { name: 'Brokers' }).getByText('kafka1:9093').waitFor();
  }));

test('the page shows the repair command, and links to the znodes', () =>
  inPage(pagePaths.systems('main', { system: 'kafka', root: '/kafka' }), async (page) => {
    const findings = page.getByRole('list', { name: 'Problems and notes' });
    await findings.getByText(offline).waitFor();
    await findings.getByText(/^kafka-leader-election\.sh .* --topic orders --partition 0$/).waitFor();
    await page
      .getByRole('region', { name: 'Partitions with a problem' })
      .getByRole('link', { name: 'orders-0' })
      .click();
    await page.getByRole('treeitem', { selected: true }).filter({ hasText: 'state' }).waitFor();
  }));

test('the page shows the Kafka problem in Chinese', () =>
  inPage(
    pagePaths.systems('main', { system: 'kafka', root: '/kafka' }),
    async (page) =>
      void (await page.getByText('Topic orders 部分不可用，1 个分区没有 Leader：orders-0').first().waitFor()),
    'zh-CN',
  ));

test('the tree shows a broker’s address, and warns about the effect of deleting its znode', () =>
  inPage(pagePaths.tree('main', '/kafka/brokers/ids/1'), async (page) => {
    const row = page.getByRole('treeitem', { selected: true });
    await row.getByText('kafka1:9093').waitFor();
    await row.click({ button: 'right' });
    await page.getByRole('menuitem', { name: /^Delete/ }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Broker 1 is running.').waitFor();
    await dialog.getByText('kafka-server-stop.sh').waitFor();
    await dialog.getByRole('button', { name: 'Details' }).click();
    // The value loads on demand, and axe must see its colours.
    await dialog.locator('.cm-line').first().waitFor();
  }));

test('a scan finds an application that was just installed', () =>
  inPage(pagePaths.systems('main'), async (page) => {
    await page.locator('[aria-description^="The last scan was at"]').waitFor();
    await plant(client, below('/second', kafkaOf([1], [])));
    await page.getByRole('button', { name: 'Scan now' }).click();
    await page.getByRole('main').getByRole('list', { name: 'Applications' }).getByText('/second').waitFor();
    await page.getByRole('button', { name: 'Scan now', disabled: false }).waitFor();
    await page.getByRole('region', { name: 'Brokers' }).waitFor();
  }));
