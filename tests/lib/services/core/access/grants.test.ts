import { afterAll, beforeAll, expect, test } from 'vitest';
import { GET } from '@/app/api/clusters/route';
import { accounts } from '@/lib/services/core/access/accounts';
import type { Grant } from '@/lib/api/clusters';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';

const roles = [
  { name: 'all', who: ['*'], can: ['read'] },
  { name: 'orders', who: ['group:orders'], on: { clusters: ['one'], paths: ['/orders/**'] }, can: ['edit'] },
];
let host: ServicesHost;
beforeAll(() => {
  host = startServices([cluster('one', [1]), cluster('two', [1])], undefined, loginWith(roles));
});
afterAll(() => host.stop());

async function clustersFor(headers: Record<string, string>) {
  const { body } = await callRoute(GET, 'GET', '', { headers });
  return (body as { clusters: { id: string; refusesChanges: string | null; grants: Grant[] | null }[] })
    .clusters;
}

test('the cluster list includes the caller’s permissions and their paths', async () => {
  const [one, two] = await clustersFor(asUser('ann', 'orders'));
  expect(one).toMatchObject({
    refusesChanges: null,
    grants: [
      { can: ['read'], paths: null },
      { can: ['edit', 'read'], paths: ['/orders/**'] },
    ],
  });
  expect(two).toMatchObject({ refusesChanges: 'noRight', grants: [{ can: ['read'], paths: null }] });
});

test('a token’s grants are limited by both its scope and its owner’s permissions', async () => {
  const limits = { can: ['edit'], clusters: ['one'], paths: ['/*/live'] } as const;
  const text = accounts().tokens.add({ name: 't', owner: 'ann', groups: ['orders'], limits, ends: null });
  const [one] = await clustersFor({ authorization: `Bearer ${text}` });
  expect(one!.grants).toEqual([
    { can: ['read'], paths: ['/*/live'] },
    { can: ['edit', 'read'], paths: ['/orders/live'] },
  ]);
});
