import { joinPath } from '@/lib/protocol/path';
import { harmless, shell } from '../command';
import { say, type Finding, type LensReader } from '../lens';
import { createdAt, fieldsIn, numberOf } from '../values';
import { listSome, shorten } from '../phrases';

const deletionMs = 600_000;

export interface Controller {
  readonly id: number | null;
  readonly epoch: number | null;
  readonly since: number | null;
  /** The id of the KRaft controller during or after the migration, or null in ZooKeeper mode. */
  readonly kraft: number | null;
  /** KRaft has copied the metadata. */
  readonly isCopied: boolean;
}

export async function readController(reader: LensReader, root: string): Promise<Controller> {
  const at = (name: string) => joinPath(root, name);
  const [controller = null, epoch = null, migration = null] = await reader.znodes([
    at('controller'),
    at('controller_epoch'),
    at('migration'),
  ]);
  const progress = await fieldsIn(reader, migration);
  const kraft = numberOf(progress['kraft_controller_id']);
  return {
    id: numberOf((await fieldsIn(reader, controller))['brokerid']),
    epoch: epoch === null ? null : numberOf(new TextDecoder().decode(epoch.data)),
    since: controller === null ? null : createdAt(controller.stat),
    kraft: kraft !== null && kraft >= 0 ? kraft : null,
    isCopied: (numberOf(progress['kraft_metadata_offset']) ?? -1) > 0,
  };
}

export function controllerFindings(root: string, { since, kraft }: Controller): Finding[] {
  if (kraft !== null)
    return [
      {
        kind: 'kraft',
        tone: 'note',
        is: say(
          `This Kafka cluster is migrating to KRaft: controller ${kraft} is active`,
          `此 Kafka 集群正在迁移到 KRaft：由 controller ${kraft} 负责`,
        ),
        next: say(
          'Do not change its znodes. To show the state of the controllers:',
          '不要在 ZooKeeper 中修改它。此命令显示 controller 的状态：',
        ),
        since: null,
        command: harmless('kafka-metadata-quorum.sh --bootstrap-controller HOST:PORT describe --status'),
        path: joinPath(root, 'migration'),
      },
    ];
  if (since !== null) return [];
  return [
    {
      kind: 'controller',
      tone: 'danger',
      is: say('Kafka has no controller', 'Kafka 没有 controller'),
      next: say(
        'Partition leaders cannot change until a broker becomes controller. Check that the brokers are running, and read their controller.log.',
        '在某个 broker 成为 controller 之前，分区的 Leader 不会变化。请检查 broker 是否运行，并查看其 controller.log。',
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
  root: string,
  names: readonly string[],
): Promise<Finding[]> {
  const parent = joinPath(root, 'admin/delete_topics');
  const stats = await reader.stats(names.map((name) => joinPath(parent, name)));
  const waiting = names.flatMap((name, index) => {
    const stat = stats[index] ?? null;
    return stat === null ? [] : [{ name, since: createdAt(stat) }];
  });
  if (waiting.length === 0) return [];
  const since = Math.min(...waiting.map((one) => one.since));
  const shown = listSome(waiting.map(({ name }) => shorten(name)));
  return [
    {
      kind: 'deletion',
      tone: reader.now - since < deletionMs ? 'note' : 'warn',
      is: say(`Topics are pending deletion: ${shown.en}`, `等待删除的 topic：${shown.zh}`),
      next: say(
        'Kafka deletes a topic only when all brokers with its replicas are running. Start the missing brokers.',
        '只有拥有其副本的 broker 全部运行时，Kafka 才会删除 topic。请启动缺少的 broker。',
      ),
      since,
      command: null,
      path: joinPath(parent, waiting[0]!.name),
    },
  ];
}

/** A broker reports a failed disk here, and the controller deletes the report once it has handled it. */
export async function diskFindings(reader: LensReader, root: string): Promise<Finding[]> {
  const parent = joinPath(root, 'log_dir_event_notification');
  const names = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(names.slice(-20).map((name) => joinPath(parent, name)));
  const found = new Map<number, Finding>();
  for (const znode of znodes) {
    const broker = numberOf((await fieldsIn(reader, znode))['broker']);
    if (znode === null || broker === null || found.has(broker)) continue;
    found.set(broker, {
      kind: `disk ${broker}`,
      tone: 'danger',
      is: say(`Broker ${broker} reports a failed disk`, `Broker ${broker} 报告磁盘故障`),
      next: say(
        'Replicas on this disk are offline. Replace it, and restart the broker. To show the log directories:',
        '此磁盘上的副本已离线。请更换磁盘并重启 broker。此命令显示目录：',
      ),
      since: createdAt(znode.stat),
      command: harmless(
        shell`kafka-log-dirs.sh --bootstrap-server HOST:PORT --describe --broker-list ${broker}`,
      ),
      path: znode.path,
    });
  }
  return [...found.values()];
}

/** Finds requests of old admin tools. Their znodes remain until the work is finished. */
export async function oldRequests(reader: LensReader, root: string): Promise<Finding[]> {
  const names = ['reassign_partitions', 'preferred_replica_election'];
  const stats = await reader.stats(names.map((name) => joinPath(root, `admin/${name}`)));
  return names.flatMap((name, index): Finding[] => {
    const stat = stats[index] ?? null;
    if (stat === null || reader.now - createdAt(stat) < deletionMs) return [];
    return [
      {
        kind: name,
        tone: 'warn',
        is: say(`The request ${name} has not finished`, `请求 ${name} 尚未完成`),
        next: say(
          'A broker that it names may be down. The controller deletes the request when it is done.',
          '其中的某个 broker 可能已停止。完成后 controller 会删除该请求。',
        ),
        since: createdAt(stat),
        command: null,
        path: joinPath(root, `admin/${name}`),
      },
    ];
  });
}
