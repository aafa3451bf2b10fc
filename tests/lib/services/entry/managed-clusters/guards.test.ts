import type { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { POST as runCommand } from '@/app/api/clusters/[cluster]/commands/route';
import { GET as getEnsemble } from '@/app/api/clusters/[cluster]/ensemble/route';
import { GET as getOverview } from '@/app/api/clusters/[cluster]/overview/route';
import { GET as getMe } from '@/app/api/me/route';
import type { TokenLimits } from '@/lib/access/grants';
import { offeredWords, costOf } from '@/lib/api/four-letter-words';
import { roles as rolesSchema } from '@/lib/config/access-schema';
import { manageEntry } from '@/lib/config/manage';
import type { ConsoleSettings } from '@/lib/config/settings';
import { accounts } from '@/lib/services/core/access/accounts';
import { HostRules } from '@/lib/services/core/clusters/allowed-hosts';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { adminReply, adminTarget } from '@/lib/services/core/probes/sources/admin-server';
import { callRoute, cluster, type RouteReply } from '../../../../support/console-host';
import { asUser, loginWith, rulesWith } from '../../../../support/people';
import {
  auditLines,
  codeOf,
  form,
  formAs,
  inUse,
  listed,
  listen,
  reload,
  resolveNames,
  startConsole,
} from './scene';

const admins = { name: 'admins', who: ['user:admin'], can: ['all'] };
const admin = formAs(asUser('admin'));
const timeout = 60_000;
const noHttp = { adminServer: false, metricsProvider: false } as const;

test.each<[string, Partial<ConsoleSettings>, string | null]>([
  ['a personal console', {}, null],
  ['manage: false', { manage: false }, 'turnedOff'],
  ['a public address', { host: '0.0.0.0' }, 'notPersonal'],
  ['a trusted proxy', { trustedProxies: ['127.0.0.1'] }, 'notPersonal'],
  ['a login', { access: loginWith([admins]) }, 'notPersonal'],
  ['a login and manage: true', { access: loginWith([admins]), manage: true }, null],
])('enables or blocks the cluster form with %s', async (_, settings, block) => {
  await startConsole(settings);
  const target = await listen((socket) => socket.destroy());
  const body = { id: 'a', connect: target.address };
  expect((await admin.list()).body.block).toBe(block);
  const me = await callRoute(getMe, 'GET', '', { headers: asUser('admin') });
  expect(me.body).toMatchObject({ mayChangeSettings: true, mayAddClusters: block === null });
  const replies = [
    await admin.test(body),
    await admin.add(body),
    await admin.edit('a', body),
    await admin.remove('a'),
  ];
  expect(replies.map(codeOf)).toEqual(Array(4).fill(block === null ? 'OK' : 'MANAGE_OFF'));
  expect(target.sockets.length > 0).toBe(block === null);
  expect(auditLines().map(({ result }) => result)).toEqual(
    Array(4).fill(block === null ? 'done' : 'refused'),
  );
});

test('the settings permission requires a role without "on", and a token without narrower limits', async () => {
  const target = await listen();
  const roles = [
    admins,
    { name: 'a', who: ['user:cluster'], on: { clusters: ['main'] }, can: ['all'] },
    { name: 'b', who: ['user:paths'], on: { paths: ['/**'] }, can: ['all'] },
    { name: 'c', who: ['user:rest'], can: ['edit', 'members', 'audit', 'approve'] },
    { name: 'd', who: ['user:only'], can: ['settings'] },
  ];
  await startConsole({ access: loginWith(roles), manage: true });
  const token = (owner: string, limits: TokenLimits | null) => {
    const text = accounts().tokens.add({
      name: JSON.stringify(limits),
      owner,
      groups: [],
      limits,
      ends: null,
    });
    return { authorization: `Bearer ${text}` };
  };
  const limits: TokenLimits = { can: ['settings'], clusters: null, paths: null };
  for (const headers of [
    ...['cluster', 'paths', 'rest', 'stranger'].map((name) => asUser(name)),
    token('rest', limits),
    token('admin', { ...limits, can: ['edit'] }),
    token('admin', { ...limits, clusters: ['main'] }),
    token('admin', { ...limits, paths: ['/**'] }),
  ]) {
    const caller = formAs(headers);
    const body = { connect: target.address };
    const replies = [
      caller.list(),
      caller.add(body),
      caller.test(body),
      caller.edit('a', body),
      caller.remove('a'),
    ];
    expect((await Promise.all(replies)).map(codeOf)).toEqual(Array(5).fill('FORBIDDEN'));
    expect((await callRoute(getMe, 'GET', '', { headers })).body.mayChangeSettings).toBe(false);
  }
  expect(target.sockets).toEqual([]);
  for (const headers of [asUser('admin'), asUser('only'), token('admin', null), token('admin', limits)])
    expect(codeOf(await formAs(headers).list())).toBe('OK');
  const scoped = rolesSchema.safeParse([{ ...roles[1], can: ['settings'] }]);
  expect(scoped.error?.message).toContain('applies to the whole console');
});

test.each([
  ['*.zk.test', ['a.zk.test', 'A.b.ZK.test.'], ['zk.test', 'azk.test', 'a.zk.test.evil.test', '127.0.0.1']],
  [
    '127.0.1.0/24',
    ['127.0.1.9', '::ffff:127.0.1.9'],
    ['127.0.2.1', '::ffff:127.0.2.1', '127.0.1.9.test', '::1'],
  ],
  ['127.0.1.*', ['127.0.1.9'], ['127.0.1.evil.test', '127.0.10.1']],
  ['::1', ['::1', '0:0:0:0:0:0:0:1'], ['::2', '127.0.0.1']],
  ['*', ['a.test', '127.0.0.1', '::1'], []],
])('the host pattern %s allows only matching hosts', (pattern, allowed, refused) => {
  expect(manageEntry.safeParse({ hosts: [pattern] }).success).toBe(true);
  const rules = new HostRules([pattern]);
  expect([...allowed, ...refused].filter((host) => rules.allows(host))).toEqual(allowed);
});

test('manage.hosts rejects other hosts in any notation before connecting', async () => {
  const inside = await listen(undefined, '127.0.0.2');
  const outside = await listen();
  resolveNames({ 'in.test': '127.0.0.2', 'out.test': '127.0.0.1', '2130706433': '127.0.0.1' });
  await startConsole({ manage: { hosts: ['127.0.0.2/32', '*.zk.test'] } });
  const ssh = { jump: `ops@${inside.address}`, secret: 'p', hostKey: 'ssh-ed25519 AAAAC3Nz' };
  expect(codeOf(await form.add({ id: 'a', connect: `in.test:${inside.port},b.zk.test` }))).toBe('OK');
  for (const body of [
    ...['127.0.0.1', 'out.test', '2130706433', '[::ffff:127.0.0.1]', 'unknown.test'].map((host) => ({
      connect: `${host}:${outside.port}`,
    })),
    { connect: `${inside.address},${outside.address}` },
    { connect: `zookeeper://${inside.address}?backup=${outside.address}` },
    { connect: inside.address, ssh: { ...ssh, jump: `ops@${outside.address}` } },
    { connect: outside.address, ssh },
    // The jump host may resolve this name differently.
    { connect: `in.test:${inside.port}`, ssh },
  ])
    for (const reply of [await form.add(body), await form.edit('a', body), await form.test(body)])
      expect(codeOf(reply), JSON.stringify(body)).toBe('HOST_NOT_ALLOWED');
  expect([inside.sockets, outside.sockets]).toEqual([[], []]);
});

test('manage.hosts is enforced on each connection, even if a name resolves differently later', async () => {
  const outside = await listen();
  const names = { 'moving.test': '127.0.0.2' };
  resolveNames(names);
  await startConsole({ manage: { hosts: ['127.0.0.2'] } }, [cluster('file', [outside.port])]);
  const { port } = outside;
  await form.add({ id: 'a', connect: `moving.test:${port}`, adminServer: `http://{host}:${port}/commands` });
  names['moving.test'] = '127.0.0.1';
  const added = inUse('a')!;
  for (const host of ['moving.test', '127.0.0.1'])
    await expect(clusterDialer(added).connect({ host, port }, { withinMs: timeout })).rejects.toThrow(
      'manage.hosts',
    );
  expect(
    await adminReply(adminTarget(added, added.members[0]!), 'monitor', { timeoutMs: timeout, bytesMax: 99 }),
  ).toBeNull();
  await expect.poll(() => clusterSession(added).use().status.fault, { timeout }).toContain('manage.hosts');
  expect(outside.sockets).toEqual([]);
  (await clusterDialer(inUse('file')!).connect({ host: '127.0.0.1', port }, { withinMs: timeout })).destroy();
});

test('narrowing manage.hosts closes the connections of stored clusters', async () => {
  const target = await listen();
  resolveNames({ 'named.test': '127.0.0.1' });
  await startConsole();
  await form.add({ id: 'literal', connect: target.address });
  await form.add({ id: 'named', connect: `named.test:${target.port}` });
  const named = inUse('named')!;
  const stream = await clusterDialer(named).connect(named.members[0]!, { withinMs: timeout });
  await reload({ manage: { hosts: ['127.0.0.2'] } });
  expect(stream.destroyed).toBe(true);
  await expect.poll(() => inUse('literal'), { timeout }).toBeUndefined();
  expect((await listed())[0]!.inactive).toBe('hostNotAllowed');
  await reload({ manage: true });
  await expect.poll(() => inUse('literal'), { timeout }).toBeDefined();
});

test('a second entry for the same members cannot bypass the rules of a configured cluster', async () => {
  const { port, address } = await listen();
  resolveNames({ 'alias.test': '127.0.0.1', localhost: '127.0.0.1' });
  const prod = cluster('prod', [port], { chroot: '/app' });
  await startConsole({ access: loginWith([admins]), manage: true }, [prod]);
  const secrets = { paths: ['/secrets/**'] };
  const team = { name: 'team', who: ['*'], can: ['edit'] };
  for (const [access, chroot, expected] of [
    [loginWith([admins]), '/app', 'OK'],
    [rulesWith([admins], { masked: [secrets] }), '/app', 'OK'],
    [rulesWith([admins], { masked: [{ clusters: ['prod'] }] }), '/apple', 'OK'],
    [rulesWith([admins], { masked: [secrets] }), '/app/secrets', 'CLUSTER_EXISTS'],
    [rulesWith([admins], { masked: [{ clusters: ['prod'] }] }), '/app', 'CLUSTER_EXISTS'],
    [rulesWith([admins], { approval: [{ clusters: ['prod'] }] }), '', 'CLUSTER_EXISTS'],
    [loginWith([admins, { ...team, on: { clusters: ['copy'] } }]), '/app', 'CLUSTER_EXISTS'],
    [loginWith([admins, { ...team, on: { paths: ['/app/**'] } }]), '', 'CLUSTER_EXISTS'],
  ] as const) {
    await reload({ access });
    for (const host of ['127.0.0.1', 'localhost', 'alias.test']) {
      expect(
        codeOf(await admin.add({ id: 'copy', connect: `${host}:${port}${chroot}` })),
        host + chroot,
      ).toBe(expected);
      await admin.remove('copy');
    }
  }
  await reload({ access: loginWith([admins]) });
  await admin.add({ id: 'copy', connect: address });
  await reload({ clusters: [{ ...prod, readOnly: true }] });
  await expect.poll(() => inUse('copy'), { timeout }).toBeUndefined();
  expect((await admin.list()).body.clusters[1]!.inactive).toBe('duplicate');
  expect((await admin.edit('copy', { connect: address, readOnly: true })).body.inactive).toBeNull();
});

const marker = 'internal-marker';
test.each([
  ['a banner', `220 ${marker} ESMTP ready for you\r\n`],
  ['settings', `password=${marker}\nuser.name=${marker}\n`],
  ['an HTTP error', `HTTP/1.1 500 ${marker}\r\n\r\n${marker}`],
  ['JSON', `HTTP/1.1 200 OK\r\n\r\n{"command":"other","version":"${marker}"}`],
  ['an SSH banner', `SSH-2.0-${marker}\r\n`],
])('no route exposes %s from another service’s response', async (_, answer) => {
  const { port, address } = await listen((socket: Socket) => socket.resume().end(answer));
  await startConsole();
  const body = { id: 'a', connect: address, ...noHttp, adminServer: `http://{host}:${port}/commands` };
  await form.add(body);
  const ssh = { jump: `ops@${address}`, secret: 'p' };
  const tests = [
    await form.test(body),
    await form.test({ ...body, tls: true }),
    await form.test({ ...body, ssh }),
  ];
  expect(tests.map((reply) => reply.body.ok)).toEqual([false, false, false]);
  const session = clusterSession(inUse('a')!);
  await expect.poll(() => session.use().status.fault, { timeout }).not.toBeNull();
  expect(session.view().fault!.replace(address, '')).not.toMatch(/\d{4}/);
  const replies: RouteReply[] = [
    ...tests,
    await callRoute(getOverview, 'GET', 'a'),
    await callRoute(getEnsemble, 'GET', 'a'),
  ];
  expect(replies.map(codeOf)).toEqual(Array(5).fill('OK'));
  for (const word of offeredWords.filter((one) => costOf(one) !== 'expensive'))
    replies.push(await callRoute(runCommand, 'POST', 'a', { body: { member: address, word } }));
  const admin = await adminReply(adminTarget(inUse('a')!, { host: '127.0.0.1', port }), 'monitor', {
    timeoutMs: timeout,
    bytesMax: 999,
  });
  expect(JSON.stringify([replies, admin, session.view(), auditLines()])).not.toContain(marker.slice(0, 10));
});
