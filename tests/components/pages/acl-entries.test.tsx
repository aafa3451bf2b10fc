import { createHash } from 'node:crypto';
import { fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import { all } from '../../support/dom/read-page';
import {
  contentOf,
  contentsOf,
  dialog,
  expectExactly,
  fill,
  find,
  partsOf,
  press,
  pressInMenu,
} from '../../support/dom/screen-text';
import { expectSaved, review, toast, treeRows, treeScene, undo } from './tree-scene';

const { client, show, create, write, statOf, aclOf } = treeScene('acl-entries');

const bits = { r: 1, w: 2, c: 4, d: 8, a: 16 };
const entry = (scheme: string, id: string, letters: string) => ({
  scheme,
  id,
  perms: Object.entries(bits).reduce((sum, [letter, bit]) => sum + (letters.includes(letter) ? bit : 0), 0),
});
const everyone = (letters: string) => entry('world', 'anyone', letters);
const user = (name: string, password: string, letters: string) =>
  entry('digest', `${name}:${createHash('sha1').update(`${name}:${password}`).digest('base64')}`, letters);
/** Both the console and the test's client connect from this address. */
const local = entry('ip', '127.0.0.1', 'rwcda');

/** Each row's identity, and the headings of the columns in which it has a check mark. */
function grid(): string[] {
  const headings = contentsOf('[role=tabpanel] th').slice(1);
  return all('[role=tabpanel] tbody tr').map((row) => {
    const checked = headings.filter((_, at) => all('[type=checkbox]', row)[at]!.matches(':checked'));
    return `${contentOf(row.querySelector('[title]'))}: ${checked.join(' ')}`;
  });
}
const summary = () => contentsOf('[role=tabpanel] p')[0];
const changes = (selector = '') => contentsOf(`${selector} [aria-label=ACL] li`, dialog());

test('the tab shows each entry’s permissions, and a change from another browser arrives by itself', async () => {
  const others = [user('alice', 'a', 'wd'), entry('ip', '10.0.0.0/8', 'ca'), entry('ip', '10.1.1.1', 'cd')];
  await create({ '/shown': 'x' }, [local, ...others, everyone('r')]);
  show('/shown', 'tab=acl');
  await expectExactly(grid, [
    'Address 127.0.0.1: Read Write Create Delete Admin',
    'User alice: Write Delete',
    'Address 10.0.0.0/8: Create Admin',
    'Address 10.1.1.1: Create Delete',
    'Everyone: Read',
  ]);
  expect(summary()).toBe(
    'Address 127.0.0.1 can do everything. User alice can read, change the value and delete children. ' +
      'Address 10.0.0.0/8 can read, create children and change this ACL. ' +
      'Address 10.1.1.1 can read, create children and delete children. Everyone else can read.',
  );
  await expectExactly(() => treeRows()[1], '  shown | protected | 1 B');
  // A page reads its znode again when its watch starts. These writes show that this is over.
  for (const value of ['xx', 'xxx']) {
    await write('/shown', value);
    await expectExactly(() => treeRows()[1], `  shown | protected | ${value.length} B`);
  }

  const setAcl = async (
    aversion: number,
    scheme: string,
    id: string,
    permissions: string[],
    allowLockout = false,
  ) => {
    const { status } = await fetch('/api/clusters/acl-entries/acl', {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ path: '/shown', aversion, allowLockout, acl: [{ scheme, id, permissions }] }),
    });
    return status;
  };
  expect(await setAcl(0, 'ip', '127.0.0.0/8', ['READ', 'DELETE', 'ADMIN'])).toBe(200);
  await expectExactly(grid, ['Address 127.0.0.0/8: Read Delete Admin']);
  expect(summary()).toBe(
    'Address 127.0.0.0/8 can read, delete children and change this ACL. Everyone else is denied access.',
  );
  expect(await setAcl(0, 'world', 'anyone', ['READ', 'ADMIN'])).toBe(409);
  expect(await setAcl(1, 'world', 'anyone', ['WRITE'])).toBe(409);
  expect(await aclOf('/shown')).toEqual([entry('ip', '127.0.0.0/8', 'rda')]);
  expect(await setAcl(1, 'world', 'anyone', ['READ', 'WRITE', 'ADMIN'])).toBe(200);
  await expectExactly(() => [grid(), treeRows()[1]], [['Everyone: Read Write Admin'], '  shown | 3 B']);
  expect(await setAcl(2, 'world', 'anyone', ['READ'], true)).toBe(200);
  await find('p', 'Nobody has the Admin permission, so only a superuser can change this ACL.');
});

test('the review lists what each identity gains and loses, and a save keeps a change during the review', async () => {
  const stored = [local, user('alice', 'a', 'rwd'), everyone('r')];
  await create({ '/edited': 'x', '/edited/child': '' }, stored);
  await client().setACL('/edited', stored, 0);
  show('/edited', 'tab=acl');
  await press('User alice: Delete');
  await press('User alice: Create');
  await press('Remove Everyone');
  await pressInMenu('Add', 'User with password…');
  await fill('User', 'bob');
  fireEvent.submit((await fill('Password', 'sécret:1')).closest('form')!);
  await press('User bob: Admin');
  await pressInMenu('Add', 'IP address');
  const address = all('[aria-label=ID]').at(-1)!;
  fireEvent.change(address, { target: { value: '10.0.0.0/33' } });
  await find('td p', 'The prefix length must be 0 to 32, or up to 128 for IPv6');
  expect(contentsOf('[data-action-bar] :disabled')).toEqual(['Review and save']);
  fireEvent.change(address, { target: { value: '10.0.0.0/32' } });
  await press('Review and save');
  await expectExactly(changes, [
    'User alice loses Delete',
    'User alice gains Create',
    'Everyone loses Read',
    'User bob gains Read, Write, Create and Delete',
    'Address 10.0.0.0/32 gains Read',
  ]);
  expect(contentsOf('p', dialog())).toContain(
    'After saving: Address 127.0.0.1 can do everything. User alice can read, change the value and create children. ' +
      'User bob can read, change the value, create children and delete children. ' +
      'Address 10.0.0.0/32 can read. Everyone else is denied access.',
  );
  await press('Details', dialog);
  const digests = `digest:${user('alice', 'a', '').id}:crw,digest:${user('bob', 'sécret:1', '').id}:cdrw`;
  await find('pre, code', `setAcl -v 1 /edited ip:127.0.0.1:cdrwa,${digests},ip:10.0.0.0/32:r`);

  const carol = user('carol', 'c', 'cd');
  await client().setACL('/edited', [...stored, carol], 1);
  await press('Save', dialog);
  await expectExactly(() => changes('[aria-label="Their changes"]'), ['User carol gains Create and Delete']);
  expect(await aclOf('/edited')).toEqual([...stored, carol]);
  await press('Merge and save', dialog);
  await expectSaved();
  const added = [user('bob', 'sécret:1', 'rwcd'), entry('ip', '10.0.0.0/32', 'r')];
  expect(new Set(await aclOf('/edited'))).toEqual(
    new Set([local, user('alice', 'a', 'rwc'), carol, ...added]),
  );
  expect(await aclOf('/edited/child')).toEqual(stored);
  await undo('ACL saved');
  await toast('Change undone');
  expect(await aclOf('/edited')).toEqual([...stored, carol]);
  await expectExactly(
    () => grid().slice(1),
    ['User alice: Read Write Delete', 'Everyone: Read', 'User carol: Create Delete'],
  );
});

test('Apply to subtree plans the same change for every znode, or replaces every ACL', async () => {
  await create({ '/sub': 'x', '/subway': '' }, [local, user('alice', 'a', 'rw')]);
  await create({ '/sub/a': '', '/sub/a/b': '' }, [local, user('bob', 'b', 'c'), user('alice', 'a', 'wd')]);
  show('/sub', 'tab=acl');
  await press('User alice: Write');
  await press('User alice: Create');
  await press('Review and save');
  fireEvent.click(await find('label', 'Apply to subtree', dialog));
  await press('Review changes', dialog);
  const change = ['User alice (hash AIu…) loses Write', 'User alice (hash AIu…) gains Create'];
  await expectExactly(
    () => review().slice(0, 10),
    [
      'Change permissions in /sub?',
      '3 ACLs to set',
      ...change,
      '2 znodes',
      '/sub/a, /sub/a/b',
      ...change,
      '1 znode',
      '/sub',
    ],
  );
  await press('Cancel', dialog);

  await press('Review and save');
  fireEvent.click(await find('label', 'Apply to subtree', dialog));
  fireEvent.click(await find('label, button', 'Replace every ACL', dialog));
  await press('Review changes', dialog);
  await press('Set 3 ACLs', dialog);
  await expectSaved();
  for (const path of ['/sub', '/sub/a', '/sub/a/b'])
    expect(await aclOf(path)).toEqual([local, user('alice', 'a', 'rc')]);
  expect((await statOf('/subway')).aversion).toBe(0);
});

test('the summary of a subtree counts each ACL, and its form revokes from one identity', async () => {
  const alice = user('alice', 'a', 'rwc');
  await create({ '/all': 'x', '/all/a': '' }, [local, everyone('rd')]);
  await create({ '/all/b': '', '/all/b/1': '', '/all/b/2': '', '/all/c': '' }, [local, alice]);
  await create({ '/all/b/open': '' }, [everyone('rwcda')]);
  show('/all', 'tab=acl&acl=subtree');
  const lines = (selector: string) => all(selector).map((line) => partsOf(line).join(' | '));
  const groups = () => lines('section[aria-labelledby] li');
  await find('[role=status] p', 'Anyone can change 3 of 7 znodes.');
  await expectExactly(
    () => lines('[aria-label=Findings] li'),
    [
      '3 znodes are open to everyone. | Any client can change the value, the children or the ACL. The topmost are: | /all | /all/b/open',
      '1 open znode has a protected parent. | ACLs are not inherited. | /all/b/open',
      'Anyone can delete 1 protected znode. | The parent’s ACL decides who can delete a znode. | /all/c',
      'Anyone can delete 1 protected znode once it has no children. | The parent is open. | /all/b',
    ],
  );
  expect(groups()).toEqual([
    '2 znodes | Open | Address 127.0.0.1 | can do everything. | Everyone else | can read and delete children. | Starts at | /all',
    '1 znode | Open | Everyone | can do everything. | Starts at | /all/b/open',
    '4 znodes | User alice | can read, change the value and create children. | Address 127.0.0.1 | can do everything. | Everyone else | is denied access. | Starts at | /all/b | /all/c',
  ]);
  await fill('Filter by identity', 'digest:alice');
  await find('p', '1 of 3 ACLs, on 4 znodes');
  expect(groups()).toHaveLength(1);

  await press('Grant or revoke for User alice…');
  fireEvent.click(await find('label, button', 'Revoke', dialog));
  await press('Read', dialog);
  fireEvent.submit(all('form', dialog())[0]!);
  await expectExactly(
    () => review().slice(1, 4),
    ['4 ACLs to set · 3 znodes unchanged', 'User alice (hash AIu…) loses Write and Create', '4 znodes'],
  );
  await press('Change 4 ACLs', dialog);
  await expectExactly(dialog, null);
  for (const path of ['/all/b', '/all/b/2', '/all/c'])
    expect(await aclOf(path)).toEqual([local, user('alice', 'a', 'r')]);
  expect(await aclOf('/all')).toEqual([local, everyone('rd')]);
  await expectExactly(() => groups()[0]?.split(' | ').slice(0, 3), ['4 znodes', 'User alice', 'can read.']);
});
