import { joinPath } from '@/lib/protocol/path';
import { ifRead } from '../unread';
import type { LensReader } from '../lens';
import { readListing } from '../listing';
import { changedAt, fieldsIn, fieldsOf, numberOf, numbersOf, objectIn } from '../values';

/** Topics and the state of their partitions, based on ZkData.scala (TopicZNode, TopicPartitionStateZNode). */

export interface Topic {
  readonly name: string;
  readonly path: string;
  readonly changedAt: number;
  /** Replicas by partition, the preferred leader first. */
  readonly partitions: ReadonlyMap<number, readonly number[]>;
  readonly adding: ReadonlyMap<number, readonly number[]>;
  readonly removing: ReadonlyMap<number, readonly number[]>;
  readonly isDeleted: boolean;
  /** Null if it is unread, or if no znode sets it. Each broker's configuration file then applies. */
  readonly minInSync: number | null;
}

export interface Partition {
  readonly topic: Topic;
  readonly id: number;
  readonly path: string;
  /** Excludes the replicas that a reassignment is adding. */
  readonly replicas: readonly number[];
  /** -1 if it has none. */
  readonly leader: number;
  /** The leader that its state names, who may be gone. Null if it has no state. */
  readonly namedLeader: number | null;
  /** The epoch of the controller that wrote its state. */
  readonly epoch: number | null;
  readonly inSync: readonly number[];
  readonly changedAt: number;
}

export interface Topics {
  /** The number of names that could be listed. */
  readonly listed: number;
  readonly topics: readonly Topic[];
  readonly partitions: readonly Partition[];
  /** No topic and no partition's state is unread. */
  readonly isWhole: boolean;
}

/** From this many topics or partitions on, a watch reports their changes, so they are not read in each round. */
const watchThreshold = { topics: 100, partitions: 500 };
const batchSize = 200;

function replicasIn(value: unknown): ReadonlyMap<number, readonly number[]> {
  const entries = Object.entries(fieldsOf(value) ?? {}).flatMap(
    ([key, ids]): [number, readonly number[]][] => {
      const id = numberOf(key);
      return id === null ? [] : [[id, numbersOf(ids)]];
    },
  );
  return new Map(entries);
}

/** Returns undefined for each setting that is unread. */
async function minInSyncAt(
  reader: LensReader,
  paths: readonly string[],
): Promise<(number | null | undefined)[]> {
  const settings: (number | null | undefined)[] = [];
  for (const znode of await reader.someZnodes(paths)) {
    const config = fieldsOf((await fieldsIn(reader, znode ?? null))['config']);
    settings.push(znode === undefined ? undefined : numberOf(config?.['min.insync.replicas']));
  }
  return settings;
}

/** Returns for each topic whether it is being deleted, or undefined if that is unread. */
async function deletionsOf(
  reader: LensReader,
  root: string,
  names: readonly string[],
): Promise<(boolean | undefined)[]> {
  const parent = joinPath(root, 'admin/delete_topics');
  const deleted = await ifRead(async () => new Set(await reader.children(parent)), null);
  if (deleted !== null) return names.map((name) => deleted.has(name));
  const stats = await reader.someStats(names.map((name) => joinPath(parent, name)));
  return stats.map((stat) => (stat === undefined ? undefined : stat !== null));
}

async function readBatch(reader: LensReader, root: string, names: readonly string[]): Promise<Topic[]> {
  const znodes = await reader.someZnodes(names.map((name) => joinPath(root, `brokers/topics/${name}`)));
  const deletions = await deletionsOf(reader.withoutRole(), root, names);
  const [fallback = null, ...own] = await minInSyncAt(reader, [
    joinPath(root, 'config/brokers/<default>'),
    ...names.map((name) => joinPath(root, `config/topics/${name}`)),
  ]);
  const topics: Topic[] = [];
  for (const [index, znode] of znodes.entries()) {
    const fields = await objectIn(reader, znode ?? null);
    const isDeleted = deletions[index];
    if (!znode || fields === null || isDeleted === undefined) continue;
    topics.push({
      name: names[index]!,
      path: znode.path,
      changedAt: changedAt(znode.stat),
      partitions: replicasIn(fields['partitions']),
      adding: replicasIn(fields['adding_replicas']),
      removing: replicasIn(fields['removing_replicas']),
      isDeleted,
      minInSync: own[index] === undefined ? null : (own[index] ?? fallback),
    });
  }
  return topics;
}

/** If a partition has no leader, `inSync` lists the last replicas that had all data. */
async function readPartitions(reader: LensReader, topics: readonly Topic[]): Promise<Partition[]> {
  const places = topics.flatMap((topic) => [...topic.partitions.keys()].map((id) => ({ topic, id })));
  const znodes = await reader.someZnodes(
    places.map(({ topic, id }) => joinPath(topic.path, `partitions/${id}/state`)),
  );
  const partitions: Partition[] = [];
  for (const [index, znode] of znodes.entries()) {
    if (znode === undefined) continue;
    const fields = await objectIn(reader, znode);
    const leader = numberOf(fields?.['leader']);
    if (znode !== null && leader === null) {
      reader.noteDamaged(znode.path);
      continue;
    }
    const { topic, id } = places[index]!;
    const added = topic.adding.get(id);
    const replicas = topic.partitions.get(id) ?? [];
    partitions.push({
      topic,
      id,
      path: znode?.path ?? topic.path,
      replicas: added === undefined ? replicas : replicas.filter((replica) => !added.includes(replica)),
      leader: leader ?? -1,
      namedLeader: leader,
      epoch: numberOf(fields?.['controller_epoch']),
      inSync: numbersOf(fields?.['isr']),
      changedAt: znode === null ? topic.changedAt : changedAt(znode.stat),
    });
    if (index % batchSize === 0) await reader.yieldIfDue();
  }
  return partitions;
}

export const plannedIn = (topics: readonly Topic[]): number =>
  topics.reduce((sum, { partitions }) => sum + partitions.size, 0);

export async function readTopics(reader: LensReader, root: string): Promise<Topics> {
  const parent = joinPath(root, 'brokers/topics');
  const { names, isAll } = await readListing(reader, parent);
  if (names.length >= watchThreshold.topics) {
    await reader.follow(parent);
    await reader.follow(joinPath(root, 'config/topics'));
  }
  const topics: Topic[] = [];
  const partitions: Partition[][] = [];
  for (let from = 0; from < names.length; from += batchSize) {
    const batch = await readBatch(reader, root, names.slice(from, from + batchSize));
    if (plannedIn(batch) >= watchThreshold.partitions) await reader.follow(parent);
    topics.push(...batch);
    partitions.push(await readPartitions(reader, batch));
  }
  const read = partitions.flat();
  const isWhole = isAll && topics.length === names.length && read.length === plannedIn(topics);
  return { listed: names.length, topics, partitions: read, isWhole };
}
