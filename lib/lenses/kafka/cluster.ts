import { joinPath } from '@/lib/protocol/path';
import type { Preconditions } from '../command';
import type { Subject } from '../lens';
import { namedSubject } from '../subjects';
import type { Broker } from './brokers';
import type { Partition, Topic } from './partitions';

export interface Controller {
  /** The broker that the znode names. It may be gone. */
  readonly id: number | null;
  readonly epoch: number | null;
  readonly since: number | null;
  /** Null without the znode, and zero if it is persistent. */
  readonly session: bigint | null;
  /** The id of the KRaft controller during or after the migration, or null in ZooKeeper mode, also after a rollback. */
  readonly kraft: number | null;
  /** KRaft has copied the metadata. */
  readonly isCopied: boolean;
  /** The controller's znode was read. */
  readonly isRead: boolean;
  /** The znode of a migration exists or is hidden, and its value is unread. */
  readonly mayMigrate: boolean;
}

export interface Cluster {
  readonly root: string;
  readonly controller: Controller;
  readonly brokers: readonly Broker[];
  /** Also counts the brokers that are unread. Null if their list is unread. */
  readonly registered: number | null;
  /** Migrated brokers are not registered in ZooKeeper, so during a migration no broker counts as gone. */
  readonly isGone: (broker: number) => boolean;
  readonly topics: readonly Topic[];
  readonly partitions: readonly Partition[];
  /** No topic and no partition's state is unread. */
  readonly isWhole: boolean;
  /** For `--bootstrap-server`. */
  readonly address: string;
  /** The cluster is migrating to KRaft. */
  readonly isMigrating: boolean;
}

export const hasController = ({ controller: { id, session }, isGone, isMigrating }: Cluster): boolean =>
  isMigrating || (session !== null && session !== 0n && (id === null || !isGone(id)));

/** Kafka's tools send their requests to a broker. */
export const toRead = ({ brokers, isMigrating }: Cluster): Preconditions => ({
  'a broker is registered': brokers.length > 0 || isMigrating,
});

/** The broker passes changes on to the controller. */
export const toChange = (cluster: Cluster): Preconditions => ({
  ...toRead(cluster),
  'a controller is active': hasController(cluster),
});

/** The subtrees that a finding about these partitions derives from. */
export function sourcesOf({ root }: Cluster, partitions: readonly Partition[]): string[] {
  const topics = new Set(partitions.map(({ topic }) => topic.path));
  return [
    ...topics,
    ...['brokers/ids', 'migration', 'admin/delete_topics'].map((name) => joinPath(root, name)),
  ];
}

export const settingsOf = (root: string): string[] =>
  ['config/topics', 'config/brokers/<default>'].map((name) => joinPath(root, name));

export const brokerSubject = ({ root }: Cluster, id: number): Subject =>
  namedSubject('broker', id, joinPath(root, `brokers/ids/${id}`));
export const topicSubject = ({ name, path }: Topic): Subject => namedSubject('topic', name, path);

export const partitionName = ({ topic, id }: Partition): string => `${topic.name}-${id}`;
export const oldestChange = (partitions: readonly Partition[]): number =>
  partitions.reduce((least, { changedAt }) => Math.min(least, changedAt), Infinity);

/** Topics that are being deleted have no leaders by design (ControllerContext.updatePartitionStateMetrics). */
export const isOffline = ({ topic, leader }: Partition): boolean => !topic.isDeleted && leader < 0;
/** Mirrors Kafka's Partition.isUnderReplicated. */
export const isUnderReplicated = ({ topic, leader, inSync, replicas }: Partition): boolean =>
  !topic.isDeleted && leader >= 0 && inSync.length < replicas.length;
