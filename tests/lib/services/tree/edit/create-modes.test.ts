import { expect, test } from 'vitest';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import type { CreateModesResponse } from '@/lib/api/znodes';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

// Counts the probes that the create form sends to a member, by the transactions that they add to its log.
const scene = serviceScene('create-modes', (port) =>
  ['unread', 'read', 'off'].map((id) => cluster(id, [port], { readOnly: id === 'off' })),
);

const zxid = async () => (await scene.client.exists('/')).zxid;
/** Counts the transactions that the request causes after the console's session is established. */
async function cost(of: string): Promise<{ transactions: bigint; supported: readonly string[] }> {
  await clusterSession(findCluster(of)).use().exists('/');
  const before = await zxid();
  const { status, body } = await callRoute(createModes.GET, 'GET', of, { query: { path: '/' } });
  expect(status).toBe(200);
  const { modes } = body as CreateModesResponse;
  const supported = modes.filter((one) => one.supported).map(({ mode }) => mode);
  return { transactions: (await zxid()) - before, supported };
}

test('probes a member of unknown version with two failing creates, and caches the result', async () => {
  const first = await cost('unread');
  expect(first.transactions).toBe(2n);
  expect(first.supported).toContain('container');
  expect(first.supported).not.toContain('persistentWithTtl');
  expect(await cost('unread')).toMatchObject({ transactions: 0n, supported: first.supported });
});

test('infers container support from a known version, and probes only for TTL', async () => {
  await clusterProber(findCluster('read')).refresh(0);
  const { transactions, supported } = await cost('read');
  expect(transactions).toBe(1n);
  expect(supported).toContain('container');
});

test('sends no probe to a read-only cluster', async () => {
  expect(await cost('off')).toEqual({ transactions: 0n, supported: [] });
});
