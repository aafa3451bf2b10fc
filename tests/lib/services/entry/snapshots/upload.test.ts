import { readdirSync, readFileSync } from 'node:fs';
import net from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { GET as node } from '@/app/api/clusters/[cluster]/node/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import { GET as clusters } from '@/app/api/clusters/route';
import { DELETE, PUT } from '@/app/api/settings/snapshot/route';
import { snapshotUploadBytesMax } from '@/lib/api/limits';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { scanSnapshotsDirectly } from '@/lib/services/core/trees/snapshot-scans';
import { snapshotsFolder } from '@/lib/snapshot/opened-snapshot';
import { annAcl, MemberFolder } from '../../../../server/source/histories';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';

const roles = [
  { name: 'admin', who: ['user:ann'], can: ['settings', 'read'] },
  { name: 'shop', who: ['user:bob'], can: ['read'], on: { paths: ['/shop/**'] } },
];
let host: ServicesHost;
let file: Buffer;

beforeEach(async () => {
  const rules = rulesWith(roles, {
    masked: [
      { clusters: ['prod'], paths: ['/shop/key'] },
      { clusters: ['inner'], paths: ['/token/**'] },
    ],
  });
  host = startServices([cluster('prod', [1]), cluster('inner', [1], { chroot: '/shop' })], undefined, rules);
  const member = new MemberFolder(`${host.dataDir}/member`);
  const session = member.openSession();
  member.create('/shop', 'protected', session, false, annAcl);
  member.create('/shop/key', 'secret', session);
  member.create('/shop/token', 'secret', session);
  member.create('/hidden', '', session, true);
  member.create('/last', '', session);
  file = readFileSync(await member.snapshot());
});
afterEach(() => host.stop());

async function put(body: Buffer, query: Record<string, string | number>) {
  const headers = { host: 'console', 'content-type': 'application/octet-stream', ...asUser('ann') };
  const search = new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value)]));
  const request = new Request(`http://console/api/settings/snapshot?${search}`, {
    method: 'PUT',
    headers,
    body: new Uint8Array(body),
  });
  return (await PUT(request, { params: Promise.resolve({}) })).json();
}

const openSnapshot = () => put(file, { name: 'prod.bin' });
const read = async (path: string) =>
  (await callRoute(node, 'GET', 'snapshot', { query: { path }, headers: asUser('ann') })).body;
const viewFor = async (user: string) =>
  (await callRoute(clusters, 'GET', '', { query: { id: 'snapshot' }, headers: asUser(user) })).body
    .clusters[0];
const folders = (): string[] => readdirSync(snapshotsFolder(host.dataDir));

test('a snapshot that is uploaded in parts opens with masks but without ACLs, and accepts no write', async () => {
  const whole = { name: 'prod.bin', size: file.length };
  expect(await put(file.subarray(0, 100), whole)).toEqual({ bytes: 100, snapshot: null });
  const { snapshot } = await put(file.subarray(100), { ...whole, at: 100 });
  expect(snapshot.facts).toMatchObject({ file: 'prod.bin', zxid: '0x100000006', sessions: 1, ephemerals: 1 });
  expect((await read('/shop')).data).toBe(Buffer.from('protected').toString('base64'));
  expect((await read('/shop/key')).dataOmitted).toBe('masked');
  expect((await read('/shop/token')).dataOmitted).toBe('masked');
  const settings = consoleHost().settings.clusters.at(-1)!;
  const client = clusterSession(settings).use();
  const writes = [client.delete('/last', -1), client.create('/new', null, openAcl, 'ephemeral')];
  for (const write of await Promise.allSettled(writes))
    expect(write).toMatchObject({ reason: { code: 'NOTREADONLY' } });
  expect(client.lastZxid).toBe(0x100000006n);
  const stranger = net.connect(settings.members[0]!).end('dump'.repeat(16));
  expect(await stranger.toArray()).toEqual([]);
});

test('scans a snapshot as a copy, and shows its zxid only to a user with full access', async () => {
  await openSnapshot();
  scanSnapshotsDirectly();
  const measure = async (user: string, path: string) =>
    (await callRoute(sizes.POST, 'POST', 'snapshot', { body: { path }, headers: asUser(user) })).body;
  expect(await measure('ann', '/')).toMatchObject({ source: 'recorder', zxid: '0x100000006' });
  expect(await measure('bob', '/shop')).toMatchObject({ source: 'recorder', zxid: null });
});

test('an invalid file keeps the open snapshot, and a damaged one opens without leaking paths', async () => {
  await openSnapshot();
  expect((await put(Buffer.from(`dataDir=${host.dataDir}/member`), { name: 'zoo.cfg' })).error).toMatchObject(
    {
      code: 'BAD_SNAPSHOT',
      message: expect.stringMatching(/^zoo.cfg is not a ZooKeeper snapshot/),
    },
  );
  expect((await put(file, { size: snapshotUploadBytesMax + 1 })).error.code).toBe('TOO_LARGE');
  expect((await put(file, { size: 10 })).error.code).toBe('TOO_LARGE');
  expect([(await viewFor('ann'))!.label, folders().length]).toEqual(['prod.bin', 1]);
  await put(file.subarray(0, file.indexOf('/last')), { name: 'cut' });
  expect((await read('/last')).error!.code).toBe('NO_NODE');
  expect((await viewFor('ann'))!.snapshot!.facts!.notes[0]!.text.en).toContain('It ends at /hidden');
  const partial = await viewFor('bob');
  expect(partial!.snapshot).toMatchObject({ isDamaged: true, facts: null });
  expect([JSON.stringify(partial).includes('/hidden'), folders().length]).toEqual([false, 1]);
});

test('closing removes the cluster and its files', async () => {
  await openSnapshot();
  expect([(await viewFor('ann'))!.label, folders().length]).toEqual(['prod.bin', 1]);
  expect((await callRoute(DELETE, 'DELETE', '', { headers: asUser('ann') })).status).toBe(200);
  expect([await viewFor('ann'), folders()]).toEqual([undefined, []]);
});
