import { expect, onTestFinished } from 'vitest';
import { criterionNames, type CriterionName } from '@/lib/api/health-criteria';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { ClientsHead } from '@/lib/api/reading';
import type { RecorderView } from '@/lib/api/recorder';
import { verdictOf } from '@/lib/api/verdict';
import { steadyPoints, valuesOf } from '../../support/charts/compare';
import { until } from '../../support/wait';
import type { Limit } from './installations';
import { api, plantTree, type Task } from './requests';
import { lockPath, sampleEveryMs, type Scene } from './scene';
import { watch } from './tree-tasks';

/** The tasks that depend on what the members report about themselves and their clients. */

const overview = () => api('GET clusters/[cluster]/overview');

const untilAddressIsShared = () =>
  expect
    .poll(async () => (await overview()).members[0]!.blindSpots.map(({ what }) => what))
    .toContain('sharedAddress');

/** No criterion may fail. Some need the answers of several members, or of the same member twice. */
function stateOf(scene: Scene, name: CriterionName): 'met' | 'unchecked' {
  const isPartial = scene.has('sharedAddress') || scene.has('partlyMonitored');
  return isPartial && (name === 'agreement' || name === 'tolerance') ? 'unchecked' : 'met';
}

const readVerdict: Task = async (scene) => {
  const { addresses, ensemble, version } = scene;
  const isWhole = !scene.has('partlyMonitored') && !scene.has('sharedAddress');
  if (scene.has('sharedAddress')) await untilAddressIsShared();
  const members = addresses.map(async (name, index) => ({
    name,
    version,
    up: true,
    // Each of the two clients has one connection.
    ...(!scene.has('sharedAddress') && {
      role: await ensemble.member(index + 1).role(),
      connections: index < 2 ? 1 : 0,
    }),
  }));
  const seen = async () => {
    const view = await overview();
    const { title, tone, line } = verdictOf(view);
    return { ...view, title, tone, calm: line.calm };
  };
  await expect.poll(seen).toMatchObject({
    members: await Promise.all(members),
    quorum: { mode: 'ensemble', writes: 'yes', voters: 3, canLose: scene.has('partlyMonitored') ? null : 1 },
    criteria: Object.fromEntries(criterionNames.map((name) => [name, { state: stateOf(scene, name) }])),
    title: isWhole ? 'safe' : scene.has('sharedAddress') ? 'unchecked' : 'partly',
    tone: 'good',
    calm: isWhole ? 'healthy' : 'working',
    problems: [],
  });
};

const charts = (): Promise<MetricsResponse> =>
  api('GET clusters/[cluster]/metrics', {
    query: { range: '5m', fit: 'true', series: 'receivedPerSecond,znodes,readProbeMs' },
  });

const readCharts: Task = async (scene) => {
  const { addresses, kazoo } = scene;
  if (scene.has('sharedAddress')) await untilAddressIsShared();
  await kazoo.call('setReading', true);
  onTestFinished(async () => void (await kazoo.call('setReading', false)));
  const from = Date.now();
  const pointsOf = async (member: string) => steadyPoints(await charts(), member, { from, to: Infinity });
  const [busy, ...idle] = addresses as [string, ...string[]];
  if (scene.has('sharedAddress')) {
    await expect.poll(async () => (await pointsOf(busy)).length).toBeGreaterThan(3);
    expect(valuesOf(await pointsOf(busy), 'receivedPerSecond')).toEqual([]);
    return;
  }
  // A point has the time at which its sample was due. If the member was read later, the rate is of another interval.
  const error = async (): Promise<number> => {
    const { at, receivedPerSecond } = (await pointsOf(busy)).at(-1)!;
    const sent = await kazoo.call('readsBetween', at - sampleEveryMs, at);
    return Math.abs(receivedPerSecond! / ((sent * 1_000) / sampleEveryMs) - 1);
  };
  await expect.poll(error).toBeLessThan(0.15);
  for (const member of idle)
    await expect.poll(async () => (await pointsOf(member)).at(-1)?.receivedPerSecond).toBeLessThan(2);
  const znodes = Number(/^Node count: (\d+)/m.exec(await scene.ensemble.member(1).word('srvr'))![1]);
  await expect
    .poll(async () => (await pointsOf(busy)).at(-1))
    .toMatchObject({ znodes, readProbeMs: expect.any(Number) });
};

/** Behind a balancer, one reading can reach the holder's member by chance. */
const holderStates = (scene: Scene) =>
  scene.has('sharedAddress')
    ? ['connected', 'unknown']
    : [scene.has('someSessions') ? 'unknown' : 'connected'];

/** Right after the start, the members may be unverified, and an AdminServer's first answer can come too late. */
const readVerified = <Reading extends ClientsHead>(
  scene: Scene,
  lack: Limit,
  read: () => Promise<{ reading: Reading | null }>,
) =>
  until('a reading of verified members', async () => {
    const { reading } = await read();
    return reading!.coverage === 'complete' || scene.has('someSessions') || scene.has(lack)
      ? reading!
      : undefined;
  });
const readSessions = (scene: Scene) =>
  readVerified(scene, 'noSessions', () => api('POST clusters/[cluster]/sessions'));

const listSessions: Task = async (scene) => {
  const { coverage, sessions, sources } = await readSessions(scene);
  if (scene.has('noSessions')) {
    expect([coverage, sessions]).toEqual(['none', []]);
    expect(sources[0]!.enableWith).toContain('4lw.commands.whitelist');
    return;
  }
  expect(coverage === 'complete').toBe(!scene.has('someSessions'));
  const holder = sessions.find(({ id }) => id === scene.holder.session)!;
  expect(holderStates(scene)).toContain(holder.state);
  expect(holder.ephemerals).toBe(1);
  if (scene.has('someSessions')) return;
  expect(holder).toMatchObject({ member: scene.addresses[1], timeoutMs: 40_000 });
  const first = await scene.kazoo.call('session');
  expect(sessions.find(({ id }) => id === first)).toMatchObject({
    state: 'connected',
    member: scene.addresses[0],
  });
  // 3.4.14 and later report a monotonic time, which must not pass for a date.
  for (const { expiresAt } of sessions)
    if (expiresAt !== null) expect(Math.abs(expiresAt - Date.now())).toBeLessThan(300_000);
};

const listWatches: Task = async (scene) => {
  await readVerified(scene, 'noWatchList', () => api('POST clusters/[cluster]/watches'));
  const { coverage, watchers } = await api('GET clusters/[cluster]/watchers', { query: { path: lockPath } });
  if (scene.has('noWatchList')) expect(coverage).toBe('none');
  else if (scene.has('someSessions')) expect(['unlisted', 'unverified']).toContain(coverage);
  else {
    // Before 3.6, the console watches the znodes that its search for applications has read.
    const { sessions } = await readSessions(scene);
    const own = /^3\.[45]\./.test(scene.version) ? sessions.find((one) => one.own)?.id : undefined;
    const others = watchers.map(({ id }) => id).filter((id) => id !== own);
    expect([coverage, others]).toEqual(['complete', [scene.holder.session]]);
  }
};

const findHolder: Task = async (scene) => {
  await readSessions(scene);
  const { queues } = await api('GET clusters/[cluster]/locks', { query: { path: lockPath } });
  const { session, znode } = scene.holder;
  expect(queues).toMatchObject([
    { family: 'kazoo', entries: [{ name: znode, session, holds: true, value: 'holder' }] },
  ]);
  const clients = holderStates(scene).map((state) =>
    state === 'unknown' || scene.has('noSessions') ? null : 'live',
  );
  expect(clients).toContain(queues[0]!.entries[0]!.client);
  const list = await api('GET clusters/[cluster]/lock-list');
  expect(list).toMatchObject(
    scene.has('noSessions') ? { at: null } : { locks: [{ path: lockPath, holder: { session } }] },
  );
};

const recorder = (): Promise<RecorderView> => api('GET clusters/[cluster]/recorder');

const record: Task = async (scene) => {
  const { kazoo } = scene;
  const path = '/app/recorded';
  await plantTree(scene, path);
  await api('PUT clusters/[cluster]/recorder', { body: { on: true } });
  onTestFinished(async () => {
    await api('PUT clusters/[cluster]/recorder', { body: { on: false } });
    await expect.poll(recorder).toMatchObject({ state: 'off' });
  });
  const isWatch = scene.has('recorderWatches');
  await expect.poll(recorder, { timeout: 120_000 }).toMatchObject({
    state: 'level',
    source: isWatch ? 'watch' : 'leader',
    fault: isWatch ? 'closed' : null,
  });
  const { state, reports } = await watch({ path, mode: 'subtree' });
  expect(state).toMatchObject({ active: true });
  await kazoo.call('set', `${path}/a/leaf`, 'changed');
  await reports('dataChanged', `${path}/a/leaf`);
  // An earlier task's watch has left a gap in the history.
  const query = { by: 'others', path, below: '1', kinds: 'set' } as const;
  const change = await until(
    'the change',
    async () => (await api('GET clusters/[cluster]/changes', { query })).changes[0],
  );
  expect(change).toMatchObject({ kind: 'set', path: `${path}/a/leaf` });
  // A watch does not always identify the client.
  expect([await kazoo.call('session'), ...(isWatch ? [null] : [])]).toContain(change.session);
  await scene.ensemble.settled();
  await api('POST clusters/[cluster]/changes/[id]/undo', { id: String(change.id) });
  expect(await kazoo.call('values', `${path}/a/leaf`)).toEqual({ [`${path}/a/leaf`]: 'two' });
};

export const memberTasks: Readonly<Record<string, Task>> = {
  'shows the roles and the verdict': readVerdict,
  'charts the requests of each member': readCharts,
  'lists sessions': listSessions,
  'lists who watches a znode': listWatches,
  'finds the holder of a lock': findHolder,
  'records another client’s change and undoes it': record,
};
