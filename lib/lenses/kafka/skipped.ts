import { say, type SkippedCheck } from '../lens';
import { brokerSubject, isOffline, topicSubject, type Cluster } from './cluster';

/** The checks that a partition without a leader or a migration rules out. */

const noLeader = say('a partition has no leader', '有分区没有 Leader');
const migration = say(
  'Kafka is migrating to KRaft, so its znodes no longer show all of its state',
  'Kafka 正在迁移到 KRaft，ZooKeeper 中的节点已不能反映全部状态',
);

const lagKinds = (id: number): string[] => [`underReplicated ${id}`, `atMinimum ${id}`];

/** A replica cannot catch up without a leader. */
function withoutLeader(cluster: Cluster): SkippedCheck[] {
  const offline = cluster.partitions.filter(isOffline);
  const behind = new Set(
    offline.flatMap(({ replicas, inSync, namedLeader }) =>
      namedLeader === null ? [] : replicas.filter((id) => !inSync.includes(id)),
    ),
  );
  const hasStray = offline.some(
    ({ topic, id, namedLeader }) =>
      namedLeader !== null && namedLeader >= 0 && !topic.partitions.get(id)?.includes(namedLeader),
  );
  return [
    ...[...behind].map((id) => ({
      subject: brokerSubject(cluster, id).name,
      kinds: lagKinds(id),
      why: noLeader,
    })),
    ...(hasStray ? [{ kinds: ['strayLeader'], why: noLeader }] : []),
  ];
}

/** A broker that is not registered may have migrated. `isStale`: no broker is left, so no state counts. */
function duringMigration(cluster: Cluster, isStale: boolean): SkippedCheck[] {
  const registered = new Set(cluster.brokers.map(({ id }) => id));
  const topics = cluster.topics.filter(({ isDeleted }) => !isDeleted);
  const used = new Set<number>();
  for (const { partitions } of topics)
    for (const replicas of partitions.values()) for (const id of replicas) used.add(id);
  const inDoubt = cluster.partitions.filter(
    ({ topic, leader }) => !topic.isDeleted && leader >= 0 && !registered.has(leader),
  );
  const unchecked = isStale ? topics : [...new Set(inDoubt.map(({ topic }) => topic))];
  const checks: Omit<SkippedCheck, 'why'>[] = [
    ...[...used.difference(registered)].map((id) => ({
      subject: brokerSubject(cluster, id).name,
      kinds: [`broker ${id}`, `held ${id}`, ...(isStale ? lagKinds(id) : [])],
    })),
    ...unchecked.map((topic) => ({
      subject: topicSubject(topic).name,
      ...(!isStale && { kinds: [`offline ${topic.name}`] }),
    })),
    ...(unchecked.length > 0 ? [{ subject: 'further topics' }] : []),
    { subject: 'controller epoch' },
    ...(isStale ? [{ kinds: ['minimum', 'reassignment', 'strayLeader'] }] : []),
  ];
  return checks.map((check) => ({ ...check, why: migration }));
}

export const skippedChecks = (cluster: Cluster, isStale: boolean): SkippedCheck[] => [
  ...(isStale ? [] : withoutLeader(cluster)),
  ...(cluster.isMigrating ? duringMigration(cluster, isStale) : []),
];
