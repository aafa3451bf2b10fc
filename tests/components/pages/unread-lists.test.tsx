import { screen } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { LocksPage } from '@/components/locks/locks-page';
import { MembersPage } from '@/components/members/members-page';
import { SessionsPage } from '@/components/sessions/sessions-page';
import { cluster } from '../../support/console-host';
import { pageScene } from '../../support/dom/page-scene';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { removeDir, tempDir } from '../../support/temp';

/** Commands that the members do not allow are one sentence with the setting, and no warning. */

const allowed = {
  a: 'srvr',
  b: 'srvr',
  single: 'srvr',
  closed: 'srvr',
  open: '*',
  c: 'srvr, mntr, ruok',
  d: 'srvr, mntr, ruok',
};
const servers = new Map<string, { readonly dir: string; readonly server: InProcessServer }>();
beforeAll(async () => {
  for (const [name, words] of Object.entries(allowed)) {
    const dir = await tempDir(`unread-${name}`);
    servers.set(name, { dir, server: await startInProcess(dir, { '4lw.commands.whitelist': words }) });
  }
});
afterAll(async () => {
  for (const { dir, server } of servers.values()) {
    await server.close();
    await removeDir(dir);
  }
});
const membersOf = { stock: ['a', 'b'], address: ['single'], mixed: ['open', 'closed'], noconf: ['c', 'd'] };
const { open } = pageScene('unread', {}, undefined, () =>
  Object.entries(membersOf).map(([id, names]) =>
    cluster(
      id,
      names.map((name) => servers.get(name)!.server.port),
    ),
  ),
);
const alarming = (): string[] =>
  [
    ...screen
      .getByRole('main')
      .querySelectorAll(
        '[class*="-warn"], [class*="-danger"]:not(input), :not(button) > [class*="question-mark"]',
      ),
  ].map((one) => one.outerHTML);

const tabs = [
  ['sessions', 'sessions', SessionsPage],
  ['sessions?view=hosts', 'sessions', SessionsPage],
  ['sessions?view=watches', 'watches', SessionsPage],
  ['locks', 'locks', LocksPage],
] as const;

describe.each([
  { id: 'stock', where: 'each member' },
  { id: 'address', where: 'each member' },
  { id: 'mixed', where: '\\S+' },
])('cluster $id', ({ id, where }) => {
  test.each(tabs)('%s names its setting once', async (address, subject, Page) => {
    open(`/c/${id}/${address}`, <Page cluster={id} tabs={null} />);
    await screen.findByText(
      new RegExp(`^To list the ${subject}, allow the four-letter words? (cons|dump|wchp).* of ${where}, `),
    );
    const text = document.body.textContent;
    expect(text.split('4lw.commands.whitelist')).toHaveLength(2);
    expect(text.match(/four-letter/g)).toHaveLength(1);
    expect(text).not.toMatch(/could not be|did not report|is unknown/);
    expect(alarming()).toEqual([]);
  });
});

test('the sentence is also in Chinese', async () => {
  open('/c/stock/sessions', <SessionsPage cluster="stock" tabs={null} />, 'zh-CN');
  await screen.findByText(/^列出会话需要四字命令 cons.*请在每台服务器的配置中添加下面这行/);
});

test('Members gives the advice on conf without a warning or a question mark', async () => {
  open('/c/noconf/members', <MembersPage cluster="noconf" />);
  await screen.findByText(/^Settings not compared/);
  expect(document.body.textContent).toMatch(/four-letter words? conf/);
  expect(document.body.textContent.split('4lw.commands.whitelist')).toHaveLength(2);
  expect(alarming()).toEqual([]);
});
