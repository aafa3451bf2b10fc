import 'server-only';
import { LRUCache } from 'lru-cache';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { BatchReader, unreadZnode, type ZnodeRead } from '@/lib/data/subtree/read-batch';
import { createdStat, type Stat } from '@/lib/protocol/data';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { largeReadBytes, type JobItem } from '../items/item';

/** Reads the znodes that a job is about to change or copy. Results are in the order of the paths, and null if a znode does not exist. */

const parentsMax = 10_000;

type States = (ImageParts | null)[];

/** `bytes` is the size that the plan saw, if it is large, which saves reading the Stat first. */
export interface WantedValue {
  readonly path: string;
  readonly bytes: number | undefined;
}

const stateOf = ({ isMissing, stat, data, acl }: ZnodeRead): ImageParts | null =>
  isMissing ? null : { stat, data: data === undefined ? 'noAuth' : data, acl };

const hasSeenAcl = ({ args }: JobItem, { czxid, aversion }: Stat): boolean =>
  aversion === args.aversion && formatZxid(czxid) === args.czxid;

/**
 * Trusts the plan for sizes and ACLs, because Apache's members take several times as long for a single read as for one in
 * a `multiRead`. The job still compares each Stat.
 */
export class StateReader {
  private readonly batches: BatchReader;
  /** The number of children that this run has created, by parent. */
  private readonly created = new LRUCache<string, number>({ max: parentsMax });
  /** Set once a value is larger than planned. Members do not limit the reply of a `multiRead`, so Stats come first then. */
  private hasGrown = false;

  constructor(private readonly cluster: ClusterSettings) {
    this.batches = new BatchReader(cluster.juteMaxBuffer ?? knownRequestLimit(cluster.id), (burst) =>
      loadMonitorOf(cluster).noteBurst(burst),
    );
  }

  async read(client: ZooKeeperClient, paths: readonly string[], hasValues: boolean): Promise<States> {
    const reads = paths.map(unreadZnode);
    await this.inBatches(reads, async (batch) => {
      await this.batches.readStats(client, batch, 'getACL');
      const existing = batch.filter(({ isMissing }) => !isMissing);
      if (hasValues) await this.addValues(client, existing);
    });
    return reads.map(stateOf);
  }

  /** Like `read`. A member needs a request for each ACL, but not for each value, so it uses the plan's ACL if that is current. */
  async readToDelete(
    client: ZooKeeperClient,
    items: readonly JobItem[],
    wants: 'images' | 'values' | 'stats',
  ): Promise<States> {
    const known = items.filter(({ args }) =>
      wants === 'images' ? args.seenAcl !== undefined : wants === 'values' || args.reads === undefined,
    );
    const wanted = known.map(({ path, args }) => ({ path, bytes: args.reads }));
    const found = new Map<JobItem, ImageParts | null>();
    (await this.readValues(client, wanted)).forEach((state, at) => {
      const item = known[at]!;
      if (state === null) found.set(item, null);
      else if (state.stat === null) return;
      else if (wants !== 'images') found.set(item, wants === 'values' ? state : { ...state, data: 'noAuth' });
      else if (hasSeenAcl(item, state.stat))
        found.set(item, { stat: state.stat, data: state.data, acl: item.args.seenAcl! });
    });
    const others = items.filter((item) => !found.has(item));
    const paths = others.map(({ path }) => path);
    (await this.read(client, paths, wants !== 'stats')).forEach((state, at) => found.set(others[at]!, state));
    return items.map((item) => found.get(item)!);
  }

  /** Reads no ACLs. */
  async readValues(client: ZooKeeperClient, wanted: readonly WantedValue[]): Promise<States> {
    const reads = wanted.map(({ path, bytes = largeReadBytes }) =>
      Object.assign(unreadZnode(path), { stat: createdStat(0n, bytes) }),
    );
    await this.inBatches(reads, async (batch) => {
      const expected = batch.map(({ stat }) => stat!.dataLength);
      if (this.hasGrown) await this.batches.readStats(client, batch, 'exists');
      await this.addValues(client, batch);
      this.hasGrown ||= batch.some(({ data }, at) => (data?.byteLength ?? 0) > expected[at]!);
    });
    return reads.map((read) => stateOf(read.data === undefined ? { ...read, stat: null } : read));
  }

  /**
   * Like `read`, for znodes that are to be created, parents first. It does not read those whose parent is missing, or has
   * only the children that this run has created.
   */
  async readNew(client: ZooKeeperClient, paths: readonly string[]): Promise<States> {
    const own = new Set(paths);
    const parents = paths.map(parentPath);
    const outside = [...new Set(parents)].filter((parent) => !own.has(parent));
    const parentStates = await this.read(client, outside, false);
    const clear = new Set(outside.filter((parent, at) => this.hasNoOthers(parent, parentStates[at]!)));
    const doubtful = paths.filter((path, at) => {
      if (clear.has(parents[at]!)) clear.add(path);
      return !clear.has(path);
    });
    const states = await this.read(client, doubtful, true);
    const found = new Map(doubtful.map((path, at) => [path, states[at]!]));
    return paths.map((path) => found.get(path) ?? null);
  }

  noteCreated(path: string): void {
    const parent = parentPath(path);
    this.created.set(parent, (this.created.get(parent) ?? 0) + 1);
  }

  /** The `cversion` also counts deletes, so it shows whether one of the run's children was replaced. */
  private hasNoOthers(parent: string, state: ImageParts | null): boolean {
    const isOwn = ({ numChildren, cversion }: Stat): boolean =>
      numChildren === 0 || (numChildren === cversion && numChildren === this.created.get(parent));
    return state === null || (state.stat !== null && isOwn(state.stat));
  }

  private async inBatches(
    reads: readonly ZnodeRead[],
    read: (batch: readonly ZnodeRead[]) => Promise<void>,
  ): Promise<void> {
    const load = loadMonitorOf(this.cluster);
    for (let from = 0; from < reads.length;) {
      const batch = reads.slice(from, from + (await load.batchSize(reads.length - from)));
      await read(batch);
      load.noteBatch({ count: batch.length, bytes: 0 });
      from += batch.length;
    }
  }

  private async addValues(client: ZooKeeperClient, reads: readonly ZnodeRead[]): Promise<void> {
    for (let left = reads; left.length > 0;) {
      const count = this.batches.countFitting(left, true, () => false);
      await this.batches.readValues(client, left.slice(0, count));
      left = left.slice(count);
    }
  }
}
