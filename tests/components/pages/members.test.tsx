import { screen } from '@testing-library/react';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { MembersPage } from '@/components/members/members-page';
import { pageScene } from '../../support/dom/page-scene';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { removeDir, tempDir } from '../../support/temp';

const stock: { readonly dir: string; readonly server: InProcessServer }[] = [];
beforeAll(async () => {
  for (const name of ['stock-a', 'stock-b']) {
    const dir = await tempDir(name);
    stock.push({ dir, server: await startInProcess(dir, { '4lw.commands.whitelist': 'srvr' }) });
  }
});
afterAll(async () => {
  for (const { dir, server } of stock) {
    await server.close();
    await removeDir(dir);
  }
});
const { open } = pageScene('members', {}, () => stock.map(({ server }) => server.port));

test.each([
  ['en', /^No digests from \S+, \S+\. Digests need the whitelist line above/, /mntr is not allowed/],
  ['zh-CN', /^\S+、\S+ 未上报 digest。需要上方的白名单配置/, /^未开放四字命令 mntr/],
] as const)(
  'members that allow only srvr get the whitelist line once, in %s',
  async (locale, digests, mntr) => {
    open('/c/members/members', <MembersPage cluster="members" />, locale);
    await screen.findByText(mntr);
    await screen.findByText(digests);
    expect(document.body.textContent.split('4lw.commands.whitelist')).toHaveLength(2);
    expect(document.body.textContent).toContain('digest.enabled=true');
  },
);
