import { expect } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { findCluster } from '@/lib/services/core/clusters/find';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { PeriodStore } from '@/lib/services/health/periods/period-store';
import { trackPeriods } from '@/lib/services/health/periods/periods';
import { kafkaOf } from '../../../../../support/lens-trees/kafka';
import { asUser, rulesWith } from '../../../../../support/people';
import { plant } from '../../../../../support/plant';
import { imageWith, writeHistory } from '../../../../../support/recorded-history';
import { until } from '../../../../../support/wait';
import type { Caller } from './caller';

/** A console that uses every feature, with a unique marker word in everything that some user may not see. */

export const markers = {
  /** In names, values, ACLs, clients, jobs, backups, notes and settings outside of `own`. */
  outside: 'quincunx',
  /** In the id of the second cluster, its znodes, and the checks and comparisons that read it. */
  otherCluster: 'zeugma',
  masked: 'xmaskedvalue',
  credential: 'xkafkacredential',
  /** The credential of a Kafka cluster that exists only in the history and in a backup. */
  deletedCredential: 'xdeletedcredential',
  /** These two exist only in the recorder's history. */
  closedValue: 'xclosedvalue',
  closedDigest: 'xcloseddigest',
} as const;

const { outside, otherCluster } = markers;
export const own = '/app/orders';
export const payroll = `/app/${outside}-payroll`;
export const otherId = `${otherCluster}-cluster`;
/** Each hidden value begins with this, so that a search can find it without a marker. */
export const valueStart = 'value-';
const valueOf = (marker: string): string => `${valueStart}${marker}`;
export const base64 = (text: string): string => Buffer.from(text).toString('base64');

export const paths = {
  masked: `${own}/masked/password`,
  credential: `${own}/kafka/config/users/billing`,
  deletedCredential: `${own}/old/config/users/billing`,
  closed: `${own}/closed`,
  /** This znode had a restrictive ACL and a hidden value, and is now open. */
  opened: `${own}/opened`,
  lock: `${own}/masked/lock`,
};

const can = ['edit', 'delete', 'acl', 'jobs', 'clients', 'backups', 'approve', 'audit'];
export const access = rulesWith(
  [
    { name: 'orders', who: ['user:ann'], on: { clusters: ['main'], paths: [`${own}/**`] }, can },
    { name: 'main', who: ['user:rita'], on: { clusters: ['main'] }, can: [...can, 'members'] },
    { name: 'operators', who: ['group:sre'], can: ['all'] },
  ],
  { masked: [{ paths: [`${own}/masked/**`, `${own}/live`] }], approval: [{ paths: [`${own}/live`] }] },
);

export const times = {
  began: Date.now() - 100_000,
  before: Date.now() - 50_000,
  changed: Date.now() - 10_000,
};

export async function plantTrees(client: ZooKeeperClient, other: ZooKeeperClient): Promise<void> {
  const kafka = Object.entries(kafkaOf([1], [])).map(([path, node]) => [`${own}/kafka${path}`, node]);
  await plant(client, {
    ...Object.fromEntries(kafka),
    [paths.credential]: valueOf(markers.credential),
    [paths.masked]: valueOf(markers.masked),
    [paths.lock]: null,
    [paths.opened]: 'first',
    [`${own}/cart`]: 'visible',
    [`${own}/live`]: 'visible',
    [`${own}/empty`]: null,
    [`/${outside}-top`]: null,
  });
  await plant(other, { [`/${otherCluster}-path/limit`]: valueOf(otherCluster) });
  // Members report read metrics by the name of the top-level znode.
  await client.getData(`/${outside}-top`);
  const acl = [...openAcl, { perms: 1, scheme: 'digest', id: `${outside}-user:x` }];
  await client.create(payroll, Buffer.from(valueOf(outside)), acl, 'persistent');
  await client.create(`${payroll}/locks`, null, openAcl, 'persistent');
  for (const [lock, marker] of [
    [`${payroll}/locks`, outside],
    [paths.lock, markers.masked],
  ] as const)
    for (const name of ['lock-', 'lock-'])
      await client.create(`${lock}/${name}`, Buffer.from(valueOf(marker)), openAcl, 'ephemeralSequential');
  await client.getData(payroll, true);
  await recordHistory(client);
}

async function recordHistory(client: ZooKeeperClient): Promise<void> {
  const closedAcl: Acl[] = [{ perms: 31, scheme: 'digest', id: `owner:${markers.closedDigest}` }];
  const closed = valueOf(markers.closedValue);
  const first = (await client.exists(paths.opened)).value!;
  const second = (await client.setData(paths.opened, Buffer.from('second'), 0)).value;
  const third = (await client.setACL(paths.opened, openAcl, 0)).value;
  const atMs = times.changed;
  const gone = (path: string, before = imageWith(null)) => ({ kind: 'delete', atMs, path, before }) as const;
  const opened = { path: paths.opened, atMs };
  const whileClosed = imageWith('second', second, closedAcl);
  writeHistory('main', times.began, [
    gone(paths.closed, imageWith(closed, {}, closedAcl)),
    { ...opened, kind: 'set', before: imageWith(closed, first, closedAcl), after: whileClosed },
    { ...opened, kind: 'acl', before: whileClosed, after: imageWith('second', third) },
    gone(`${payroll}/old`, imageWith(valueOf(outside))),
    gone(`${own}/masked/old`, imageWith(valueOf(markers.masked))),
    gone(paths.deletedCredential, imageWith(valueOf(markers.deletedCredential))),
    ...['/config/users', '/config', '/brokers', '/admin', ''].map((path) => gone(`${own}/old${path}`)),
  ]);
}

export const tree = (path: string, cluster = 'main') => ({ kind: 'tree', cluster, path });

async function changeZnodes(operator: Caller): Promise<void> {
  for (const name of ['child', 'gone']) {
    const data = base64(valueOf(outside));
    const headers = { ...asUser(`${outside}-operator`, 'sre'), 'x-zoodeck-reason': `${outside}%20reason` };
    const body = { path: `${payroll}/${name}`, data, mode: 'persistent', acl: null };
    expect((await operator.ask('POST ./node', { headers, body })).status).toBe(200);
  }
  for (const [path, marker] of [
    [`${payroll}/child`, outside],
    [paths.masked, markers.masked],
    [paths.credential, markers.credential],
  ] as const)
    await operator.json('PUT ./data', { path, data: base64(`${valueOf(marker)}-2`), version: 0 });
  const limits = { count: 5, bytes: null, countHard: null, bytesHard: null };
  await operator.json('PUT ./quota', { path: payroll, limits, version: null });
  const emptyCopy = { cluster: 'main', paths: [`/${outside}-top`] };
  for (const body of [
    { kind: 'deleteTree', paths: [`${payroll}/gone`] },
    { kind: 'copyTree', from: emptyCopy, to: `${own}/copied` },
  ]) {
    const { id } = await operator.start('jobs', body);
    await operator.json('POST ./jobs/[id]', { confirm: 'gone' }, { id });
    expect((await operator.ended('jobs', id)).state).toBe('done');
  }
}

async function addSettings(operator: Caller): Promise<void> {
  await operator.json('POST ./notes', { at: Date.now(), text: `${outside} note` });
  const proto = `syntax = "proto3"; package ${outside}; message Salary { string name = 1; }`;
  await operator.json('POST ./protobuf', { files: [{ name: `${outside}.proto`, data: base64(proto) }] });
  await operator.json('PUT ./protobuf', { path: payroll, message: `${outside}.Salary` });
  const otherPath = `/${otherCluster}-path/limit`;
  const quoting = [paths.masked, paths.credential].map((path) => ({
    name: path,
    path,
    expect: { value: 'x' },
  }));
  for (const check of [
    { name: `${outside} check`, path: payroll, expect: { value: 'x' } },
    { name: `${outside} twin`, path: `${own}/cart`, expect: { sameAs: `main:${payroll}` } },
    { name: `${otherCluster} check`, path: `${own}/cart`, expect: { sameAs: `${otherId}:${otherPath}` } },
    ...quoting,
  ])
    (operator.ids['checks'] ??= []).push((await operator.json('POST ./checks', check)).id);
  await operator.json('POST ./silences', {
    kind: 'check',
    member: `${otherCluster} check`,
    until: Date.now() + 1e7,
  });
  for (const [name, right] of [
    [outside, tree(payroll)],
    [otherCluster, tree(otherPath, otherId)],
  ] as const)
    await operator.json('POST ./saved-comparisons', {
      name,
      left: tree(`${own}/cart`),
      right,
      when: 'daily at 02:30',
    });
  const { comparisons } = await operator.json('GET ./saved-comparisons');
  operator.ids['saved-comparisons'] = comparisons.map(({ id }: { id: string }) => id);
  for (const { id } of comparisons) await operator.json('POST ./saved-comparisons/[id]', {}, { id });
  await until('the saved comparisons have run', async () => {
    const now: { last: unknown }[] = (await operator.json('GET ./saved-comparisons')).comparisons;
    return now.every(({ last }) => last !== null) || undefined;
  });
}

export interface BackupFile {
  readonly id: string;
  readonly name: string;
  readonly root: string;
}

async function makeBackups(operator: Caller, client: ZooKeeperClient): Promise<BackupFile[]> {
  // This Kafka tree will exist only in the backup.
  const brief = ['/config/users/billing', '/config/users', '/config', '/brokers', '/admin'].map(
    (path) => `${own}/empty${path}`,
  );
  await plant(
    client,
    Object.fromEntries(brief.map((path, at) => [path, at === 0 ? valueOf(markers.deletedCredential) : null])),
  );
  const { folders } = await operator.json('GET ./backups');
  const settings = { when: 'daily at 02:30', timeZone: 'UTC', keep: 3, folder: folders[0] };
  for (const path of [payroll, own, `${own}/kafka`, `${own}/empty`, `${own}/cart`])
    await operator.json('POST ./backups', {
      ...settings,
      name: path.replaceAll('/', ' ').trim(),
      paths: [path],
    });
  const files = await until('each schedule has a backup', async () => {
    const schedules: { id: string; files: BackupFile[] }[] = (await operator.json('GET ./backups')).schedules;
    const made = schedules.flatMap(({ id, files: [file] }) => (file === undefined ? [] : [{ ...file, id }]));
    return made.length === schedules.length ? made : undefined;
  });
  for (const path of brief) await client.delete(path, -1);
  return files;
}

/** Uses the console's features as the operator, so that each one has stored data. */
export async function useFeatures(operator: Caller, client: ZooKeeperClient): Promise<BackupFile[]> {
  const files = await makeBackups(operator, client);
  await changeZnodes(operator);
  await addSettings(operator);
  const { id, name } = files.find(({ root }) => root === `${own}/empty`)!;
  const upload = await operator.json('POST ./backups/[id]/files/[name]', {}, { id, name });
  operator.ids['uploads'] = [upload.id];
  const { tokens } = await operator
    .json('POST tokens', { name: outside })
    .then(() => operator.json('GET tokens'));
  operator.ids['tokens'] = tokens.map((token: { id: string }) => token.id);
  const problems = problemsOf(findCluster('main'));
  expect(problems.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['check', 'drift']));
  new PeriodStore(metricsDatabase()).put('main', trackPeriods([], problems, Date.now()));
  return files;
}

/** Starts work that belongs to the user who starts it, such as searches and comparisons. */
export async function startOwnWork(user: Caller, files: readonly BackupFile[]): Promise<void> {
  await user.start('searches', { path: '/', text: valueStart, places: ['name', 'value'] });
  await user.start('sizes', { path: '/' });
  await user.start('acl-scans', { path: '/' });
  await user.start('lock-scans', { path: own });
  await user.start('exports', { paths: [own] });
  const backups = files
    .filter(({ root }) => root === own || root === `${own}/empty`)
    .map(({ id }) => ({ kind: 'backup', cluster: 'main', schedule: id }));
  for (const left of [tree(own), { ...tree(own), at: times.before }, ...backups]) {
    const { id, state } = await user.start('comparisons', { left, right: tree(`${own}/cart`), all: true });
    expect(state).toBe('done');
    const { differences } = await user.json('GET ./comparisons/[id]/differences', null, { id });
    for (const { path } of differences)
      await user.json('GET ./comparisons/[id]/difference', null, { id }, `node=${path}`);
  }
  const acl = [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }];
  await user.ask('PUT ./acl', { body: { path: paths.masked, acl, aversion: 99 } });
  for (const path of [paths.masked, paths.credential]) {
    await user.ask('PUT ./data', { body: { path, data: null, version: 99 } });
    await user.ask('POST ./checks/preview', { body: { name: 'a', path, expect: { value: 'x' } } });
  }
}

/** Returns plan requests that involve hidden values or names, each with the user who may send it. */
export async function plansOf(user: Caller, operator: Caller): Promise<[Caller, object][]> {
  const { changes } = await user.json('GET ./changes', null, {}, `by=others&path=${own}&below=1`);
  const undos = (changes as { id: number; path: string }[]).filter(({ path }) =>
    Object.values(paths).includes(path),
  );
  const sides = { left: { ...tree(own), at: times.before }, right: tree(`${own}/cart`) };
  const { id: comparison } = await user.start('comparisons', sides);
  const byUser = [
    ...undos.map(({ id, path }) => ({ kind: 'change', change: { op: 'undo', path, id } })),
    ...[paths.closed, paths.opened, `${own}/old`, `${own}/masked`].map((path) => ({
      kind: 'undoChanges',
      path,
      from: times.before,
    })),
    { kind: 'bringOver', comparison, path: `${own}/cart`, lists: ['left'] },
    { kind: 'deleteTree', paths: [`${own}/masked`, `${own}/kafka/config`] },
  ];
  const copy = (cluster: string, path: string) => ({
    kind: 'copyTree',
    from: { cluster, paths: [path] },
    to: `${own}/planned`,
  });
  const byOperator = [
    {
      kind: 'import',
      path: `${own}/restored`,
      upload: operator.ids['uploads']![0],
      overwrite: true,
      prune: false,
    },
    copy(otherId, `/${otherCluster}-path`),
    copy('main', `${own}/kafka/config`),
  ];
  return [
    ...byUser.map((body): [Caller, object] => [user, body]),
    ...byOperator.map((body): [Caller, object] => [operator, body]),
  ];
}
