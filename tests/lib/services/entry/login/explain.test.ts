import { afterAll, beforeAll, expect, test } from 'vitest';
import { GET } from '@/app/api/access/route';
import type { AccessResponse } from '@/lib/api/access';
import { accounts } from '@/lib/services/core/access/accounts';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';

const roles = [
  { name: 'readers', who: ['*'], on: { clusters: ['shop'] }, can: ['read'] },
  { name: 'orders', who: ['group:orders'], on: { clusters: ['shop'], paths: ['/orders/**'] }, can: ['edit'] },
  { name: 'secret', who: ['user:eve'], on: { clusters: ['vault'], paths: ['/plans'] }, can: ['read'] },
  { name: 'auditors', who: ['group:audit'], on: { clusters: ['shop'] }, can: ['audit'] },
];
let host: ServicesHost;
beforeAll(() => {
  host = startServices([cluster('shop', [1]), cluster('vault', [1])], undefined, loginWith(roles));
});
afterAll(() => host.stop());

async function ask(headers: Record<string, string>, query: Record<string, string> = {}) {
  const { status, body } = await callRoute(GET, 'GET', '', { headers, query });
  return { status, answer: body as AccessResponse, text: JSON.stringify(body) };
}
const verdicts = ({ roles: list }: AccessResponse) => list.map(({ name, verdict }) => [name, verdict]);

test('users see their login details and why each of their roles does not grant a permission', async () => {
  const question = { cluster: 'shop', right: 'edit', path: '/carts' };
  const { answer, text } = await ask(asUser('ann', 'orders', 'staff'), question);
  expect(answer).toMatchObject({
    person: { name: 'ann', way: 'proxy', groups: ['orders', 'staff'] },
    mayAskOthers: false,
    isAllowed: false,
  });
  expect(verdicts(answer)).toEqual([
    ['readers', 'right'],
    ['orders', 'path'],
  ]);
  // Other users' roles are not revealed.
  for (const mark of ['secret', 'eve', 'vault', 'plans', 'auditors']) expect(text).not.toContain(mark);
  expect((await ask(asUser('ann', 'orders'), { ...question, path: '/orders/**' })).answer.isAllowed).toBe(
    true,
  );
  expect((await ask(asUser('ann'), { ...question, cluster: 'vault' })).status).toBe(404);
});

test('checking another user requires the `audit` permission and shows only that cluster’s roles', async () => {
  const question = { user: 'ann', groups: 'orders, staff', cluster: 'shop', right: 'edit', path: '/orders' };
  expect((await ask(asUser('bob'), question)).status).toBe(403);
  const { answer, text } = await ask(asUser('carl', 'audit'), question);
  expect(answer).toMatchObject({
    isAllowed: true,
    mayAskOthers: true,
    person: { groups: ['orders', 'staff'] },
  });
  expect(verdicts(answer)).toEqual([
    ['readers', 'right'],
    ['orders', 'grants'],
    ['auditors', 'who'],
  ]);
  expect(text).not.toContain('vault');
});

test('uses the groups from the user’s last login if none are given', async () => {
  const { logins } = accounts();
  const login = { name: 'dora', way: 'oidc', address: null, facts: { groupsClaim: 'roles' } } as const;
  logins.begin({ ...login, groups: ['orders'] });
  const { answer } = await ask(asUser('carl', 'audit'), { user: 'dora' });
  expect(answer.person).toMatchObject({ way: 'oidc', groups: ['orders'], facts: { groupsClaim: 'roles' } });
});

test('reports when a token’s limits deny what its owner may do', async () => {
  const limits = { can: ['read'], clusters: null, paths: null } as const;
  const text = accounts().tokens.add({ name: 't', owner: 'ann', groups: ['orders'], limits, ends: null });
  const question = { cluster: 'shop', right: 'edit', path: '/orders' };
  const { answer } = await ask({ authorization: `Bearer ${text}` }, question);
  expect(answer).toMatchObject({ isAllowed: false, isLimited: true });
});
