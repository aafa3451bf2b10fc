import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { TreePage } from '@/app/c/[cluster]/tree/tree-page';
import type { Locale } from '@/lib/i18n/locale';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('acl');

async function openAclTab(path: string, locale?: Locale) {
  await scene.client.create(path, null, openAcl, 'persistent');
  return open(`${pagePaths.tree('acl', path)}&tab=acl`, <TreePage clusterId="acl" />, locale);
}

const button = (name: string) => screen.findByRole('button', { name });
const storedPermissions = async (path: string) =>
  (await scene.client.getACL(path)).value.acl.map(({ perms }) => perms);

test('a permission is removed only when its review is confirmed', async () => {
  const user = await openAclTab('/saved');
  await user.click(await button('Write'));
  await user.click(await button('Review and save'));
  const save = await within(await screen.findByRole('dialog')).findByRole('button', { name: 'Save' });
  expect(await storedPermissions('/saved')).toEqual([31]);
  await user.click(save);
  await waitFor(async () => expect(await storedPermissions('/saved')).toEqual([29]));
});

test('the review warns of a lockout, and Keep editing saves nothing', async () => {
  const user = await openAclTab('/locked');
  await user.click(await button('Admin'));
  await user.click(await button('Review and save'));
  await within(await screen.findByRole('dialog')).findByText('This would lock the console out');
  await user.click(await button('Keep editing'));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect((await button('Admin')).getAttribute('aria-pressed')).toBe('false');
  expect(await storedPermissions('/locked')).toEqual([31]);
});
