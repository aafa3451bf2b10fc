import { joinPath, nodeName } from '@/lib/protocol/path';
import {
  always,
  destructive,
  harmless,
  namesBelow,
  shell,
  type Command,
  type Preconditions,
} from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report, type Znode } from '../lens';
import { createdAt, fieldsIn, textOf, type Fields } from '../values';
import { figure, shorten } from '../phrases';
import { addressFindings, holderOf, lockFindings, persistentFindings } from '../references';
import { addressesIn, bundleFindings, namesMissingBroker } from './owners';
import { ledgerFindings, readStorage, storageTable } from './storage';

/** Based on pulsar-broker-common/…/resources. Pulsar may store its bundles in a topic, so missing bundles are normal. */

const deleteTopic = (topic: string, needs: Preconditions): Command =>
  destructive(
    shell`bin/pulsar-admin topics delete ${topic}`,
    say('It deletes all messages and subscriptions of the topic.', '执行后会删除 Topic 的所有消息和订阅。'),
    needs,
  );

/** Deeper znodes are subscriptions, whose deletion is not that of the topic. */
function topicAt(root: string, path: string): string | null {
  const names = namesBelow(joinPath(root, 'managed-ledgers'), path);
  const [tenant, namespace, domain, topic] = names;
  return names.length === 4 && domain === 'persistent'
    ? `persistent://${tenant}/${namespace}/${topic}`
    : null;
}

async function findingsOf(
  reader: LensReader,
  root: string,
  brokers: number,
  leader: string | null,
  isLeaderGone: boolean,
): Promise<Finding[]> {
  const flag = joinPath(root, 'admin/flags/policies-readonly');
  const [readOnly = null] = await reader.stats([flag]);
  const findings: Finding[] = [];
  if (brokers === 0)
    findings.push({
      kind: 'brokers',
      tone: 'danger',
      is: say('No Pulsar broker is running', '没有正在运行的 Pulsar Broker'),
      next: say('Start the brokers:', '请启动 Broker：'),
      since: null,
      command: harmless('bin/pulsar-daemon start broker', always),
      path: joinPath(root, 'loadbalance/brokers'),
      isBrief: true,
    });
  else if (leader === null || isLeaderGone)
    findings.push({
      kind: 'leader',
      tone: 'warn',
      is: say(
        'Pulsar has no leader broker, so load is not balanced',
        'Pulsar 没有 Leader Broker，无法均衡负载',
      ),
      next:
        leader !== null
          ? say(
              `The leader’s znode names ${shorten(leader)}, which is not registered. Check whether that broker is still running.`,
              `记录 Leader 的节点指向未注册的 ${shorten(leader)}。请检查该 Broker 是否仍在运行。`,
            )
          : say(
              'The brokers elect one within seconds. If they do not, read their logs.',
              '各 Broker 会在几秒内选出 Leader。如果没有选出，请查看 Broker 的日志。',
            ),
      since: null,
      command: null,
      path: joinPath(root, 'loadbalance'),
      isBrief: true,
    });
  if (readOnly !== null)
    findings.push({
      kind: 'policies',
      tone: 'warn',
      is: say(
        'Pulsar policies cannot be changed: the policies-readonly flag is set',
        'Pulsar 的策略无法修改：已设置 policies-readonly 标志',
      ),
      next: say('If maintenance is over, delete this znode.', '如果维护已结束，请删除此节点。'),
      since: createdAt(readOnly),
      command: null,
      path: flag,
    });
  return findings;
}

const brokerRow = (path: string, znode: Znode | null, fields: Fields): Cell[] => [
  { text: nodeName(path), path, session: znode?.stat.ephemeralOwner },
  { text: textOf(fields['pulsarServiceUrl']) ?? '' },
  { text: textOf(fields['brokerVersionString']) ?? textOf(fields['brokerVersion']) ?? '' },
  { text: '', at: znode === null ? undefined : createdAt(znode.stat) },
];

function warningsOf(root: string, needs: Preconditions): Report['warnings'] {
  return [
    {
      at: joinPath(root, 'managed-ledgers/**'),
      tone: 'danger',
      text: say(
        'Pulsar records where each topic’s messages are stored here. Without this znode, they are lost. To delete a topic:',
        '这里记录着 Pulsar 各 Topic 消息的存储位置。一旦缺少此节点，消息就会丢失。如需删除 Topic，请执行：',
      ),
      command: deleteTopic('TOPIC', needs),
      commandAt: (path) => deleteTopic(topicAt(root, path) ?? 'TOPIC', needs),
    },
    ...['admin', 'namespace', 'loadbalance', 'schemas'].map((name) => ({
      at: joinPath(root, `${name}/**`),
      coversCreates: true,
      tone: 'danger' as const,
      text: say(
        'Pulsar’s brokers use this znode. Change policies with Pulsar’s own tool. To show them:',
        'Pulsar 的 Broker 会使用此节点。请用 Pulsar 自带的工具修改策略。查看策略：',
      ),
      command: harmless('bin/pulsar-admin namespaces policies NAMESPACE', needs),
    })),
  ];
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const parent = joinPath(root, 'loadbalance/brokers');
  const signs = await reader.stats(
    ['loadbalance/brokers', 'admin/clusters'].map((name) => joinPath(root, name)),
  );
  if (signs.every((stat) => stat === null)) return null;
  const names = (await reader.children(parent)) ?? [];
  const brokers = await reader.znodes(names.map((name) => joinPath(parent, name)));
  // The extensible load manager has an election of its own.
  const elections = await reader.znodes(
    ['leader', 'extension/leader'].map((name) => joinPath(root, `loadbalance/${name}`)),
  );
  const leaderNode = elections.find((znode) => znode !== null) ?? null;
  const fields = await fieldsIn(reader, leaderNode);
  const leader =
    leaderNode === null ? null : (textOf(fields['brokerId']) ?? textOf(fields['serviceUrl']) ?? '?');
  const values = await Promise.all(brokers.map((znode) => fieldsIn(reader, znode)));
  const registered = new Set([...names, ...values.flatMap(addressesIn)]);
  const isLeaderGone = namesMissingBroker(fields, registered);
  const hasLeader = leader !== null && !isLeaderGone && leaderNode?.stat.ephemeralOwner !== 0n;
  const holders = brokers.flatMap((znode, index) =>
    znode === null
      ? []
      : [
          {
            ...holderOf(names[index]!, znode),
            address: addressesIn({ pulsarServiceUrl: values[index]!['pulsarServiceUrl'] })[0] ?? '',
          },
        ],
  );
  const namespaces = await readStorage(reader, root);
  return {
    title: root,
    facts: [
      { name: 'brokers', label: say('Brokers', 'Broker'), value: String(names.length), path: parent },
      {
        name: 'leader',
        label: say('Leader', 'Leader'),
        value: hasLeader ? shorten(leader) : say('none', '无'),
      },
      {
        name: 'namespaces',
        label: say('Namespaces', '命名空间'),
        value: figure(namespaces.length),
        path: joinPath(root, 'managed-ledgers'),
      },
      {
        name: 'topics',
        label: say('Topics', 'Topic'),
        value: figure(namespaces.reduce((sum, { topics }) => sum + topics, 0)),
      },
    ],
    findings: [
      ...(await findingsOf(reader, root, names.length, leader, isLeaderGone)),
      ...lockFindings(
        reader,
        say('The leader broker', 'Leader Broker'),
        leaderNode && holderOf(leader ?? '', leaderNode),
      ),
      ...persistentFindings(say('A broker', '有 Broker'), holders),
      ...addressFindings(holders, 'advertisedAddress'),
      ...(await bundleFindings(reader, root, registered)),
      ...(await ledgerFindings(reader, root, namespaces)),
    ],
    tables: [
      storageTable(namespaces),
      {
        name: 'brokers',
        label: say('Brokers', 'Broker'),
        columns: [
          say('Broker', 'Broker'),
          say('Address', '地址'),
          say('Version', '版本'),
          say('Registered', '注册时间'),
        ],
        total: names.length,
        rows: brokers
          .slice(0, 200)
          .map((znode, index) => brokerRow(joinPath(parent, names[index]!), znode, values[index]!)),
      },
    ],
    warnings: warningsOf(root, { 'a broker is registered': names.length > 0 }),
  };
}

export const pulsar: Lens = {
  system: 'pulsar',
  name: 'Pulsar',
  // `managed-ledgers` appears with the first topic, and ZooKeeper deletes empty containers after the last broker stops.
  rootAt: (path, names) =>
    ['managed-ledgers', 'loadbalance', 'namespace', 'bookies'].filter((name) => names.includes(name))
      .length >= 2
      ? path
      : null,
  usualNames: ['pulsar', 'managed-ledgers', 'loadbalance', 'namespace', 'bookies'],
  owns: [
    'admin',
    'bookies',
    'counters',
    'loadbalance',
    'managed-ledgers',
    'namespace',
    'pulsar',
    'schemas',
    'service_unit_state',
    'stream',
  ],
  readsMax: 10_000,
  report,
};
