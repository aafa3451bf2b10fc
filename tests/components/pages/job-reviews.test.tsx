import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { JobDialog } from '@/components/jobs/job-dialog';
import { OpenedJob } from '@/components/jobs/opened-job';
import { ChangeGroups } from '@/components/review/change-groups';
import type { ChangeGroup } from '@/lib/api/advice';
import type { AclEntry } from '@/lib/api/common';
import type { JobRequest } from '@/lib/api/jobs';
import { aclView } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { api } from '@/lib/queries/api';
import { followJob } from '@/lib/queries/jobs';
import { planJob } from '@/lib/services/bulk/jobs/jobs';
import { findCluster } from '@/lib/services/core/clusters/find';
import { compare, tree } from '../../support/comparisons';
import { pageScene } from '../../support/dom/page-scene';
import { renderedText } from '../../support/dom/render';
import { plant } from '../../support/plant';
import { longTest } from '../../support/wait';

const { scene, open } = pageScene('job-reviews');

async function review(request: JobRequest) {
  const [cluster] = (await api('GET clusters')).clusters;
  const ignore = () => undefined;
  const user = open(
    '/c/job-reviews/tree',
    <JobDialog
      cluster={cluster!}
      request={request}
      valueChange={() => null}
      onClose={ignore}
      onDone={ignore}
    />,
  );
  // The toast of an earlier test is a dialog too.
  return { user, dialog: await screen.findByRole('dialog', { name: /\?$/ }) };
}

const children = (parent: string, count: number, valueOf: (at: number) => string) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`${parent}/n${at}`, valueOf(at)]));
const enabledButton = (wanted: string) =>
  screen.findByRole('button', {
    name: (name, button) => name === wanted && !button.matches(':disabled, [aria-disabled=true]'),
  });
const exists = async (path: string) => (await scene.client.exists(path)).value !== null;

test('a replacement states its change once, and counts all its znodes', async () => {
  const values = children('/urls', 120, (at) => `jdbc:mysql://db-old:3306/s${at}?useUnicode=true`);
  await plant(scene.client, values);
  const znodes = Object.keys(values).map((path) => ({ path, version: 0 }));
  const request = { kind: 'replaceText', text: 'db-old', replacement: 'db-new', znodes } as JobRequest;
  const { user, dialog } = await review(request);
  const groups = await within(dialog).findByRole('list', { name: 'Planned changes' });
  expect(groups.textContent).toMatch(
    /^jdbc:mysql:\/\/db-old → db-new:3306\/…in 120 znodes\/urls\/n0\/.*and 109 more$/,
  );
  await user.click(within(groups).getByRole('button', { name: 'and 109 more' }));
  expect(groups.textContent).toContain('/urls/n119');
});

test('a group claims no total if the summary covers only a part of the plan, and an import names the path first', () => {
  const value = { changes: [{ before: '1', after: '2' }], more: 0, isPartial: false };
  const groups: ChangeGroup[] = [{ op: 'set', paths: ['/a', '/b'], value }];
  const textOf = (kind: 'import' | 'replaceText', set: number) =>
    renderedText(
      <ChangeGroups groups={groups} plan={{ kind, ops: { set, create: 0, acl: 0, delete: 0 } }} />,
    ).trim();
  expect(textOf('replaceText', 3)).toBe('1 → 2 in at least 2 znodes /a /b');
  expect(textOf('import', 2)).toBe('/a /b 1 → 2 in 2 znodes');
});

test('a small folder is deleted with one sentence and one button', async () => {
  await plant(scene.client, { '/small': '', ...children('/small', 9, () => 'ab') });
  const { user, dialog } = await review({ kind: 'deleteTree', paths: ['/small'] });
  const button = await within(dialog).findByRole('button', { name: 'Delete 10 znodes' });
  expect(dialog.querySelector('[data-review]')!.textContent).toBe(
    'This deletes 10 znodes (18 B), and you can undo it.',
  );
  await user.click(button);
  await screen.findByText('Deleted 10 znodes');
  expect(await exists('/small')).toBe(false);
});

test('a deletion of several znodes names them before their descendants', async () => {
  await plant(scene.client, { '/full': '', ...children('/full', 20, () => ''), '/last': 'x' });
  const { dialog } = await review({ kind: 'deleteTree', paths: ['/full', '/last'] });
  const groups = await within(dialog).findByRole('list', { name: 'Planned changes' });
  expect(groups.textContent).toMatch(/^\/full\/last\/full\/n0/);
});

test('one ephemeral needs no text, and the review says that undo cannot restore it', async () => {
  await scene.client.create('/provider', null, openAcl, 'ephemeral');
  const { user, dialog } = await review({ kind: 'deleteTree', paths: ['/provider'] });
  const button = await within(dialog).findByRole('button', { name: 'Delete 1 znode' });
  expect(dialog.querySelector('[data-review]')!.textContent).toBe(
    'Undo cannot restore this ephemeral znode, and its client may not create it again.',
  );
  await user.click(button);
  await screen.findByText('Deleted /provider');
  expect(await exists('/provider')).toBe(false);
});

test('a folder with an ephemeral needs its name, and promises no undo', async () => {
  await plant(scene.client, { '/providers': '' });
  await scene.client.create('/providers/one', null, openAcl, 'ephemeral');
  const { dialog } = await review({ kind: 'deleteTree', paths: ['/providers'] });
  await within(dialog).findByLabelText('Type providers to confirm');
  expect(dialog.textContent).not.toContain('you can undo');
});

const operators = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
const aclAt = async (path: string) => (await scene.client.getACL(path)).value.acl;

test('a sync preselects the ACL of the parent, and otherwise names who cannot read the new znode', async () => {
  const aclOf = (user: string) => [
    { scheme: 'digest', id: `${user}:${'a'.repeat(27)}=`, perms: 31 },
    operators,
  ];
  await scene.client.create('/staging', null, aclOf('shop-test'), 'persistent');
  await scene.client.create('/staging/db', null, aclOf('shop-test'), 'persistent');
  await scene.client.create('/prod', null, aclOf('shop-live'), 'persistent');
  const sides = { left: tree('job-reviews', '/staging'), right: tree('job-reviews', '/prod') };
  const { id: comparison } = await compare(sides, {}, 'job-reviews');
  const { user, dialog } = await review({
    kind: 'bringOver',
    path: '/prod',
    comparison,
    lists: ['left'],
    paths: [],
  });
  await within(dialog).findByRole('radio', { name: 'Use the ACLs of the target', checked: true });
  await within(dialog).findByText('User shop-live has all permissions');
  expect(dialog.textContent).not.toContain('shop-test');
  await user.click(within(dialog).getByRole('radio', { name: 'Use the ACLs of the source' }));
  const list = await within(dialog).findByRole('list', { name: 'Access compared with the parent' });
  expect(list.textContent).toMatch(
    /shop-test has all permissions only on the new.*shop-live can read the parent, but not the new/,
  );
  await user.click(within(dialog).getByRole('radio', { name: 'Use the ACLs of the target' }));
  await user.click(await within(dialog).findByRole('button', { name: 'Sync' }));
  await screen.findByText('Synced 1 change');
  expect(await aclAt('/prod/db')).toEqual(aclOf('shop-live'));
});

test('a copy keeps the counter of an empty queue', longTest, async () => {
  await plant(scene.client, { '/drained/item': '' });
  await scene.client.delete('/drained/item', -1);
  const from = { cluster: 'job-reviews', paths: ['/drained'] };
  const { user } = await review({ kind: 'copyTree', from, to: '/kept', into: false });
  await user.click(await enabledButton('Copy 1 znode'));
  await waitFor(async () => expect((await scene.client.exists('/kept')).value?.cversion).toBe(2));
  await screen.findByText(/^Copied/);
});

test('a copy names a registry in its details, and keeps its counter on request', longTest, async () => {
  await plant(scene.client, { '/registry/gone': '' });
  await scene.client.delete('/registry/gone', -1);
  await scene.client.create('/registry/dubbo%3A%2F%2Fprovider', null, openAcl, 'ephemeral');
  const from = { cluster: 'job-reviews', paths: ['/registry'] };
  const { user, dialog } = await review({ kind: 'copyTree', from, to: '/counted', into: false });
  await user.click(await within(dialog).findByRole('button', { name: 'Details' }));
  await within(dialog).findByText(/^1 znode has no numbered children/);
  await user.click(within(dialog).getByRole('switch', { name: 'Keep all sequence counters' }));
  await waitFor(() => expect(dialog.textContent).not.toContain('no numbered children'));
  // Later reviews would open with their details.
  await user.click(await within(dialog).findByRole('button', { name: 'Details' }));
  await user.click(await enabledButton('Copy 1 znode'));
  await waitFor(async () => expect((await scene.client.exists('/counted')).value?.cversion).toBe(4));
});

test(
  'a copy below a protected parent says who loses access, and keeps the entry of its application',
  longTest,
  async () => {
    const billing = { scheme: 'digest', id: `billing:${'a'.repeat(27)}=`, perms: 31 };
    await scene.client.create(
      '/orders',
      null,
      [{ ...openAcl[0]!, perms: 1 }, billing, operators],
      'persistent',
    );
    await scene.client.create('/safe', null, [operators], 'persistent');
    const from = { cluster: 'job-reviews', paths: ['/orders'] };
    const { user, dialog } = await review({ kind: 'copyTree', from, to: '/safe/orders', into: false });
    expect((await within(dialog).findByRole('list', { name: 'Access changes' })).textContent).toMatch(
      /^Everyone loses ReadUser billing keeps all permissions/,
    );
    await user.click(await enabledButton('Copy 1 znode'));
    // The toast of an earlier copy may still be shown.
    await waitFor(async () => expect(await aclAt('/safe/orders')).toEqual([operators, billing]));
    await screen.findAllByText(/^Copied/);
  },
);

async function openProposal(parent: string, acl: AclEntry[] | null) {
  await scene.client.create(parent, null, [operators], 'persistent');
  const change = { op: 'create', path: `${parent}/new`, data: btoa('proposed'), acl } as const;
  const proposal = { name: null, at: Date.now(), note: 'Asked for' };
  const { id } = await followJob(
    await planJob(findCluster('job-reviews'), { kind: 'change', change }, proposal),
  );
  const [cluster] = (await api('GET clusters')).clusters;
  return open(
    '/c/job-reviews/jobs',
    <OpenedJob cluster={cluster!} id={id} valueChange={() => null} onClose={() => undefined} onUndo={null} />,
  );
}

test('the proposal of an open znode offers the ACL of its protected parent', async () => {
  const user = await openProposal('/guarded', aclView(openAcl));
  await user.click(await screen.findByRole('radio', { name: 'Use the ACL of /guarded', checked: false }));
  await screen.findByText('Everyone loses all permissions');
  screen.getByText('An assistant proposed this');
  await user.click(screen.getByRole('button', { name: /^Create/ }));
  await waitFor(async () => expect(await aclAt('/guarded/new')).toEqual([operators]));
  expect(String((await scene.client.getData('/guarded/new')).value.data)).toBe('proposed');
});

test('a proposal without an ACL gets that of its protected parent', async () => {
  const user = await openProposal('/inherited', null);
  await screen.findByRole('radio', { name: 'Use the ACL of /inherited', checked: true });
  expect(screen.getByRole('radio', { name: 'Leave open' })).toHaveProperty('disabled', true);
  await user.click(await enabledButton('Create znode'));
  await waitFor(async () => expect(await aclAt('/inherited/new')).toEqual([operators]));
});

const valueAt = async (path: string) => String((await scene.client.getData(path)).value.data);
const replacing = (path: string, replacement: string) =>
  ({ kind: 'replaceText', text: 'old', replacement, znodes: [{ path, version: 0 }] }) as JobRequest;

test('a replacement shows what the application will read, and can write its text in quotes instead', async () => {
  await plant(scene.client, { '/digits': 'user: app\npassword: old\n' });
  const { user, dialog } = await review(replacing('/digits', '123456'));
  expect((await within(dialog).findByRole('alert')).textContent).toMatch(
    /as you typed it\.Text123456Read as a number123456\/digits/,
  );
  await user.click(within(dialog).getByRole('radio', { name: 'Always add' }));
  await waitFor(() => expect(dialog.textContent).toContain('"123456"'));
  expect(within(dialog).queryByRole('alert')).toBeNull();
  await user.click(await within(dialog).findByRole('button', { name: /^Replace/ }));
  await waitFor(async () => expect(await valueAt('/digits')).toBe('user: app\npassword: "123456"\n'));
});

test('a replacement that Java and dotenv would read differently waits for the format', async () => {
  await plant(scene.client, { '/either': 'USER=old\nPORT=1\n' });
  const { user, dialog } = await review(replacing('/either', 'DOM\\svc'));
  expect((await within(dialog).findByRole('alert')).textContent).toContain(
    'Java readsDOMsvcdotenv readsDOM\\svc',
  );
  expect(
    within(dialog)
      .getByRole<HTMLButtonElement>('button', { name: /^Replace/ })
      .matches(':disabled, [aria-disabled=true]'),
  ).toBe(true);
  await user.keyboard('{Control>}{Enter}{/Control}{Enter}');
  await user.click(within(dialog).getByRole('radio', { name: 'Java properties' }));
  await waitFor(() => expect(within(dialog).queryByRole('alert')).toBeNull());
  await user.click(await within(dialog).findByRole('button', { name: /^Replace/ }));
  await waitFor(async () => expect(await valueAt('/either')).toBe('USER=DOM\\\\svc\nPORT=1\n'));
});

test('a move out of a mask runs only after its own confirmation', async () => {
  await plant(scene.client, { '/kafka/config/users/app': 'key', '/kafka/brokers': '', '/kafka/admin': '' });
  const from = { cluster: 'job-reviews', paths: ['/kafka/config'] };
  const { user, dialog } = await review({ kind: 'moveTree', from, to: '/saved' } as JobRequest);
  await within(dialog).findByText(/^1 masked value will not be masked at the new path/);
  expect(within(dialog).getByRole('button', { name: /^Move/ })).toHaveProperty('disabled', true);
  await user.click(within(dialog).getByText('Write the masked values to a path without a mask'));
  await user.click(await enabledButton(within(dialog).getByRole('button', { name: /^Move/ }).textContent));
  await waitFor(async () => expect(await valueAt('/saved/users/app')).toBe('key'));
});
