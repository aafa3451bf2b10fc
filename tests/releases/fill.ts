import type { BackupsResponse } from '@/lib/api/backups';
import type { ChangesResponse } from '@/lib/api/changes';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { RecorderView } from '@/lib/api/recorder';
import type { RestartsResponse } from '@/lib/api/restarts';
import type { SavedResponse } from '@/lib/api/saved-comparisons';
import type { SavedWatchesResponse } from '@/lib/api/saved-watches';
import type { TimelineResponse } from '@/lib/api/timeline';
import type { NewTokenResponse } from '@/lib/api/tokens';
import { base64, type ConsoleApi } from '../support/console-api';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { password, type Feature, type Fixture } from './fixture';

/** Stores one item of each kind of data that a release supports. use.ts then uses them. */

type Kept = Omit<Fixture, 'features' | 'at'>;

const readOnly = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }];
const subtrees = ['deleted', 'locked', 'source', 'moved', 'planned', 'exported', 'saved', 'left', 'right'];

async function download(api: ConsoleApi, resource: string): Promise<string> {
  return Buffer.from(await (await api.fetch('GET', resource)).arrayBuffer()).toString('base64');
}

async function changes(api: ConsoleApi): Promise<void> {
  for (const name of ['set', 'acl']) await api.create(`/single-${name}`, 'old');
  await api.create('/single-create', 'new');
  await api.send('PUT', 'data', { path: '/single-set', data: base64('new'), version: 0 });
  await api.send('PUT', 'acl', { path: '/single-acl', acl: readOnly, aversion: 0 });
}

async function jobs(api: ConsoleApi, file: string): Promise<void> {
  const from = (path: string) => ({ cluster: 'local', paths: [path] });
  const importTo = (path: string) => ({ kind: 'import', path, file, overwrite: true, prune: false });
  await api.planAndRun({ kind: 'deleteTree', paths: ['/deleted'] });
  await api.planAndRun({ kind: 'aclTree', paths: ['/locked'], acl: readOnly });
  await api.planAndRun({ kind: 'copyTree', from: from('/source'), to: '/copy' });
  await api.planAndRun({ kind: 'moveTree', from: from('/moved'), to: '/moved-away' });
  await api.planAndRun(importTo('/imported'));
  await api.plan({ kind: 'deleteTree', paths: ['/planned'] });
  await api.plan({ kind: 'copyTree', from: from('/source'), to: '/planned-copy' });
  await api.plan(importTo('/planned-import'));
}

const steps: Record<Feature, (api: ConsoleApi, serverPort: number) => Promise<Partial<Kept> | void>> = {
  async backups(api) {
    const { folders } = await api.get<BackupsResponse>('backups');
    const times = { when: 'weekly on sunday at 03:00', timeZone: 'UTC' };
    await api.send('POST', 'backups', {
      name: 'weekly',
      paths: ['/saved'],
      ...times,
      folder: folders[0],
      keep: 5,
    });
    await api.when<BackupsResponse>('backups', ({ schedules }) => schedules[0]!.last !== null);
    return { exports: { backup: await download(api, 'export?path=/exported&format=backup') } };
  },
  notes: (api) => api.send('POST', 'notes', { at: Date.now(), text: 'Deployed 1.2' }).then(() => undefined),
  async protobuf(api) {
    const data = base64('syntax = "proto3"; package shop; message Order { string id = 1; }');
    await api.send('POST', 'protobuf', { files: [{ name: 'order.proto', data }] });
    await api.send('PUT', 'protobuf', { path: '/source', message: 'shop.Order' });
  },
  async tokens(api) {
    const limits = { can: ['read'], paths: ['/source/**'] };
    const { text } = await api.send<NewTokenResponse>('POST', '/tokens', {
      name: 'reader',
      days: 90,
      ...limits,
    });
    const change = { op: 'create', path: '/guarded', data: base64('approved'), acl: null };
    const { id } = await api.plan({ kind: 'change', change });
    await api.send('POST', `jobs/${id}`, { without: 'ask' });
    return { token: text };
  },
  async 'saved-comparisons'(api) {
    const side = (path: string) => ({ kind: 'tree', cluster: 'local', path });
    const sides = { left: side('/left'), right: side('/right'), ignore: ['/child'] };
    await api.send('POST', 'saved-comparisons', {
      name: 'drift',
      ...sides,
      when: 'weekly on sunday at 03:00',
    });
    await api.when<SavedResponse>('saved-comparisons', ({ comparisons }) => comparisons[0]!.last !== null);
    const file = await download(api, 'export?path=/exported');
    const { id } = await api.plan({
      kind: 'import',
      path: '/from-plan',
      file,
      overwrite: true,
      prune: false,
    });
    return { planFile: await download(api, `jobs/${id}/plan`) };
  },
  async checks(api) {
    await api.send('POST', 'checks', { name: 'owner', path: '/source', expect: { value: { is: 'other' } } });
    await api.when<TimelineResponse>(
      'timeline',
      ({ entries }) => entries.some(({ kind }) => kind === 'problem'),
      300_000,
    );
  },
  async 'saved-watches'(api) {
    await api.create('/watched', 'old');
    await api.send('PUT', 'saved-watches', { watches: [{ path: '/watched', mode: 'node' }] });
    await api.send('PUT', 'data', { path: '/watched', data: base64('new'), version: 0 });
    await api.when<SavedWatchesResponse>('saved-watches', ({ unread }) => unread > 0);
  },
  async recorder(api, serverPort) {
    const other = new Writer(serverPort);
    const recorded = (count: number) =>
      api.when<ChangesResponse>(
        'changes?by=others&path=/recorded',
        ({ changes }) => changes.length === count,
      );
    await other.create('/recorded', 'first');
    await recorded(1);
    const beforeOtherClient = Date.now();
    await until('the clock has moved', () => Date.now() > beforeOtherClient || undefined);
    await other.set('/recorded', 'second');
    await recorded(2);
    return { beforeOtherClient };
  },
  async restarts(api) {
    await api.send('POST', 'restarts');
    await api.when<RestartsResponse>('restarts', ({ restarts }) => restarts[0]!.state === 'done', 600_000);
    await api.when<RecorderView>('recorder', ({ state }) => state === 'level');
  },
};

export async function fill(visitor: ConsoleApi, has: readonly Feature[], serverPort: number): Promise<Kept> {
  const cookie = has.includes('tokens') ? await visitor.logIn('ann', password) : undefined;
  const api = cookie === undefined ? visitor : visitor.withCookie(cookie);
  await until('the cluster answers', () => api.get('node?path=/'));
  if (has.includes('recorder')) await api.when<RecorderView>('recorder', ({ state }) => state === 'level');
  for (const name of subtrees) {
    await api.create(`/${name}`, name);
    await api.create(`/${name}/child`, `child of ${name}`);
  }
  await changes(api);
  const jsonl = await download(api, 'export?path=/exported');
  await jobs(api, jsonl);
  let kept: Kept = { cookie, exports: { jsonl } };
  for (const feature of has) {
    const more = (await steps[feature](api, serverPort)) ?? {};
    kept = { ...kept, ...more, exports: { ...kept.exports, ...more.exports } };
  }
  await api.when<MetricsResponse>('metrics', ({ members }) =>
    members.some(({ series }) => series.znodes?.some((count) => count !== null)),
  );
  return kept;
}
