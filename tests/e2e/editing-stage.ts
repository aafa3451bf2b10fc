import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { closePages, sharedBrowser } from '../support/browser';
import type { RunningConsole } from '../support/console';
import { startMember, type Member } from '../support/member';
import { otherClient } from '../support/other-client';
import { navigate } from './navigation';
import { beginEdit } from './pages';
import { openPageAs, startWithLogin } from './people';

/**
 * Sets up Ann's page on an Apache member, and a second client. Changes below /live need approval, and values below
 * /secrets are masked.
 */
export function editingStage() {
  let member: Member;
  let faults: string[];
  const stage = {} as { page: Page; client: ZooKeeperClient; running: RunningConsole };
  beforeAll(async () => {
    member = await startMember('apache');
    stage.client = otherClient(member.port);
    stage.running = await startWithLogin({
      users: { ann: [], bob: [] },
      config: [
        `clusters: [{ id: main, connect: '${member.address}' }, { id: other, connect: '${member.address}/other' }]`,
        "approval: [{ paths: ['/live/**'] }]",
        "masked: [{ paths: ['/secrets/**'] }]",
      ].join('\n'),
    });
    for (const path of ['/live', '/secrets', '/other']) await create(path, '');
    ({ page: stage.page, faults } = await openPageAs(await sharedBrowser(), stage.running, 'ann', {}, [
      /status of 40[149]/,
    ]));
  });
  afterEach(() => expect(faults.splice(0)).toEqual([]));
  afterAll(async () => {
    stage.client?.close();
    await Promise.all([closePages(), stage.running?.stop()]);
    await member?.stop();
  });
  const create = (path: string, value: string | Buffer) =>
    stage.client.create(path, Buffer.from(value), openAcl, 'persistent');
  const go = (path: string, tab = 'value', cluster = 'main') =>
    navigate(stage.page, `${stage.running.url}${pagePaths.tree(cluster, path)}&tab=${tab}`);
  const button = (name: string) => stage.page.getByRole('button', { name, exact: true });
  const dialog = () => stage.page.getByRole('dialog').filter({ has: button('Cancel') });
  return {
    stage,
    create,
    go,
    button,
    dialog,
    open: async (path: string, value: string | Buffer, tab?: string) => {
      await create(path, value);
      await go(path, tab);
      await stage.page.getByRole('region', { name: path, exact: true }).waitFor();
    },
    set: (path: string, value: string | Buffer) => stage.client.setData(path, Buffer.from(value), -1),
    valueOf: async (path: string, encoding?: 'hex') =>
      (await stage.client.getData(path)).value.data?.toString(encoding),
    append: async (path: string, text: string) => {
      await beginEdit(stage.page, path);
      await stage.page.keyboard.press('Control+End');
      await stage.page.keyboard.insertText(text);
      await button('Review and save').waitFor();
    },
    /** Presses Enter once the review's button has the focus, and waits until the draft is saved. */
    confirm: async (name: string) => {
      await button(name).and(stage.page.locator(':focus')).waitFor();
      await stage.page.keyboard.press('Enter');
      await dialog().waitFor({ state: 'detached' });
    },
  };
}
