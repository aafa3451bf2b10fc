import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { JobDialog } from '@/components/jobs/job-dialog';
import { api } from '@/lib/queries/api';
import { compare, tree } from '../../support/comparisons';
import { pageScene } from '../../support/dom/page-scene';

const id = 'acl-question';
const { scene, open } = pageScene(id);

const operators = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
const hash = `${'a'.repeat(27)}=`;
const aclOf = (user: string) => [{ scheme: 'digest', id: `${user}:${hash}`, perms: 31 }, operators];

/** The new znode has a user of its own, so neither its parent nor a sibling in the target decides. */
async function reviewSync(source: string, target: string) {
  await scene.client.create(source, null, aclOf('shop-test'), 'persistent');
  await scene.client.create(`${source}/db`, null, aclOf('db-test'), 'persistent');
  await scene.client.create(target, null, aclOf('shop-live'), 'persistent');
  const { id: comparison } = await compare({ left: tree(id, source), right: tree(id, target) }, {}, id);
  const [cluster] = (await api('GET clusters')).clusters;
  const ignore = () => undefined;
  return open(
    `/c/${id}/compare`,
    <JobDialog
      cluster={cluster!}
      request={{ kind: 'bringOver', path: target, comparison, lists: ['left'], paths: [] }}
      valueChange={() => null}
      onClose={ignore}
      onDone={ignore}
    />,
  );
}

test.each([
  { answer: 'parent', option: 'Use the ACL of its parent', owner: 'shop-live' },
  { answer: 'source', option: 'Use its ACL in the source', owner: 'db-test' },
  { answer: 'typed', option: 'Use another ACL', owner: 'db-live' },
])('a sync waits for the ACL of a new znode, and creates it with the $answer ACL', async (row) => {
  const added = `/${row.answer}-prod/db`;
  const user = await reviewSync(`/${row.answer}-staging`, `/${row.answer}-prod`);
  const choices = await screen.findByRole('radiogroup', { name: 'ACL of the new znodes' });
  const dialog = choices.closest<HTMLElement>('[role=dialog]')!;
  const expectWaiting = async () => {
    expect(dialog.querySelector('[data-confirm]')).toBeNull();
    await user.keyboard('{Control>}{Enter}{/Control}');
    expect((await scene.client.exists(added)).value).toBeNull();
  };
  expect(dialog.textContent).toContain('Choose the ACL of 1 new znode.');
  expect(dialog.textContent).toContain(added);
  expect(choices.textContent).toMatch(/its parent.*shop-live.*in the source.*db-test/);
  expect(within(choices).getAllByRole('radio', { checked: false })).toHaveLength(3);
  await expectWaiting();

  await user.click(within(choices).getByRole('radio', { name: row.option }));
  if (row.answer === 'typed') {
    const field = within(dialog).getByRole('textbox', { name: 'ACL' });
    await user.type(field, 'db-live{Enter}');
    within(dialog).getByText(/^Enter scheme:id:permissions/);
    await expectWaiting();
    await user.clear(field);
    await user.type(field, 'world:anyone:cdrwa{Enter}');
    await within(dialog).findByText(/^A protected znode is opened/);
    // An edit withdraws the earlier answer.
    await user.clear(field);
    await waitFor(() => expect(dialog.querySelector('[data-confirm]')).toBeNull());
    await expectWaiting();
    await user.paste(`digest:db-live:${hash}:cdrwa,ip:127.0.0.1:cdrwa`);
    await user.keyboard('{Enter}');
  }
  const run = await within(dialog).findByRole('button', {
    name: (name, button) => name === 'Sync' && !button.matches(':disabled, [aria-disabled=true]'),
  });
  within(dialog).getByRole('radio', { name: row.option, checked: true });
  expect((await scene.client.exists(added)).value, 'An answer only plans again.').toBeNull();
  await user.click(run);
  await waitFor(async () => expect((await scene.client.getACL(added)).value.acl).toEqual(aclOf(row.owner)));
});
