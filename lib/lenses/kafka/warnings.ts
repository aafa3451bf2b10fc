import { joinPath, nodeName } from '@/lib/protocol/path';
import { always, destructive, harmless, namesBelow, shell, type Command } from '../command';
import { say, type Warning } from '../lens';
import { counted, figure } from '../phrases';
import { toChange, toRead, type Cluster } from './cluster';

function kraftWarning(root: string, kraft: number): Warning {
  return {
    at: joinPath(root, '**'),
    coversCreates: true,
    tone: 'danger',
    text: say(
      `The KRaft controller ${kraft} is in charge of this Kafka cluster. It overwrites changes made here, or fails because of them.`,
      `此 Kafka 集群由 KRaft Controller ${kraft} 管理。在这里做的修改会被覆盖，或导致 Controller 出错。`,
    ),
    command: null,
  };
}

function brokerWarnings({ brokers, partitions, isWhole }: Cluster): Warning[] {
  const running = brokers.filter(({ session }) => session !== 0n);
  const led = Map.groupBy(partitions, ({ leader }) => leader);
  const least = isWhole ? say('', '') : say('at least ', '至少 ');
  return running.map(({ id, path }) => {
    const leads = led.get(id)?.length ?? 0;
    return {
      at: path,
      tone: 'danger',
      text: say(
        `Broker ${id} is running. Without this znode, Kafka treats it as dead: ${least.en}${counted(leads, 'partition gets', 'partitions get')} another leader or none, and the broker does not register again until it restarts. To stop it, run on its host:`,
        `Broker ${id} 正在运行。一旦缺少此节点，Kafka 会判定它宕机：${least.zh}${figure(leads).zh} 个分区将切换或失去 Leader，Broker 也要重启后才会重新注册。如需停止 Broker，请在所在主机上执行：`,
      ),
      command: harmless('kafka-server-stop.sh', always),
    };
  });
}

function deleteTopic(cluster: Cluster, topic: string): Command {
  // kafka-topics takes a regular expression, in which a dot would match other topics too.
  const pattern = topic.replaceAll('.', '\\.');
  return destructive(
    shell`kafka-topics.sh --bootstrap-server ${cluster.address} --delete --topic ${pattern}`,
    say('It deletes all messages of the topic.', '执行后会删除 Topic 的所有消息。'),
    toChange(cluster),
  );
}

function alterConfig(cluster: Cluster, type: string, name: string): Command {
  const line = shell`kafka-configs.sh --bootstrap-server ${cluster.address} --alter --entity-type ${type} --entity-name ${name} --add-config KEY=VALUE`;
  if (type === 'clients' || type === 'users') return harmless(line, toRead(cluster));
  return destructive(
    line,
    say(
      'A shorter retention or another cleanup policy deletes messages.',
      '缩短保留时间或更换清理策略会删除消息。',
    ),
    toRead(cluster),
  );
}

function alterConfigAt(cluster: Cluster, config: string, path: string): Command | null {
  const [type = '', name] = namesBelow(config, path);
  return name !== undefined && ['topics', 'brokers', 'clients', 'users'].includes(type)
    ? alterConfig(cluster, type, name)
    : null;
}

export function warningsOf(cluster: Cluster): Warning[] {
  const { root, topics, isWhole, controller } = cluster;
  const topic = isWhole && topics.length === 1 ? nodeName(topics[0]!.path) : 'TOPIC';
  return [
    ...(controller.kraft === null ? [] : [kraftWarning(root, controller.kraft)]),
    ...brokerWarnings(cluster),
    // These keep their cluster in memory until the next round.
    ...folderWarnings({ ...cluster, topics: [], partitions: [] }, topic),
  ];
}

function folderWarnings(cluster: Cluster, topic: string): Warning[] {
  const { root } = cluster;
  const { id } = cluster.controller;
  const at = (path: string) => joinPath(root, path);
  return [
    {
      at: at('controller'),
      tone: 'warn',
      text: say(
        `This znode names broker ${id ?? '?'} as the controller. Without it, the brokers elect another one at once, which reads the state of all partitions.`,
        `此节点表示 Broker ${id ?? '?'} 是 Controller。一旦缺少此节点，各 Broker 会立即重新选举，新的 Controller 要读取所有分区的状态。`,
      ),
      command: null,
    },
    {
      at: at('brokers/topics/**'),
      tone: 'danger',
      text: say(
        'Kafka stores each topic’s replicas and leaders here. Deleting them breaks the topic and leaves its data on the brokers. To delete a topic:',
        '这里保存着 Kafka 各 Topic 的副本和 Leader。直接删除会损坏 Topic，数据也会残留在 Broker 上。如需删除 Topic，请执行：',
      ),
      command: deleteTopic(cluster, topic),
      commandAt: (path) => deleteTopic(cluster, namesBelow(at('brokers/topics'), path)[0] ?? topic),
    },
    {
      at: at('config/**'),
      coversCreates: true,
      tone: 'warn',
      text: say(
        'Brokers do not notice changes that are made here. Use Kafka’s own tool:',
        '在这里修改，Broker 感知不到。请使用 Kafka 自带的工具：',
      ),
      command: alterConfig(cluster, 'topics', topic),
      commandAt: (path) => alterConfigAt(cluster, at('config'), path),
    },
    {
      at: at('kafka-acl/**'),
      coversCreates: true,
      tone: 'danger',
      text: say(
        'These are Kafka’s ACLs. Change them with Kafka’s own tool. To list them:',
        '这些是 Kafka 的 ACL，请用 Kafka 自带的工具修改。列出 ACL：',
      ),
      command: harmless(shell`kafka-acls.sh --bootstrap-server ${cluster.address} --list`, toRead(cluster)),
    },
    {
      at: at('controller_epoch'),
      coversCreates: true,
      tone: 'danger',
      text: say(
        'Brokers reject a controller with a lower epoch. A wrong number here leaves the cluster without a controller.',
        'Broker 不接受 epoch 更小的 Controller。这个数字一旦写错，Kafka 集群就会没有 Controller。',
      ),
      command: null,
    },
    {
      at: at('brokers/**'),
      tone: 'danger',
      text: say('Kafka keeps its brokers and topics here.', '这里保存着 Kafka 的 Broker 和 Topic 信息。'),
      command: null,
    },
  ];
}
