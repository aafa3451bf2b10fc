import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { pagePaths } from '@/lib/queries/paths';
import { below } from '../support/lens-tree';
import { examples, exampleTree } from '../support/lens-trees/examples';
import { startMember } from '../support/member';
import { otherClient } from '../support/other-client';
import { plant } from '../support/plant';
import { axeFaults } from './axe';
import { setStage, type Stage } from './scene';

// One cluster has a healthy and a broken tree of every system, and one with a znode that the console may not read.
let stage: Stage;
let client: ZooKeeperClient;

beforeAll(async () => {
  const member = await startMember('zoodeck');
  client = otherClient(member.port, 30_000);
  for (const { system } of examples)
    for (const health of ['healthy', 'broken'] as const)
      await plant(client, below(`/${health}-${system}`, exampleTree(system, health)));
  await plant(client, below('/closed', exampleTree('kafka', 'healthy')));
  await client.setACL('/closed/kafka/controller', [{ perms: 31, scheme: 'digest', id: 'ann:x' }], 0);
  stage = await setStage([member], { config: `clusters:\n  - id: main\n    connect: ${member.address}\n` });
});
afterAll(async () => {
  await client?.close();
  await stage?.stop();
});

test.each([
  {
    locale: 'en-US',
    language: 'en',
    healthy: 'No problems found.',
    list: 'Problems and notes',
    unread: 'Partly read',
  },
  { locale: 'zh-CN', language: 'zh', healthy: '未发现问题。', list: '问题与提示', unread: '部分读取' },
] as const)('every system shows its finding and its command in $locale', async (words) => {
  const { page, faults, close } = await stage.open({ locale: words.locale });
  const button = (root: string) =>
    page.locator('button[aria-pressed]').filter({ has: page.getByText(root, { exact: true }) });
  const choose = async (root: string): Promise<void> => {
    await button(root).click();
    await page.locator(`main a[href="${pagePaths.changes('main', root)}"]`).waitFor();
  };
  const findings = page.getByRole('list', { name: words.list });
  try {
    await page.goto(`${stage.console.url}${pagePaths.systems('main')}`);
    for (const { system, root } of examples) {
      await choose(`/healthy-${system}${root}`);
      await page.getByText(words.healthy).waitFor();
    }
    for (const example of examples) {
      await choose(`/broken-${example.system}${example.root}`);
      const finding = findings.getByRole('listitem').filter({ hasText: example[words.language] }).first();
      await finding.waitFor();
      expect(await finding.locator('code').allTextContents()).toEqual(
        example.command === null ? [] : [expect.stringContaining(example.command)],
      );
      const isDestructive = ['clickhouse', 'kafka', 'solr', 'patroni'].includes(example.system);
      expect(await finding.getByRole('note').count()).toBe(isDestructive ? 1 : 0);
    }
    expect(await axeFaults(page)).toEqual([]);

    await page.getByRole('searchbox', { name: /^(Filter by name or path|按名称或路径筛选)$/ }).fill('CLOSED');
    await button('/broken-kafka/kafka').waitFor({ state: 'detached' });
    await button('/closed/kafka').getByRole('img', { name: words.unread }).waitFor();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await findings.getByText('/closed/kafka/controller').waitFor();
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
});
