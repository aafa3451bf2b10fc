import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { addUsers, openPageAs, passwordOf } from './people';

export interface MaskStage {
  readonly running: () => RunningConsole;
  readonly client: () => ZooKeeperClient;
  readonly create: (...znodes: readonly (readonly [path: string, value: string])[]) => Promise<void>;
  readonly treeUrl: (path: string, tab?: string) => string;
  /** Opens a browser of its own, which closes after the test. */
  readonly openAs: (name: string, url: string) => Promise<Page>;
  readonly openTab: (beside: Page, url: string) => Promise<Page>;
  readonly logIn: (page: Page, name: string) => Promise<void>;
  /** Adds a mask to the configuration, and reloads it. The page's user must be Ann. */
  readonly addMask: (page: Page, pattern: string) => Promise<void>;
}

const configOf = (member: Member, masks: readonly string[]): string =>
  [
    'login: { users: true }',
    'roles:',
    "  - { name: all, who: ['user:ann'], can: [all] }",
    "  - { name: editors, who: ['user:eve'], can: [edit, jobs] }",
    `clusters: [{ id: main, connect: '${member.address}', adminServer: false, metricsProvider: false }]`,
    "approval: [{ paths: ['/secrets/live'] }]",
    `masked: [{ paths: ${JSON.stringify(masks)} }]`,
  ].join('\n');

/** Ann may do everything, and Eve may edit but not reveal. Values below /secrets are masked, and /secrets/live needs approval. */
export function maskStage(): MaskStage {
  let member: Member;
  let running: RunningConsole;
  let client: ZooKeeperClient;
  const masks: string[] = ['/secrets/**'];
  const faultLists: string[][] = [];
  const create: MaskStage['create'] = async (...znodes) => {
    for (const [name, value] of znodes) await client.create(name, Buffer.from(value), openAcl, 'persistent');
  };
  beforeAll(async () => {
    member = await startMember('apache');
    client = otherClient(member.port);
    running = await startConsole({ config: configOf(member, masks) });
    await addUsers(running, { ann: [], eve: [] });
    await create(['/secrets', '']);
  });
  afterEach(async () => {
    const faults = faultLists.splice(0).flat();
    await closePages();
    expect(faults).toEqual([]);
  });
  afterAll(async () => {
    client?.close();
    await running?.stop();
    await member?.stop();
  });
  return {
    running: () => running,
    client: () => client,
    create,
    treeUrl: (name, tab = 'value') => `${running.url}${pagePaths.tree('main', name)}&tab=${tab}`,
    async openAs(name, url) {
      const { page, faults } = await openPageAs(await sharedBrowser(), running, name, {}, [
        /status of 40[149]/,
      ]);
      faultLists.push(faults);
      await page.goto(url);
      return page;
    },
    async openTab(beside, url) {
      const page = await beside.context().newPage();
      page.setDefaultTimeout(60_000);
      await page.goto(url);
      return page;
    },
    async logIn(page, name) {
      await page.request.post(`${running.url}/api/login`, { data: { name, password: passwordOf(name) } });
    },
    async addMask(page, pattern) {
      masks.push(pattern);
      await writeFile(path.join(running.dataDir, '..', 'zoodeck.yaml'), configOf(member, masks));
      const reply = await page.request.post(`${running.url}/api/settings/reload`);
      expect(await reply.json()).toMatchObject({ invalid: null });
    },
  };
}
