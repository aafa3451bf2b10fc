import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { always, harmless, shell } from '../command';
import { say, type Finding, type LensReader, type Subject } from '../lens';
import { createdAt, fieldsIn, fieldsOf, listOf, numberOf, numbersOf } from '../values';
import { figure, listSome, shorten } from '../phrases';
import { lockFindings } from '../references';
import { withSubject } from '../subjects';
import { brokerSubject, toRead, type Cluster, type Controller } from './cluster';

const deletionMs = 600_000;
/** The controller deletes each notification as soon as it has read it. */
const notificationsMax = 1_000;

const controllerSubject = (root: string): Subject => ({
  name: 'controller',
  paths: [joinPath(root, 'controller')],
});

/**
 * Kafka never deletes `migration`, and a rollback may leave it (KAFKA-17146). But KRaft's `controller` is persistent
 * (KIP-866), so a broker's ephemeral one shows a rollback. Without that znode, a rollback shows in brokers that need a
 * controller, or in an election after KRaft's last write.
 */
async function isRolledBack(reader: LensReader, root: string, migration: Stat | undefined): Promise<boolean> {
  const [controller] = await reader.someStats([joinPath(root, 'controller')]);
  if (controller !== null) return controller !== undefined && controller.ephemeralOwner !== 0n;
  const [epoch, ids] = await reader.someStats(
    ['controller_epoch', 'brokers/ids'].map((name) => joinPath(root, name)),
  );
  return (ids?.numChildren ?? 0) > 0 || (!!epoch && migration !== undefined && epoch.mzxid > migration.mzxid);
}

export async function readController(reader: LensReader, root: string): Promise<Controller> {
  const at = (name: string) => joinPath(root, name);
  const [controller, epoch = null, migration] = await reader.someZnodes([
    at('controller'),
    at('controller_epoch'),
    at('migration'),
  ]);
  const [migrationStat] = await reader.withoutRole().someStats([at('migration')]);
  const hasMigration =
    migrationStat !== null && !(await isRolledBack(reader.withoutRole(), root, migrationStat));
  const progress = await fieldsIn(reader, migration ?? null);
  const holder = await fieldsIn(reader, controller ?? null);
  const id = numberOf(holder['brokerid']);
  // KRaft takes `controller` before it writes its id to `migration`.
  const claimant = (numberOf(holder['kraftControllerEpoch']) ?? -1) >= 0 ? id : null;
  const kraft = [claimant, numberOf(progress['kraft_controller_id'])].find((one) => one !== null && one >= 0);
  return {
    id,
    epoch: epoch === null ? null : numberOf(new TextDecoder().decode(epoch.data)),
    since: controller ? createdAt(controller.stat) : null,
    session: controller?.stat.ephemeralOwner ?? null,
    kraft: hasMigration ? (kraft ?? null) : null,
    isCopied: (numberOf(progress['kraft_metadata_offset']) ?? -1) > 0,
    isRead: controller !== undefined,
    mayMigrate: migration === undefined && hasMigration,
  };
}

export function controllerFindings(reader: LensReader, { root, controller, isGone }: Cluster): Finding[] {
  const { id, session, kraft } = controller;
  const path = joinPath(root, 'controller');
  if (kraft !== null)
    return [
      {
        kind: 'kraft',
        tone: 'note',
        is: say(
          `This Kafka cluster is migrating to KRaft: controller ${kraft} is active`,
          `此 Kafka 集群正在迁移到 KRaft：当前由 Controller ${kraft} 管理`,
        ),
        next: say(
          'Do not change its znodes. To show the state of the controllers:',
          '请勿修改它在 ZooKeeper 中的节点。查看各 Controller 的状态：',
        ),
        since: null,
        command: harmless(
          'kafka-metadata-quorum.sh --bootstrap-controller HOST:PORT describe --status',
          always,
        ),
        path: joinPath(root, 'migration'),
      },
    ];
  if (!controller.isRead || controller.mayMigrate) return [];
  if (session === 0n)
    return withSubject(
      controllerSubject(root),
      lockFindings(reader, say('The controller', 'Controller'), {
        name: `broker ${id ?? '?'}`,
        path,
        session,
      }),
    );
  if (session !== null && id !== null && isGone(id))
    return [
      {
        kind: 'controller',
        subject: controllerSubject(root),
        isDown: true,
        tone: 'danger',
        is: say(
          `Kafka has no controller: its znode names broker ${id}, which is not registered`,
          `Kafka 没有 Controller：记录 Controller 的节点指向未注册的 Broker ${id}`,
        ),
        next: say(
          `No other broker can become controller until the session that holds the znode ends. Check whether broker ${id} is still running, and read its controller.log.`,
          `持有该节点的会话结束之前，其他 Broker 无法成为 Controller。请检查 Broker ${id} 是否仍在运行，并查看它的 controller.log。`,
        ),
        since: null,
        command: null,
        path,
        isBrief: true,
      },
    ];
  if (session !== null) return [];
  return [
    {
      kind: 'controller',
      subject: controllerSubject(root),
      isDown: true,
      tone: 'danger',
      is: say('Kafka has no controller', 'Kafka 没有 Controller'),
      next: say(
        'Partition leaders cannot change until a broker becomes controller. Check that the brokers are running, and read their controller.log.',
        '选出 Controller 之前，分区无法切换 Leader。请检查各 Broker 是否在运行，并查看 controller.log。',
      ),
      since: null,
      command: null,
      path: root,
      isBrief: true,
    },
  ];
}

export async function deletionFindings(
  reader: LensReader,
  { root, topics, isGone }: Cluster,
): Promise<Finding[]> {
  const parent = joinPath(root, 'admin/delete_topics');
  const names = await reader.someChildren(parent);
  const stats = await reader.someStats(names.map((name) => joinPath(parent, name)));
  const waiting = names.flatMap((name, index) => {
    const stat = stats[index] ?? null;
    return stat === null ? [] : [{ name, since: createdAt(stat) }];
  });
  if (waiting.length === 0) return [];
  const since = waiting.reduce((least, one) => Math.min(least, one.since), Infinity);
  const shown = listSome(waiting.map(({ name }) => shorten(name)));
  const replicas = topics.flatMap(({ isDeleted, partitions }) =>
    isDeleted ? [...partitions.values()].flat() : [],
  );
  const gone = [...new Set(replicas)].filter(isGone);
  const brokers = listSome(gone.map(String));
  return [
    {
      kind: 'deletion',
      tone: reader.now - since < deletionMs && gone.length === 0 ? 'note' : 'warn',
      is: say(`Topics are pending deletion: ${shown.en}`, `Topic 等待删除：${shown.zh}`),
      next:
        gone.length > 0
          ? say(
              `Kafka deletes a topic only when all brokers with its replicas are running. Start broker ${brokers.en}.`,
              `副本所在的 Broker 全部在线，Kafka 才会删除 Topic。请启动 Broker ${brokers.zh}。`,
            )
          : say(
              'If the deletion does not finish, read controller.log on the controller.',
              '如果迟迟删除不掉，请查看 Controller 上的 controller.log。',
            ),
      since,
      command: null,
      path: joinPath(parent, waiting[0]!.name),
    },
  ];
}

/** A broker reports a failed disk here, and the controller deletes the report once it has handled it. */
export async function diskFindings(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  const parent = joinPath(cluster.root, 'log_dir_event_notification');
  const names = await reader.someChildren(parent);
  const znodes = await reader.someZnodes(names.map((name) => joinPath(parent, name)));
  const found = new Map<number, Finding>();
  for (const znode of znodes) {
    const broker = numberOf((await fieldsIn(reader, znode ?? null))['broker']);
    if (!znode || broker === null || found.has(broker)) continue;
    found.set(broker, {
      kind: `disk ${broker}`,
      subject: brokerSubject(cluster, broker),
      tone: 'danger',
      is: say(`Broker ${broker} reports a failed disk`, `Broker ${broker} 报告磁盘故障`),
      next: say(
        'Replicas on this disk are offline. Replace it, and restart the broker. To show the log directories:',
        '这块磁盘上的副本已离线。请更换磁盘并重启 Broker。查看日志目录：',
      ),
      since: createdAt(znode.stat),
      command: harmless(
        shell`kafka-log-dirs.sh --bootstrap-server ${cluster.address} --describe --broker-list ${broker}`,
        { ...toRead(cluster), 'this broker is registered': !cluster.isGone(broker) },
      ),
      path: znode.path,
    });
  }
  return [...found.values()];
}

/** Finds requests of old admin tools. Their znodes remain until the work is finished. */
export async function oldRequests(reader: LensReader, { root, isGone }: Cluster): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const name of ['reassign_partitions', 'preferred_replica_election']) {
    const [znode = null] = await reader.someZnodes([joinPath(root, `admin/${name}`)]);
    const entries = listOf((await fieldsIn(reader, znode))['partitions']);
    const gone = [...new Set(entries.flatMap((one) => numbersOf(fieldsOf(one)?.['replicas'])))].filter(
      isGone,
    );
    if (znode === null || (gone.length === 0 && reader.now - createdAt(znode.stat) < deletionMs)) continue;
    const brokers = listSome(gone.map(String));
    findings.push({
      kind: name,
      tone: 'warn',
      is: say(`The request ${name} has not finished`, `请求 ${name} 尚未完成`),
      next:
        gone.length > 0
          ? say(
              `The reassignment needs broker ${brokers.en}, which is not registered. Start that broker.`,
              `分区重分配需要的 Broker ${brokers.zh} 未注册，请先启动。`,
            )
          : say(
              'The controller deletes the request when it is done. Read controller.log on the controller.',
              '处理完成后，Controller 会删除请求。请查看 Controller 上的 controller.log。',
            ),
      since: createdAt(znode.stat),
      command: null,
      path: znode.path,
      isBrief: gone.length > 0,
    });
  }
  return findings;
}

export async function backlogFindings(reader: LensReader, { root }: Cluster): Promise<Finding[]> {
  const path = joinPath(root, 'isr_change_notification');
  const count = (await reader.someStats([path]))[0]?.numChildren ?? 0;
  if (count <= notificationsMax) return [];
  return [
    {
      kind: 'notifications',
      subject: controllerSubject(root),
      tone: 'warn',
      is: say(
        `${figure(count).en} ISR change notifications are waiting for the controller`,
        `${figure(count).zh} 条 ISR 变更通知等待 Controller 处理`,
      ),
      next: say(
        'Clients may get outdated metadata. Read controller.log on the controller.',
        '客户端可能拿到过时的元数据。请查看 Controller 上的 controller.log。',
      ),
      since: null,
      command: null,
      path,
      isBrief: true,
    },
  ];
}
