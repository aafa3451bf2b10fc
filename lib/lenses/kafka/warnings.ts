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
      `此 Kafka 集群由 KRaft controller ${kraft} 负责。它会覆盖此处的更改，或因其而停止。`,
    ),
    command: null,
  };
}

function brokerWarnings({ brokers, partitions }: Cluster): Warning[] {
  const running = brokers.filter(({ session }) => session !== 0n);
  return running.map(({ id, path }) => {
    const leads = partitions.filter(({ leader }) => leader === id).length;
    return {
      at: path,
      tone: 'danger',
      text: say(
        `Broker ${id} is running. Without this znode, Kafka treats it as dead: ${counted(leads, 'partition gets', 'partitions get')} another leader or none, and the broker does not register again until it restarts. To stop it, run on its host:`,
        `Broker ${id} 正在运行。没有此 znode，Kafka 会认为它已下线：${figure(leads).zh} 个分区会更换或失去 Leader，且该 broker 重启前不会再次注册。要停止它，请在其主机上执行：`,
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
    say('It deletes all messages of the topic.', '它会删除该 topic 的所有消息。'),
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
      '缩短保留期限或更改清理策略会删除消息。',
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
  const { root, topics } = cluster;
  const { id, kraft } = cluster.controller;
  const at = (path: string) => joinPath(root, path);
  const topic = topics.length === 1 ? nodeName(topics[0]!.path) : 'TOPIC';
  return [
    ...(kraft === null ? [] : [kraftWarning(root, kraft)]),
    ...brokerWarnings(cluster),
    {
      at: at('controller'),
      tone: 'warn',
      text: say(
        `This znode names broker ${id ?? '?'} as the controller. Without it, the brokers elect another one at once, which reads the state of all partitions.`,
        `此 znode 指定 broker ${id ?? '?'} 为 controller。没有此 znode，各 broker 会立即选举新的 controller，并重新读取所有分区的状态。`,
      ),
      command: null,
    },
    {
      at: at('brokers/topics/**'),
      tone: 'danger',
      text: say(
        'Kafka stores each topic’s replicas and leaders here. Deleting them breaks the topic and leaves its data on the brokers. To delete a topic:',
        'Kafka 在此保存 topic 的副本和 Leader。删除会把数据留在 broker 上并损坏 topic。请用以下命令删除 topic：',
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
        'Broker 不会注意到在此处所做的更改。请使用 Kafka 的工具：',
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
        '这些是 Kafka 用户的权限。请用 Kafka 的工具更改。此命令列出它们：',
      ),
      command: harmless(shell`kafka-acls.sh --bootstrap-server ${cluster.address} --list`, toRead(cluster)),
    },
    {
      at: at('controller_epoch'),
      coversCreates: true,
      tone: 'danger',
      text: say(
        'Brokers reject a controller with a lower epoch. A wrong number here leaves the cluster without a controller.',
        'Broker 会拒绝 epoch 更低的 controller。此处数字错误会使集群没有 controller。',
      ),
      command: null,
    },
    {
      at: at('brokers/**'),
      tone: 'danger',
      text: say('Kafka keeps its brokers and topics here.', 'Kafka 在此保存其 broker 和 topic。'),
      command: null,
    },
  ];
}
