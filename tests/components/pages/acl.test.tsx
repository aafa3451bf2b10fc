import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { TreePage } from '@/app/c/[cluster]/tree/tree-page';

import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('acl');

const showAclTab = (path: string) =>
  open(`${pagePaths.tree('acl', path)}&tab=acl`, <TreePage clusterId="acl" />);

async function openAclTab(path: string, acl = openAcl) {
  await scene.client.create(path, Buffer.from('x'), acl, 'persistent');
  return showAclTab(path);
}

const button = (name: string) => screen.findByRole('button', { name });
const cell = (name: string) => screen.findByRole<HTMLInputElement>('checkbox', { name });
const storedPermissions = async (path: string) =>
  (await scene.client.getACL(path)).value.acl.map(({ perms }) => perms);

test('a permission is removed only when its review is confirmed', async () => {
  const user = await openAclTab('/saved');
  await user.click(await cell('Everyone: Write'));
  await user.click(await button('Review and save'));
  const save = await within(await screen.findByRole('dialog')).findByRole('button', { name: 'Save' });
  expect(await storedPermissions('/saved')).toEqual([31]);
  await user.click(save);
  await waitFor(async () => expect(await storedPermissions('/saved')).toEqual([29]));
});

test('a write of the value does not conflict with a draft of the ACL', async () => {
  const user = await openAclTab('/written');
  await user.click(await cell('Everyone: Write'));
  await scene.client.setData('/written', Buffer.from('y'), 0);
  await user.click(await button('Review and save'));
  await user.click(await button('Save'));
  await waitFor(async () => expect(await storedPermissions('/written')).toEqual([29]));
});

test('the review warns of a lockout, and Keep editing saves nothing', async () => {
  const user = await openAclTab('/locked');
  await user.click(await cell('Everyone: Admin'));
  await user.click(await button('Review and save'));
  // The toast of an earlier test is a dialog too.
  const dialog = await screen.findByRole('dialog', { name: /^Change the ACL/ });
  await within(dialog).findByText('This would lock the console out');
  await user.click(await button('Keep editing'));
  await waitFor(() => expect(dialog.isConnected).toBe(false));
  expect((await cell('Everyone: Admin')).checked).toBe(false);
  expect(await storedPermissions('/locked')).toEqual([31]);
});

test('the review warns if everyone gains a permission on a protected znode', async () => {
  const owner = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
  const user = await openAclTab('/protected', [owner, { ...openAcl[0]!, perms: 1 }]);
  await user.click(await cell('Everyone: Write'));
  await user.click(await button('Review and save'));
  await screen.findByText(/Any client that can connect would get Write without credentials/);
  await waitFor(async () => expect(document.activeElement).toBe(await button('Keep editing')));
  await user.click(await button('Save anyway'));
  await waitFor(async () => expect(await storedPermissions('/protected')).toEqual([31, 3]));
});

const alice = { scheme: 'digest', id: `alice:${'a'.repeat(27)}=`, perms: 31 };

test('a save keeps another client’s change of the ACL, whatever the version of the value', async () => {
  const path = '/shared';
  await scene.client.create(path, Buffer.from('x'), openAcl, 'persistent');
  await scene.client.setData(path, Buffer.from('y'), 0);
  const user = showAclTab(path);
  await user.click(await cell('Everyone: Write'));
  await scene.client.setACL(path, [...openAcl, alice], 0);
  await user.click(await button('Review and save'));
  await screen.findByText('The znode changed while you were editing');
  await user.click(await button('Merge and save'));
  await waitFor(async () => expect(await storedPermissions(path)).toEqual([29, 31]));
});

test('a removed identity keeps its marked row, and is not saved', async () => {
  const user = await openAclTab('/removed', [...openAcl, { ...alice, perms: 1 }]);
  await user.click(await button('Remove User alice'));
  expect([...document.querySelectorAll('[data-changed] input')]).toEqual([await cell('User alice: Read')]);
  await screen.findByText('User alice loses Read, but everyone has Read');
  await user.click(await button('Review and save'));
  await user.click(await button('Save'));
  await waitFor(async () => expect(await storedPermissions('/removed')).toEqual([31]));
});

test('the checkboxes of an ACL that the console may not change start no draft', async () => {
  const user = await openAclTab('/fixed', [{ ...openAcl[0]!, perms: 1 }, alice]);
  await screen.findByText('The console lacks the Admin permission on this znode.');
  await user.click(await cell('Everyone: Write'));
  await user.click(await cell('Everyone: Read'));
  expect((await cell('Everyone: Write')).checked).toBe(false);
  expect((await cell('Everyone: Read')).checked).toBe(true);
  expect(document.querySelector('[data-changed]')).toBeNull();
});

test('a znode that the console can only read says why it cannot be edited', async () => {
  const user = await openAclTab('/hers', [{ ...openAcl[0]!, perms: 1 }, alice]);
  await screen.findByText('The console lacks the Admin permission on this znode.');
  expect(screen.queryByRole('button', { name: 'Add' })).toBeNull();
  await user.click(screen.getByRole('tab', { name: 'Value' }));
  const description = 'The console lacks the Write permission on this znode.';
  const edit = await button('Edit');
  expect(edit.getAttribute('aria-description')).toBe(description);
  expect(edit.getAttribute('aria-disabled')).toBe('true');
});
