import { beforeAll, expect, test } from 'vitest';
import * as oneScan from '@/app/api/clusters/[cluster]/acl-scans/[id]/route';
import * as scans from '@/app/api/clusters/[cluster]/acl-scans/route';
import { accessOf, rangeNotesOf } from '@/components/acl/acl-access';
import { aclScanCsv } from '@/components/acl/subtree/acl-csv';
import { entriesText, groupsOfIdentity, isSimplified } from '@/components/acl/subtree/group-access';
import { aclVerdictOf } from '@/components/acl/subtree/verdict';
import { csvRecords } from '@/lib/base/csv';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { AclFold } from '@/lib/services/bulk/acls/acl-fold';
import { digestOf, scanAcls } from '../../../../support/acl-world';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene(
  'acl-scans',
  (port) => [
    cluster('owner', [port], { digest: 'app:old', readOnly: true }),
    cluster('anonymous', [port]),
    cluster('mine', [port], { digest: 'app:old', chroot: '/shut/mine' }),
    cluster('inner', [port], { digest: 'app:old', chroot: '/app' }),
  ],
  loginWith([
    { name: 'ops', who: ['user:ops'], can: ['all'] },
    { name: 'leaf', who: ['user:leaf'], on: { paths: ['/app/open/leaf/**'] }, can: ['read'] },
    { name: 'team', who: ['user:team'], on: { paths: ['/app/open', '/app/open/leaf/**'] }, can: ['read'] },
  ]),
);
const ops = asUser('ops');
const team = asUser('team');
const user = (login: string): Acl => ({ scheme: 'digest', id: digestOf(login), perms: 31 });
const world = (perms: number): Acl => ({ scheme: 'world', id: 'anyone', perms });

beforeAll(async () => {
  const tree: [string, readonly Acl[]][] = [
    ['/app', [user('app:old'), world(1)]],
    ['/app/open', openAcl],
    ['/app/open/leaf', [world(1), user('app:old')]],
    ['/app/open/=other', [world(1), user('app:new'), user('app:old'), user('app2:x')]],
    ['/app/open/closed', [user('stranger:x')]],
  ];
  tree.push(
    ['/shut', [user('stranger:x')]],
    ['/shut/mine', [user('app:old')]],
    ['/net', openAcl],
    ['/net/named', [world(31), user('app:old')]],
    ['/net/range', [user('app:old'), { scheme: 'ip', id: '10.0.0.0/8', perms: 1 }]],
    ['/net/host', [user('app:old'), { scheme: 'ip', id: '10.2.3.4', perms: 1 }]],
  );
  for (const [path] of tree) await scene.client.create(path, null, openAcl, 'persistent');
  for (const [path, acl] of tree) await scene.client.setACL(path, acl, -1);
});

test('a role limits the counts, and hides the ACL of a parent and the scans of others', async () => {
  const view = await scanAcls('owner', { path: '/' }, team);
  expect(view).toMatchObject({
    znodes: 2,
    expected: null,
    findings: {
      open: { paths: ['/app/open'] },
      openBelowProtected: { znodes: 0 },
      deletable: { paths: ['/app/open/leaf'] },
      aclUnread: { znodes: 0 },
    },
  });
  expect(JSON.stringify(view)).not.toMatch(/other|closed|app2/);
  expect((await scanAcls('owner', { path: '/app/open' }, team)).findings.openBelowProtected.znodes).toBe(0);
  const whole = await scanAcls('owner', { path: '/app/open' }, ops);
  expect(whole.findings.openBelowProtected.paths).toEqual(['/app/open']);
  const read = await callRoute(oneScan.GET, 'GET', 'owner', { headers: team, params: { id: whole.id } });
  expect(read.body.error!.code).toBe('UNKNOWN_JOB');
});

test('hashes that members hide from the console stay hidden', async () => {
  const { acls, enforcement } = await scanAcls('anonymous', { path: '/app' }, ops);
  const ids = acls.flatMap(({ acl }) => acl.map(({ id }) => id));
  expect(new Set(ids)).toEqual(new Set(['anyone', 'app:x', 'app2:x']));
  expect(enforcement).toBe('enforced');
});

test('the editor, like the summary, treats a range of length 0 as everyone', () => {
  const othersWith = (id: string) => accessOf([{ scheme: 'ip', id, permissions: ['WRITE'] }], false).others;
  expect([othersWith('0.0.0.0/0'), othersWith('10.0.0.0/20')]).toEqual([['WRITE'], []]);
});

test('system znodes and the root of a chroot are not reported as deletable', async () => {
  const { findings } = await scanAcls('owner', { path: '/zookeeper' }, ops);
  expect([findings.deletable.znodes, findings.deletableOnceEmpty.znodes]).toEqual([0, 0]);
  const inner = await scanAcls('inner', { path: '/' }, ops);
  expect(inner.findings.openBelowProtected.paths).toEqual(['/open']);
  expect(inner.findings.deletableOnceEmpty.paths).not.toContain('/');
});

test('a scan that stops at its limit, or cannot read a znode, does not conclude that all is protected', async () => {
  const cut = await scanAcls('owner', { path: '/app/open', limit: 2 }, ops);
  expect(cut).toMatchObject({ state: 'stopped', isOverLimit: true, error: null });
  const view = await scanAcls('owner', { path: '/app' }, ops);
  expect(aclVerdictOf(view)).toBe('openSoFar');
  const none = { znodes: 0, starts: 0, paths: [] };
  const findings = { ...view.findings, open: none, deletable: none };
  expect(aclVerdictOf({ ...view, findings })).toBe('unread');
  const allRead = { ...findings, aclUnread: none, childrenUnread: none };
  expect(aclVerdictOf({ ...view, findings: allRead })).toBe('protected');
  const one = { znodes: 1, starts: 1, paths: ['/app/shut'] };
  for (const unread of [{ aclUnread: one }, { childrenUnread: one }])
    expect(aclVerdictOf({ ...view, findings: { ...allRead, ...unread } })).toBe('unread');
  expect(aclVerdictOf({ ...view, findings: allRead, state: 'stopped' })).toBe('unread');
  const missing = await callRoute(scans.POST, 'POST', 'owner', { headers: ops, body: { path: '/none' } });
  expect(missing.status).toBe(404);
});

test('the filter and the CSV file distinguish users and passwords, without hashes or formulas', async () => {
  const view = await scanAcls('owner', { path: '/app' }, ops);
  const counts = (text: string) => groupsOfIdentity(view.acls, text).map(({ znodes }) => znodes);
  expect([counts('digest:app'), counts('APP2'), counts(digestOf('app:new'))]).toEqual([[2, 1], [1], [1]]);
  const csv = aclScanCsv(view, 'digest:app');
  const mark = digestOf('app:old').slice(4, 7);
  const lines = [...csvRecords(csv.slice(1), ',')].map(({ cells }) => cells);
  expect(lines).toContainEqual(['acl', '/app', '2', '2', `digest:app:${mark}…:cdrwa, world:anyone:r`, 'r']);
  expect(lines).toContainEqual(['aclUnread', '/app/open/closed', '1', '1', '', '']);
  expect(csv).not.toContain(digestOf('app:old').slice(4, 12));
  expect(aclScanCsv(view, '=cmd')).toContain("'=cmd");
});

test('with an ACL per znode, the lists are bounded, the counts are exact, and open ACLs are still listed', async () => {
  const stat = (await scene.client.exists('/')).value!;
  const root = { path: '/t', parent: null };
  const znode = (path: string, acl: readonly Acl[]) => {
    const place = path === root.path ? root : { path, parent: root };
    return {
      path,
      place,
      acl,
      stat: { ...stat, numChildren: Number(place === root) },
      readable: true,
      data: null,
    };
  };
  const tenants = Array.from({ length: 5_000 }, (_, at) =>
    znode(`/t/${at}`, [{ scheme: 'sasl', id: `t${at}.`, perms: 31 }]),
  );
  const foldOf = (identity: string | null): AclFold => {
    const fold = new AclFold({ chroot: '', identity, seesBelow: () => true, above: null });
    fold.add([znode('/t', [world(8)]), ...tenants, znode('/t/last', [world(2)])]);
    return fold;
  };
  const fold = foldOf(null);
  expect(fold).toMatchObject({ znodes: 5_002, unlisted: 3_000 });
  expect(fold.groups(Infinity)).toHaveLength(2_002);
  expect(fold.groups(2).map(({ paths }) => paths)).toEqual([['/t/last'], ['/t']]);
  expect(fold.findings().deletable).toMatchObject({ znodes: 5_000, paths: { length: 1_000 } });
  const filtered = foldOf('t4999.');
  expect([filtered.unlisted, filtered.groups(Infinity).map(({ paths }) => paths)]).toEqual([
    0,
    [['/t/4999']],
  ]);
});

test.each([
  ['a role', 'owner', '/app/open/leaf', 'leaf', '/app/open/leaf'],
  ['a role, below the start of the scan,', 'owner', '/', 'leaf', '/app/open/leaf'],
  ['its ACL', 'owner', '/shut/mine', 'ops', '/shut/mine'],
  ['the chroot', 'mine', '/', 'ops', '/'],
])('if %s hides the parent, the summary does not say protected', async (_, id, path, name, root) => {
  const view = await scanAcls(id, { path }, asUser(name));
  expect([aclVerdictOf(view), view.findings.parentUnread.paths]).toEqual(['parentUnread', [root]]);
});

test('the root has no parent to check', async () => {
  expect((await scanAcls('owner', { path: '/' }, ops)).findings.parentUnread.znodes).toBe(0);
});

test('an address finds the ranges that contain it, and ACLs with the same words show their entries', async () => {
  const { acls } = await scanAcls('owner', { path: '/net' }, ops);
  const found = (text: string) =>
    groupsOfIdentity(acls, text)
      .flatMap(({ paths }) => paths)
      .sort();
  const both = ['/net/host', '/net/range'];
  expect(['10.2.3.4', 'ip:10.2.3.4', '10.9.9.9', '11.2.3.4'].map(found)).toEqual([
    both,
    both,
    ['/net/range'],
    [],
  ]);
  expect((await scanAcls('owner', { path: '/net', identity: '10.2.3.4' }, ops)).acls).toHaveLength(2);
  expect(acls.filter(isSimplified).map((group) => entriesText(group, () => null))).toEqual([
    'digest:app:cdrwa, world:anyone:cdrwa',
  ]);
});

test('a range of length 0 names the IP version that it admits', () => {
  const notes = (id: string) => rangeNotesOf([{ scheme: 'ip', id, permissions: ['READ'] }]);
  expect(['::/0', '0.0.0.0/0', '::/10'].map(notes)).toEqual([['onlyIpv6'], ['onlyIpv4'], []]);
});
