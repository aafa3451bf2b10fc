import { joinPath } from '@/lib/protocol/path';
import { ifAllowed } from '../hidden';
import type { LensReader } from '../lens';
import { changedAt, createdAt, fieldsIn, fieldsOf, numberOf, numbersOf, objectIn, textOf } from '../values';
import { listenersOf } from './broker';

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
  /** Null if no znode sets it. Each broker's configuration file then applies. */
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

export const partitionsMax = 60_000;
const batch = 1_000;

function replicasIn(value: unknown): ReadonlyMap<number, readonly number[]> {
  const entries = Object.entries(fieldsOf(value) ?? {}).flatMap(([key, ids]): [number, number[]][] => {
    const id = numberOf(key);
    return id === null ? [] : [[id, numbersOf(ids)]];
  });
  return new Map(entries);
}

async function minInSyncAt(reader: LensReader, paths: readonly string[]): Promise<(number | null)[]> {
  const znodes = await reader.znodes(paths);
  return Promise.all(
    znodes.map(async (znode) =>
      numberOf(fieldsOf((await fieldsIn(reader, znode))['config'])?.['min.insync.replicas']),
    ),
  );
}

export async function readTopics(
  reader: LensReader,
  root: string,
  names: readonly string[],
  deleted: ReadonlySet<string>,
): Promise<Topic[]> {
  const parent = joinPath(root, 'brokers/topics');
  const znodes = await reader.znodes(names.map((name) => joinPath(parent, name)));
  // Secured clusters restrict access to the broker settings.
  const [fallback = null] = await ifAllowed(
    () => minInSyncAt(reader, [joinPath(root, 'config/brokers/<default>')]),
    [],
  );
  const own = await minInSyncAt(
    reader,
    names.map((name) => joinPath(root, `config/topics/${name}`)),
  );
  const topics: Topic[] = [];
  for (const [index, znode] of znodes.entries()) {
    const fields = await objectIn(reader, znode);
    if (znode === null || fields === null) continue;
    const name = names[index]!;
    topics.push({
      name,
      path: znode.path,
      changedAt: changedAt(znode.stat),
      partitions: replicasIn(fields['partitions']),
      adding: replicasIn(fields['adding_replicas']),
      removing: replicasIn(fields['removing_replicas']),
      isDeleted: deleted.has(name),
      minInSync: own[index] ?? fallback,
    });
  }
  return topics;
}

interface PartitionLocation {
  readonly topic: Topic;
  readonly id: number;
  readonly path: string;
}

/** Takes an evenly spaced sample if there are too many partitions. */
function locationsOf(topics: readonly Topic[]): {
  readonly places: PartitionLocation[];
  readonly total: number;
} {
  const all = topics.flatMap((topic) =>
    [...topic.partitions.keys()].map((id): PartitionLocation => ({
      topic,
      id,
      path: joinPath(topic.path, `partitions/${id}/state`),
    })),
  );
  const step = Math.max(1, all.length / partitionsMax);
  const count = Math.min(all.length, partitionsMax);
  const places =
    step === 1 ? all : Array.from({ length: count }, (_, index) => all[Math.floor(index * step)]!);
  return { places, total: all.length };
}

/** If a partition has no leader, `inSync` lists the last replicas that had all data. */
export async function readPartitions(
  reader: LensReader,
  topics: readonly Topic[],
): Promise<{ readonly partitions: Partition[]; readonly total: number }> {
  const { places, total } = locationsOf(topics);
  const partitions: Partition[] = [];
  for (let from = 0; from < places.length; from += batch) {
    const part = places.slice(from, from + batch);
    const znodes = await reader.znodes(part.map(({ path }) => path));
    for (const [index, znode] of znodes.entries()) {
      const fields = await objectIn(reader, znode);
      const leader = numberOf(fields?.['leader']);
      if (znode !== null && leader === null) continue;
      const { topic, id, path } = part[index]!;
      const added = topic.adding.get(id) ?? [];
      partitions.push({
        topic,
        id,
        path: znode === null ? topic.path : path,
        replicas: (topic.partitions.get(id) ?? []).filter((replica) => !added.includes(replica)),
        leader: leader ?? -1,
        namedLeader: leader,
        epoch: numberOf(fields?.['controller_epoch']),
        inSync: numbersOf(fields?.['isr']),
        changedAt: znode === null ? topic.changedAt : changedAt(znode.stat),
      });
    }
    await reader.yieldIfDue();
  }
  return { partitions, total };
}

export interface Broker {
  readonly id: number;
  readonly path: string;
  /** `host:port` of its first endpoint. */
  readonly address: string | null;
  readonly endpoints: readonly string[];
  readonly rack: string | null;
  readonly since: number;
  readonly czxid: bigint;
  readonly session: bigint;
}

/** Removes the scheme from an endpoint such as `SSL://h:9093`. */
export async function readBrokers(reader: LensReader, root: string): Promise<Broker[]> {
  const parent = joinPath(root, 'brokers/ids');
  const names = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(names.map((name) => joinPath(parent, name)));
  const brokers: Broker[] = [];
  for (const [index, znode] of znodes.entries()) {
    const id = numberOf(names[index]);
    if (znode === null || id === null) continue;
    const fields = await fieldsIn(reader, znode);
    brokers.push({
      id,
      path: znode.path,
      ...listenersOf(fields),
      rack: textOf(fields['rack']),
      since: createdAt(znode.stat),
      czxid: znode.stat.czxid,
      session: znode.stat.ephemeralOwner,
    });
  }
  return brokers.sort((left, right) => left.id - right.id);
}
