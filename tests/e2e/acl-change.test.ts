import { expect, test } from 'vitest';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { axeFaultsLightAndDark } from './axe';
import { editingStage } from './editing-stage';

const { stage, go, button, dialog } = editingStage();
const alice = (password: string, perms: number): Acl => ({
  perms,
  scheme: 'digest',
  id: digestId('alice', password),
});
const everyone = (perms: number): Acl => ({ perms, scheme: 'world', id: 'anyone' });
const aclOf = async (path: string) => (await stage.client.getACL(path)).value.acl;
const permission = (name: string) => stage.page.getByRole('checkbox', { name });

async function openTree(root: string): Promise<void> {
  await stage.client.create(root, null, openAcl, 'persistent');
  await stage.client.create(`${root}/hers`, null, [...openAcl, alice('old', 3)], 'persistent');
  await stage.client.create(`${root}/lock`, null, openAcl, 'ephemeral');
  await go(root, 'acl');
  await stage.page.getByRole('region', { name: root, exact: true }).waitFor();
}

test('one dialog warns of a lockout, and its keys do not save', async () => {
  await openTree('/lockout');
  await permission('Admin').click();
  await button('Review and save').waitFor();
  await stage.page.keyboard.press('Control+s');
  await dialog().getByText('This would lock the console out').waitFor();
  await button('Keep editing').and(stage.page.locator(':focus')).waitFor();
  await stage.page.keyboard.press('Control+s');
  expect(await axeFaultsLightAndDark(stage.page)).toEqual([]);
  expect(await aclOf('/lockout')).toEqual(openAcl);
  await button('Save anyway').click();
  await dialog().waitFor({ state: 'detached' });
  expect(await aclOf('/lockout')).toEqual([everyone(15)]);
});

test('Apply to subtree makes the same change, and keeps the other entries', async () => {
  await openTree('/same');
  await permission('Write').click();
  await button('Review and save').click();
  await dialog().getByRole('switch', { name: 'Apply to subtree' }).click();
  await dialog().getByText('Everyone loses Write').waitFor();
  await button('Details').click();
  await dialog().getByLabel('Reason').fill('ticket 7');
  expect(await axeFaultsLightAndDark(stage.page)).toEqual([]);
  await button('Review changes').click();
  await dialog().getByText('The identity of 1 client is unknown').waitFor();
  expect(await dialog().getByLabel('Reason').inputValue()).toBe('ticket 7');
  expect(await axeFaultsLightAndDark(stage.page)).toEqual([]);
  await button('Change 3 ACLs').click();
  await stage.page.getByText('Changed 3 ACLs').waitFor();
  await button('Review and save').waitFor({ state: 'detached' });
  expect([await aclOf('/same'), await aclOf('/same/hers')]).toEqual([
    [everyone(29)],
    [everyone(29), alice('old', 3)],
  ]);
});

test('a password is rotated from a suggested identity, and the plan leads back to the form', async () => {
  await openTree('/rotated');
  await button('Subtree').click();
  await button('Grant or revoke…').click();
  await button('Rotate password').click();
  const field = (name: string) => dialog().getByRole('group', { name });
  const { id } = alice('old', 3);
  await field('Old identity').locator(`option[value="${id}"]`).waitFor({ state: 'attached' });
  await field('Old identity').getByLabel('ID').fill(id);
  await field('New identity').getByRole('button', { name: 'From password…' }).click();
  await stage.page.getByLabel('Password', { exact: true }).fill('new');
  await button('Use digest').click();
  await button('Use digest').waitFor({ state: 'detached' });
  expect(await axeFaultsLightAndDark(stage.page)).toEqual([]);
  await button('Review changes').click();
  await dialog().getByText('gains Read and Write').waitFor();
  await button('Back').click();
  expect(await field('New identity').getByLabel('ID').inputValue()).toBe(alice('new', 3).id);
  await button('Review changes').click();
  await button('Change 1 ACL').click();
  await stage.page.getByText('Changed 1 ACL').waitFor();
  expect(await aclOf('/rotated/hers')).toEqual([...openAcl, alice('old', 3), alice('new', 3)]);
});
