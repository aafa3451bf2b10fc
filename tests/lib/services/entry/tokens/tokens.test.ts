import { afterEach, beforeEach, expect, test } from 'vitest';
import { GET as listClusters } from '@/app/api/clusters/route';
import { DELETE as removeToken } from '@/app/api/tokens/[id]/route';
import { GET as listTokens, POST as makeToken } from '@/app/api/tokens/route';
import type { TokensResponse } from '@/lib/api/tokens';
import { remoteAddressHeader } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
} from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';

let host: ServicesHost;
beforeEach(() => {
  host = startServices(
    [cluster('one', [1]), cluster('two', [1])],
    undefined,
    loginWith([
      { name: 'operators', who: ['group:sre'], can: ['all'] },
      { name: 'orders', who: ['group:orders'], on: { clusters: ['one'] }, can: ['read', 'edit'] },
    ]),
  );
});
afterEach(() => host.stop());

const ann = asUser('ann', 'orders');
const make = (body: BodyOf<typeof makeToken>, headers: Record<string, string>) =>
  callRoute(makeToken, 'POST', '', { body, headers });
const list = async (headers: Record<string, string>): Promise<TokensResponse> =>
  (await callRoute(listTokens, 'GET', '', { headers })).body as TokensResponse;
const withToken = (text: string) => ({ authorization: `Bearer ${text}`, [remoteAddressHeader]: '10.0.0.9' });
const clustersOf = async (text: string): Promise<string[] | number> => {
  const { status, body } = await callRoute(listClusters, 'GET', '', { headers: withToken(text) });
  return status === 200 ? (body as { clusters: { id: string }[] }).clusters.map(({ id }) => id) : status;
};

test('a token is shown once, works, and records the address that used it', async () => {
  const { status, body } = await make({ name: ' deploy ' }, ann);
  expect(status).toBe(200);
  const { text, token } = body as { text: string; token: TokensResponse['tokens'][0] };
  expect(text).toMatch(/^zdk_/);
  expect(token).toMatchObject({ name: 'deploy', owner: 'ann', isOwn: true, can: null, used: null });
  expect(Math.round((token.ends! - token.made) / 86_400_000)).toBe(90);
  expect(await clustersOf(text)).toEqual(['one']);
  const { tokens } = await list(ann);
  expect(JSON.stringify(tokens)).not.toContain(text);
  expect(tokens).toMatchObject([{ name: 'deploy', usedFrom: '10.0.0.9' }]);
  expect((await make({ name: 'deploy' }, ann)).body.error!.code).toBe('TOKEN_EXISTS');
  expect((await make({ name: 'deploy' }, asUser('bob', 'orders'))).status).toBe(200);
});

test('a token has at most its owner’s permissions, and loses those that its owner loses', async () => {
  const refused = await make({ name: 'x', can: ['read', 'members'] }, ann);
  expect(refused.body.error!.message).toContain(`You don't have the "members" permission`);
  expect((await make({ name: 'x', clusters: ['two'] }, ann)).status).toBe(400);
  expect((await make({ name: 'x', paths: ['app'] }, ann)).body.error!.code).toBe('BAD_PATH');
  const sue = await make({ name: 'all' }, asUser('sue', 'sre'));
  expect(await clustersOf(sue.body.text)).toEqual(['one', 'two']);
  // She logs in again with different groups.
  await list(asUser('sue', 'orders'));
  expect(await clustersOf(sue.body.text)).toEqual(['one']);
  await list(asUser('sue'));
  expect(await clustersOf(sue.body.text)).toEqual([]);
});

test('a token lists only the permissions that it can use now', async () => {
  const paths = ['/app/**'];
  expect((await make({ name: 'all', paths }, ann)).body.token.can).toEqual(['read', 'edit']);
  const sue = asUser('sue', 'sre');
  const can = ['edit', 'members', 'metrics', 'settings'];
  await make({ name: 'a', can }, sue);
  await make({ name: 'b', can, paths }, sue);
  await make({ name: 'c', can, clusters: ['two'] }, sue);
  await make({ name: 'd' }, sue);
  const listed = async (headers: Record<string, string>) =>
    (await list(headers)).tokens.filter(({ isOwn }) => isOwn).map(({ permissions }) => permissions.join(' '));
  expect(await listed(sue)).toEqual([
    'read edit members metrics settings',
    'read edit',
    'read edit members metrics',
    'read edit delete acl jobs members clients backups reveal approve audit settings',
  ]);
  expect(await listed(asUser('sue', 'orders'))).toEqual(['read edit metrics', 'read edit', '', 'read edit']);
  expect(await listed(asUser('sue'))).toEqual(['', '', '', '']);
});

test('an expired token and that of a disabled user list no permissions', async () => {
  const { users, tokens } = accounts();
  await users.set('tom', 'long enough', ['orders']);
  for (const [name, ends] of [
    ['new', null],
    ['old', 1],
  ] as const)
    tokens.add({ name, owner: 'tom', way: 'password', groups: ['sre'], limits: null, ends });
  const listed = async () => (await list(asUser('sue', 'sre'))).tokens;
  expect(await listed()).toMatchObject([
    { isSuspended: false, permissions: ['read', 'edit'] },
    { permissions: [] },
  ]);
  users.setDisabled('tom', true);
  expect((await listed())[0]).toMatchObject({ isSuspended: true, permissions: [] });
});

test('removing a local user revokes their token', async () => {
  await accounts().users.set('tom', 'long enough', ['sre']);
  const text = accounts().tokens.add({
    name: 'ci',
    owner: 'tom',
    way: 'password',
    groups: [],
    limits: null,
    ends: null,
  })!;
  expect(await clustersOf(text)).toEqual(['one', 'two']);
  accounts().users.remove('tom');
  expect(await clustersOf(text)).toBe(401);
});

test('a token can neither create nor revoke tokens', async () => {
  const { text, token } = (await make({ name: 'first' }, ann)).body;
  expect((await make({ name: 'second' }, withToken(text))).status).toBe(403);
  const removal = { params: { id: token.id }, headers: withToken(text) };
  expect((await callRoute(removeToken, 'DELETE', '', removal)).status).toBe(403);
  expect(await list(withToken(text))).toMatchObject({ block: 'isToken' });
});

test('only a user with all permissions can list and revoke other users’ tokens', async () => {
  const { text, token } = (await make({ name: 'leaked' }, ann)).body;
  await make({ name: 'deploy' }, asUser('bob', 'orders'));
  const remove = (headers: Record<string, string>) =>
    callRoute(removeToken, 'DELETE', '', { params: { id: token.id }, headers });
  expect((await list(asUser('bob', 'orders'))).tokens.every(({ owner }) => owner === 'bob')).toBe(true);
  expect((await remove(asUser('bob', 'orders'))).body.error!.code).toBe('UNKNOWN_TOKEN');
  const sue = asUser('sue', 'sre');
  expect((await list(sue)).tokens.map(({ owner }) => owner)).toContain('ann');
  expect((await remove(sue)).status).toBe(200);
  expect(await clustersOf(text)).toBe(401);
});
