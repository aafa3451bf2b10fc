import { expect, vi } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { defaultPace } from '@/lib/data/subtree/pace-control';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isWithin } from '@/lib/protocol/path';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { journal } from '@/lib/services/core/journal/journal';
import { Random } from '../sim/random';
import { plan, run } from './import-jobs';
import type { Fate, Interceptor } from './intercept';
import { plant } from './plant';
import { until } from './wait';

/** Cleanups by age while another client uses the children. The console's cluster is `c`, behind an interceptor. */

/** About 60 deletes fit into a transaction. */
export const smallLimit = { juteMaxBuffer: 3_500 };

/** Measured sizes follow the machine's load. They decide the order of a plan, and so what each transaction deletes. */
export function fixBatchSizes(): void {
  for (const load of consoleHost().settings.clusters.map((one) => loadMonitorOf(one))) {
    vi.spyOn(load, 'batchSize').mockResolvedValue(defaultPace.batchSize);
    vi.spyOn(load, 'transactionSize').mockResolvedValue(defaultPace.transactionSize);
  }
}

/** The value and the ACL of each znode, by path. */
export type Contents = Record<string, string>;

const describe = (value: string, acl: readonly Acl[]): string => `${value} ${acl.map(({ perms }) => perms)}`;

export async function contentsOf(client: ZooKeeperClient, path: string): Promise<Contents> {
  const [{ value }, acl, list] = await Promise.all([
    client.getData(path),
    client.getACL(path),
    client.getChildren(path),
  ]);
  const below = await Promise.all(list.value.children.map((name) => contentsOf(client, `${path}/${name}`)));
  return Object.assign({ [path]: describe(String(value.data ?? ''), acl.value.acl) }, ...below);
}

export const within = (contents: Contents, top: string): Contents =>
  Object.fromEntries(Object.entries(contents).filter(([path]) => isWithin(path, top)));

/** A table with `parts` parts of two znodes each. */
export function table(path: string, parts: number): Record<string, string> {
  const columns = Array.from({ length: parts }, (_, at) => [`${path}/parts/p${at}/columns`, `c${at}`]);
  return { [`${path}/state`]: 'idle', [`${path}/locks`]: '', ...Object.fromEntries(columns) };
}

/** Waits until all that exists has an age, and returns the request that deletes it. */
export async function cleanupOf(path: string) {
  const now = Date.now();
  await until('the clock has moved', () => (Date.now() > now + 3 ? true : undefined));
  return { kind: 'deleteChildren', path, olderThanDays: 1 / 86_400_000 } as const;
}

/** Returns the paths that the job has deleted and not restored, according to the journal. */
export function journaledDeletes({ id }: JobView): string[] {
  const deleted = new Set<string>();
  for (const { row } of journal().jobItems(id, Number.MAX_SAFE_INTEGER, 100_000).toReversed()) {
    expect(row.outcome).not.toBe('unknown');
    if (row.outcome === 'done') deleted[row.kind === 'delete' ? 'add' : 'delete'](row.path);
  }
  return [...deleted].sort();
}

const withoutWrite = [{ ...openAcl[0]!, perms: permissions.ALL & ~permissions.WRITE }];
const create = (client: ZooKeeperClient, path: string, mode: 'persistent' | 'ephemeral' = 'persistent') =>
  client.create(path, Buffer.from('new'), openAcl, mode);

/** Each changes a leaf or something below it, and applies the same change to the model. */
const changes: Record<string, (client: ZooKeeperClient, path: string, model: Contents) => Promise<void>> = {
  async value(client, path, model) {
    await client.setData(path, Buffer.from('new'), -1);
    model[path] = describe('new', openAcl);
  },
  async persistent(client, path, model) {
    await create(client, `${path}/new`);
    model[`${path}/new`] = describe('new', openAcl);
  },
  async ephemeral(client, path, model) {
    await create(client, `${path}/lock`, 'ephemeral');
    model[`${path}/lock`] = describe('new', openAcl);
  },
  async deleted(client, path, model) {
    await client.delete(path, -1);
    delete model[path];
  },
  async acl(client, path, model) {
    await client.setACL(path, withoutWrite, -1);
    model[path] = describe(model[path]!.split(' ')[0]!, withoutWrite);
  },
  async released(client, path) {
    await create(client, `${path}/lock`, 'ephemeral');
    await client.delete(`${path}/lock`, -1);
  },
  async recreated(client, path, model) {
    await client.delete(path, -1);
    await create(client, path);
    model[path] = describe('new', openAcl);
  },
};
/** Members check only these in a transaction. The others are noticed if they come before the console's last read. */
const checkedByMembers = ['value', 'persistent', 'ephemeral', 'deleted'];

/** Runs one cleanup with seeded interference, checks it against a model, and undoes it. Returns the cleanup. */
export async function raceCleanup(
  client: ZooKeeperClient,
  proxy: Interceptor,
  { seed, losses }: { readonly seed: number; readonly losses: number },
): Promise<JobView> {
  const source = new Random(seed);
  const random = (bound: number): number => source.int(0, bound - 1);
  const root = `/race${seed}`;
  const tops = [0, 0, 0, 1, 3, 8, 20, 70, 110].map((parts, at) => ({
    top: `${root}/t${random(99)}-${at}`,
    parts,
  }));
  await plant(
    client,
    Object.assign({}, ...tops.map(({ top, parts }) => (parts ? table(top, parts) : { [top]: 'x' }))),
  );
  const original = await contentsOf(client, root);
  const model = { ...original };
  const paths = Object.keys(original).sort();
  const leaves = paths.filter((path) => !paths.some((other) => other.startsWith(`${path}/`)));
  const changed = new Set<string>();
  const interfere = async (kinds: readonly string[]): Promise<void> => {
    const { top, parts } = tops[random(2) === 0 ? random(tops.length) : tops.length - 1 - random(2)]!;
    const own = leaves.filter((path) => isWithin(path, top));
    const kind = kinds[random(kinds.length)]!;
    const path = own[random(own.length)]!;
    if (changed.has(top) || (kind === 'deleted' && parts === 0)) return;
    try {
      await changes[kind]!(client, path, model);
      changed.add(top);
    } catch (error) {
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
  };

  const planned = await plan(await cleanupOf(root));
  expect(planned.items).toBe(paths.length - 1);
  if (random(2) === 0) await interfere(Object.keys(changes));
  let lossesLeft = losses;
  // With its own source, one more read by the console does not change all later events.
  const duringReads = new Random(-seed);
  proxy.before = async ({ isTransaction, followsTransaction }): Promise<Fate> => {
    if (isTransaction || followsTransaction ? random(4) === 0 : duringReads.chance(1 / 1_500))
      await interfere(followsTransaction ? Object.keys(changes) : checkedByMembers);
    if (!isTransaction || random(5) > 0 || (lossesLeft -= 1) < 0) return 'pass';
    return random(2) === 0 ? 'loseRequest' : 'loseReply';
  };
  const ended = await run(planned, root.slice(1));
  proxy.before = null;

  const kept = Object.assign({ [root]: original[root] }, ...[...changed].map((top) => within(model, top)));
  const gone = paths.filter((path) => path !== root && ![...changed].some((top) => isWithin(path, top)));
  expect(await contentsOf(client, root), `seed ${seed}`).toEqual(kept);
  expect(ended).toMatchObject({ state: 'done', done: gone.length, faultCount: 0, resumable: false });
  expect(ended.skipped!.listed.map(({ path }) => path).sort()).toEqual([...changed].sort());
  expect(ended.partialChild).toBeUndefined();
  expect(ended.skipped!.znodes).toBe(planned.items - gone.length);
  expect(journaledDeletes(ended)).toEqual(gone);
  const undo = await plan({ kind: 'restore', job: ended.id });
  expect(undo).toMatchObject({ ops: { create: gone.length, delete: 0 }, leftCount: 0 });
  expect((await run(undo)).state).toBe('done');
  expect(await contentsOf(client, root)).toEqual(model);
  return ended;
}
