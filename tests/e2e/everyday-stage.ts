import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { ancestorPaths } from '@/lib/protocol/path';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser, type WatchedPage } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { everydayZnodes, type Znodes } from './everyday-data';
import { openPageAs, startWithLogin } from './people';

export const laptop: BrowserContextOptions = { viewport: { width: 1280, height: 720 } };
export const phone: BrowserContextOptions = {
  viewport: { width: 390, height: 800 },
  isMobile: true,
  hasTouch: true,
};

const roles = [
  "{ name: everything, who: ['user:ann', 'user:bob'], can: [all] }",
  "{ name: readers, who: ['user:rita'], can: [read] }",
];

/**
 * Sets up an Apache member with the everyday znodes as the cluster `dev`. The clusters `staging` and `prod` start empty,
 * in the chroots /staging and /prod of a second member. Changes below /live need approval, and values below /secrets
 * are masked. Ann and Bob can do everything, and Rita can only read.
 */
export function everydayStage() {
  let members: Member[] = [];
  const opened: WatchedPage[] = [];
  const stage = {} as { dev: ZooKeeperClient; other: ZooKeeperClient; running: RunningConsole };
  beforeAll(async () => {
    members = await Promise.all([startMember('apache'), startMember('zoodeck')]);
    const [dev, other] = members as [Member, Member];
    stage.dev = otherClient(dev.port);
    stage.other = otherClient(other.port);
    await create(everydayZnodes);
    await create({ '/staging': '', '/prod': '' }, stage.other);
    stage.running = await startWithLogin({
      users: { ann: [], bob: [], rita: [] },
      roles,
      config: [
        'clusters:',
        `  - { id: dev, connect: '${dev.address}' }`,
        `  - { id: staging, connect: '${other.address}/staging' }`,
        `  - { id: prod, connect: '${other.address}/prod', production: true }`,
        "approval: [{ paths: ['/live/**'] }]",
        "masked: [{ paths: ['/secrets/**'] }]",
      ].join('\n'),
    });
  });
  afterEach(async () => {
    const pages = opened.splice(0);
    await Promise.all(pages.map(({ close }) => close()));
    expect(pages.flatMap(({ faults }) => faults)).toEqual([]);
  });
  afterAll(async () => {
    stage.dev?.close();
    stage.other?.close();
    await Promise.all([closePages(), stage.running?.stop()]);
    await Promise.all(members.map((member) => member.stop()));
  });
  const exists = async (path: string, client = stage.dev) => (await client.exists(path)).value !== null;
  /** Creates the znodes and their missing parents. */
  const create = async (znodes: Znodes, client = stage.dev) => {
    const paths = new Set(Object.keys(znodes).flatMap((path) => [...ancestorPaths(path), path]));
    for (const path of paths) {
      if (await exists(path, client)) continue;
      await client.create(path, Buffer.from(znodes[path] ?? ''), openAcl, 'persistent');
    }
  };
  return {
    stage,
    create,
    exists,
    valueOf: async (path: string, client = stage.dev) => (await client.getData(path)).value.data?.toString(),
    /** Opens a page that lasts until the end of the test. Without a path, it shows the tree. */
    open: async (
      path?: string,
      { cluster = 'dev', user = 'ann', screen = laptop, expected = [/status of 404/] } = {},
    ): Promise<Page> => {
      const watched = await openPageAs(await sharedBrowser(), stage.running, user, screen, expected);
      opened.push(watched);
      await watched.page.goto(`${stage.running.url}${pagePaths.tree(cluster, path)}`);
      return watched.page;
    },
  };
}
