import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { createGzip } from 'node:zlib';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { backupText } from '@/lib/data/backup/write';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { createdStat, openAcl } from '@/lib/protocol/data';
import type { MultiOp } from '@/lib/protocol/multi';
import { connectTo } from '../support/connect';
import type { Ask } from './console-backups';
import { post } from './tree-tasks';

/** The tree of the part `jobs`, and the console's jobs on it, through the HTTP API. Each job checks its result. */

const perParent = 1_000;
const valueBytes = 100;
const pollMs = 200;

const valueOf = (parent: number, child: number): Buffer =>
  Buffer.from(`${parent}/${child}`.padEnd(valueBytes, '.'));

const parentsOf = (nodes: number): number => Math.ceil(nodes / perParent);

/** Creates the tree as a plain client would, one transaction for the children of each parent. Returns the seconds. */
export async function createTree(port: number, root: string, nodes: number): Promise<number> {
  const client = connectTo(port);
  const create = (path: string, data: Buffer | null): MultiOp => ({
    op: 'create',
    path,
    data,
    acl: [...openAcl],
    flags: 0,
  });
  await client.sync('/');
  const began = performance.now();
  await client.multi([create(root, null)]);
  for (let parent = 0; parent < parentsOf(nodes); parent += 1) {
    const at = `${root}/p${parent}`;
    const children = Array.from({ length: perParent }, (_, n) => create(`${at}/n${n}`, valueOf(parent, n)));
    await client.multi([create(at, null), ...children]);
  }
  const seconds = (performance.now() - began) / 1_000;
  await client.close();
  return seconds;
}

/** Writes the backup of such a tree. That is much quicker than reading it from the member. */
export async function writeBackup(file: string, nodes: number): Promise<void> {
  const znode = (path: string, data: Buffer | null, children = 0): WalkedZnode => ({
    path,
    data,
    place: { path, parent: null },
    readable: true,
    acl: openAcl,
    stat: { ...createdStat(1n, data?.length ?? 0), cversion: children, numChildren: children },
  });
  async function* tree(): AsyncGenerator<WalkedZnode[]> {
    yield [znode('/m', null, parentsOf(nodes))];
    for (let parent = 0; parent < parentsOf(nodes); parent += 1) {
      const at = `/m/p${parent}`;
      const children = Array.from({ length: perParent }, (_, n) => znode(`${at}/n${n}`, valueOf(parent, n)));
      yield [znode(at, null, perParent), ...children];
    }
  }
  const source = {
    cluster: 'bench',
    root: '/m',
    paths: ['/m'],
    hasKinds: false,
    quotas: null,
    nodes: tree(),
  };
  await pipeline(
    backupText(source, { nodes: 0, unread: 0, bytes: 0 }),
    createGzip(),
    createWriteStream(file),
  );
}

/** Throws unless the tree has all its znodes and the right values in a sample, or is absent if `nodes` is 0. */
export async function checkTree(port: number, root: string, nodes: number): Promise<void> {
  const client = connectTo(port);
  try {
    const parents = parentsOf(nodes);
    const exists = (await client.exists(root)).value !== null;
    const count = exists ? 1 + (await client.getAllChildrenNumber(root)).value : 0;
    if (count !== (nodes === 0 ? 0 : 1 + parents * (perParent + 1)))
      throw new Error(`${root} has ${count} znodes`);
    for (let parent = 0; parent < parents; parent += 1) {
      const child = (parent * 37) % perParent;
      const path = `${root}/p${parent}/n${child}`;
      if (!(await client.getData(path)).value.data?.equals(valueOf(parent, child)))
        throw new Error(`${path} has a wrong value`);
    }
  } finally {
    await client.close();
  }
}

export interface TimedJob {
  readonly view: JobView;
  readonly planSeconds: number;
  readonly seconds: number;
}

/** Plans and runs a job. The time includes that of `request`, which may upload a file. */
export async function timeJob(
  ask: Ask,
  request: () => JobRequest | Promise<JobRequest>,
  confirm?: string,
): Promise<TimedJob> {
  const began = performance.now();
  const secondsSoFar = (): number => (performance.now() - began) / 1_000;
  let view = await ask<JobView>('jobs', post(await request()));
  const leave = async (state: JobView['state'], expected: JobView['state']): Promise<void> => {
    while (view.state === state) view = await sleep(pollMs).then(() => ask<JobView>(`jobs/${view.id}`));
    if (view.state !== expected) throw new Error(`not ${expected}: ${JSON.stringify(view).slice(0, 2_000)}`);
  };
  await leave('planning', 'planned');
  const planSeconds = secondsSoFar();
  view = await ask<JobView>(`jobs/${view.id}`, post({ confirm }));
  await leave('running', 'done');
  return { view, planSeconds, seconds: secondsSoFar() };
}
