import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { DELETE as deleteCheck } from '@/app/api/clusters/[cluster]/checks/[id]/route';
import { POST as addCheck } from '@/app/api/clusters/[cluster]/checks/route';
import { GET as list } from '@/app/api/clusters/route';
import { GET as consoleReport } from '@/app/api/console/route';
import { clustersResponse, type ClusterView } from '@/lib/api/clusters';
import { clock } from '@/lib/config/clock';
import { consoleHost, encodingHeader } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { findCluster, knownClusters } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { diagnose } from '@/lib/services/health/diagnosis/diagnose';
import { sharedFromClusters } from '@/lib/services/health/overview/shared-list';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { serviceScenePerTest } from '../../../../support/service-scene';

vi.mock('@/lib/services/health/diagnosis/diagnose', { spy: true });
vi.mock('@/lib/services/core/meter/large-fleet', { spy: true });
afterAll(() => {
  vi.doUnmock('@/lib/services/health/diagnosis/diagnose');
  vi.doUnmock('@/lib/services/core/meter/large-fleet');
});

const ids = Array.from({ length: sharedFromClusters + 1 }, (_, index) => `c${index}`);
const roles = [
  { name: 'operators', who: ['group:ops'], can: ['all'] },
  { name: 'first', who: ['user:one', 'user:both'], on: { clusters: ['c0'] }, can: ['read'] },
  { name: 'second', who: ['user:both'], on: { clusters: ['c1'] }, can: ['read'] },
  { name: 'part', who: ['user:part'], on: { clusters: ['c0'], paths: ['/other/**'] }, can: ['read'] },
];
const scene = serviceScenePerTest(
  'clusters',
  (port) => ids.map((id) => cluster(id, [port], { chroot: id === 'c1' ? '/second' : '' })),
  loginWith(roles),
);
const ops = asUser('ann', 'ops');

// The clock is frozen, so no shared entry expires: only invalidation keeps it current.
let now: number;
beforeEach(async () => {
  now = Date.now();
  vi.spyOn(clock, 'now').mockImplementation(() => now);
  await plant(scene.client, { '/app': 'one', '/second/app': 'two' });
  await Promise.all(knownClusters().map((one) => clusterProber(one).refresh(0)));
});
afterEach(() => void vi.restoreAllMocks());

const listed = async (headers: Record<string, string>, query = {}): Promise<ClusterView[]> =>
  clustersResponse.parse((await callRoute(list, 'GET', '', { headers, query })).body).clusters;
const idsOf = async (...args: Parameters<typeof listed>) => (await listed(...args)).map(({ id }) => id);

test('filters the list by id, name and limit, and never returns a hidden cluster', async () => {
  // The console's own session is the evidence for Admission.
  await clusterSession(findCluster('c3')).use().exists('/');
  const [view] = await listed(ops, { id: 'c3' });
  expect(view?.health).toMatchObject({
    serving: 1,
    isStale: false,
    leader: view?.members[0],
    versions: [expect.stringMatching(/^3\./)],
    verdict: { title: 'standaloneUp', tone: 'good', unchecked: [] },
    znodes: expect.any(Number),
    dataBytes: expect.any(Number),
    latencyMs: expect.any(Number),
  });
  expect(await idsOf(ops, { limit: 2 })).toEqual(['c0', 'c1']);
  expect(await idsOf(ops, { name: 'C2', limit: 5 })).toEqual(['c2', 'c20']);
  expect(await idsOf(asUser('one'), { name: 'c' })).toEqual(['c0']);
  expect(await idsOf(asUser('one'), { id: 'c3' })).toEqual([]);
  expect(await idsOf(ops, { id: 'missing' })).toEqual([]);
  expect((await callRoute(list, 'GET', '', { headers: ops, query: { limit: 0 } })).status).toBe(400);
});

test('a cluster is diagnosed once per reading, however many users ask', async () => {
  const prober = clusterProber(findCluster('c5'));
  const diagnoses = () => vi.mocked(diagnose).mock.calls.filter(([{ rows }]) => rows[0] === prober.list()[0]);
  for (let reading = 0; reading < 2; reading += 1) {
    await prober.refresh(0);
    expect(diagnoses()).toHaveLength(0);
    for (const name of ['ann', 'bob', 'eve']) await listed(asUser(name, 'ops'), { id: 'c5' });
    await listed(ops);
    expect(diagnoses()).toHaveLength(1);
  }
});

test('the shared list updates after an action and shows a check only to users who can read all its sources', async () => {
  const failing = async (name: string) => {
    const [first] = await listed(asUser(name, ...(name === 'ann' ? ['ops'] : [])));
    return first!.health!.problems.flatMap(({ check }) => check ?? []);
  };
  const seen = async (names: string[]) => {
    const all: Record<string, string[]> = {};
    for (const name of names) all[name] = await failing(name);
    return all;
  };
  const none = { ann: [], both: [], one: [], part: [] };
  expect(await seen(Object.keys(none))).toEqual(none);
  // Either of two users with equal permissions in this cluster may be the first to ask.
  for (const names of [Object.keys(none), Object.keys(none).reverse()]) {
    const body = { name: 'same', path: '/app', expect: { sameAs: 'c1:/app' } };
    const added = await callRoute(addCheck, 'POST', 'c0', { headers: ops, body });
    expect(added.status).toBe(200);
    expect(await seen(names)).toEqual({ ...none, ann: ['same'], both: ['same'] });
    await callRoute(deleteCheck, 'DELETE', 'c0', { headers: ops, params: { id: added.body.id } });
    expect(await seen(names)).toEqual(none);
  }
});

test('the shared list is compressed only for callers that accept gzip', async () => {
  const ask = (encoding: string) =>
    list(new Request('http://127.0.0.1/api', { headers: { ...ops, 'accept-encoding': encoding } }), {
      params: Promise.resolve({}),
    });
  const [zipped, plain] = await Promise.all([ask('br, gzip;q=0.5'), ask('gzip;q=0')]);
  expect([zipped, plain].map(({ headers }) => headers.get(encodingHeader))).toEqual(['gzip', null]);
  expect(gunzipSync(await zipped.arrayBuffer()).toString()).toBe(await plain.text());
});

test('the Console page reports its own cluster and a few others', async () => {
  const report = async (query = {}) =>
    (await callRoute(consoleReport, 'GET', '', { headers: ops, query })).body;
  const { clusters, omitsClusters } = await report({ cluster: 'c15' });
  expect([clusters[0]!.id, clusters.length, omitsClusters]).toEqual(['c15', 10, true]);
  expect((await report()).clusters).toHaveLength(ids.length);
});

test('the shared list reflects a configuration reload at once', async () => {
  const { settings } = consoleHost();
  expect(await idsOf(asUser('both'))).toEqual(['c0', 'c1']);
  expect(await idsOf(ops)).toEqual(ids);
  await setConfiguredSettings({
    ...settings,
    access: loginWith(roles.filter(({ name }) => name !== 'second')),
    clusters: settings.clusters.slice(0, -1).map((one) => ({ ...one, label: `new ${one.id}` })),
  });
  expect(await idsOf(asUser('both'))).toEqual(['c0']);
  expect((await listed(ops)).map(({ label }) => label)).toEqual(ids.slice(0, -1).map((id) => `new ${id}`));
});

test('readings that are long overdue are marked as stale', async () => {
  expect((await listed(ops))[7]?.health?.isStale).toBe(false);
  now += 4 * consoleHost().settings.sampleEveryMs;
  expect((await listed(ops))[7]?.health?.isStale).toBe(true);
});

test('a large fleet gets the cached list while the next is built, except after an action or a reload', async () => {
  const ask = async () => clustersResponse.parse((await callRoute(list, 'GET', '', { headers: ops })).body);
  const builtAt = async () => (await ask()).builtAt;
  expect(await builtAt()).toBeUndefined();
  vi.mocked(isLargeFleet).mockReturnValue(true);
  onTestFinished(() => void vi.mocked(isLargeFleet).mockReset());
  now += 15_000;
  expect(await builtAt()).toBe(now);

  now += 5_000;
  await clusterProber(findCluster('c7')).refresh(0);
  expect(await builtAt()).toBe(now - 5_000);
  await expect.poll(builtAt, { timeout: 60_000 }).toBe(now);
  expect((await ask()).clusters[7]?.health?.at).toBe(now);

  now += 5_000;
  const body = { name: 'same', path: '/app', expect: { sameAs: 'c1:/app' } };
  expect((await callRoute(addCheck, 'POST', 'c0', { headers: ops, body })).status).toBe(200);
  expect(await builtAt()).toBe(now);

  now += 5_000;
  const { settings } = consoleHost();
  await setConfiguredSettings({ ...settings, clusters: settings.clusters.slice(0, sharedFromClusters) });
  expect(await builtAt()).toBe(now);
});
