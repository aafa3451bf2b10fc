import { joinPath } from '@/lib/protocol/path';
import {
  always,
  destructive,
  harmless,
  namesBelow,
  shell,
  type Command,
  type Preconditions,
} from '../command';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Table,
  type Znode,
} from '../lens';
import { countFacts, derivedFrom, hasChildren } from '../listing';
import { createdAt, fieldsIn, textOf } from '../values';
import { shorten } from '../phrases';
import { addressFindings, holderOf, lockFindings, persistentFindings } from '../references';
import { withSubject } from '../subjects';
import { addressesIn, namesMissingBroker, readBrokers, type Broker, type Brokers } from './brokers';
import { bundleFindings } from './owners';
import { readStorage, storageFacts, storageTable } from './storage';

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

interface Leader {
  /** The znodes of the elections. */
  readonly paths: readonly string[];
  /** Null if there is no leader, and undefined if that is unknown. */
  readonly znode: Znode | null | undefined;
  readonly name: string;
  /** Its broker is not registered. Null if that is unknown. */
  readonly isGone: boolean | null;
}

async function readLeader(reader: LensReader, root: string, brokers: Brokers): Promise<Leader> {
  // The extensible load manager has an election of its own.
  const paths = ['leader', 'extension/leader'].map((name) => joinPath(root, `loadbalance/${name}`));
  const [usual, extensible] = await reader.someZnodes(paths);
  const znode = usual === null ? extensible : usual;
  const fields = await fieldsIn(reader, znode ?? null);
  const name = textOf(fields['brokerId']) ?? textOf(fields['serviceUrl']) ?? '?';
  return { paths, znode, name, isGone: namesMissingBroker(fields, brokers) };
}

function leaderFacts({ paths, znode, name, isGone }: Leader, brokers: Brokers): Fact[] {
  if (znode === undefined) return [];
  const hasLeader = znode !== null && !isGone && znode.stat.ephemeralOwner !== 0n;
  return [
    {
      name: 'leader',
      label: say('Leader', 'Leader'),
      value: hasLeader ? shorten(name) : say('none', '无'),
      from: isGone === null ? [...paths, brokers.path] : paths,
    },
  ];
}

async function findingsOf(
  reader: LensReader,
  root: string,
  brokers: Brokers,
  leader: Leader,
): Promise<Finding[]> {
  const flag = joinPath(root, 'admin/flags/policies-readonly');
  const [readOnly] = await reader.someStats([flag]);
  const findings: Finding[] = [];
  if (hasChildren(brokers) === false)
    findings.push({
      kind: 'brokers',
      subject: { name: 'brokers' },
      isDown: true,
      tone: 'danger',
      is: say('No Pulsar broker is running', '没有正在运行的 Pulsar Broker'),
      next: say('Start the brokers:', '请启动 Broker：'),
      since: null,
      command: harmless('bin/pulsar-daemon start broker', always),
      path: brokers.path,
      from: [brokers.path],
      isBrief: true,
    });
  else if (hasChildren(brokers) && (leader.znode === null || leader.isGone))
    findings.push({
      kind: 'leader',
      subject: { name: 'brokers' },
      tone: 'warn',
      is: say(
        'Pulsar has no leader broker, so load is not balanced',
        'Pulsar 没有 Leader Broker，无法均衡负载',
      ),
      next: leader.isGone
        ? say(
            `The leader’s znode names ${shorten(leader.name)}, which is not registered. Check whether that broker is still running.`,
            `记录 Leader 的节点指向未注册的 ${shorten(leader.name)}。请检查该 Broker 是否仍在运行。`,
          )
        : say(
            'The brokers elect one within seconds. If they do not, read their logs.',
            '各 Broker 会在几秒内选出 Leader。如果没有选出，请查看 Broker 的日志。',
          ),
      since: null,
      command: null,
      path: joinPath(root, 'loadbalance'),
      from: [...leader.paths, brokers.path],
      isBrief: true,
    });
  if (readOnly)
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
      from: [flag],
    });
  return findings;
}

function registrationFindings(reader: LensReader, brokers: Brokers, leader: Leader): Finding[] {
  const holders = brokers.all.flatMap(({ name, znode, fields }) => {
    const [address = ''] = addressesIn({ pulsarServiceUrl: fields['pulsarServiceUrl'] });
    return znode ? { ...holderOf(name, znode), address } : [];
  });
  const lock = leader.znode ? holderOf(leader.name, leader.znode) : null;
  return [
    ...derivedFrom(
      leader.paths,
      withSubject({ name: 'brokers' }, lockFindings(reader, say('The leader broker', 'Leader Broker'), lock)),
    ),
    ...derivedFrom([brokers.path], persistentFindings(say('A broker', '有 Broker'), holders)),
    ...derivedFrom([brokers.path], addressFindings(holders, 'advertisedAddress')),
  ];
}

const brokerRow = ({ name, path, znode, fields }: Broker): Cell[] => [
  { text: name, path, session: znode?.stat.ephemeralOwner },
  { text: textOf(fields['pulsarServiceUrl']) ?? '' },
  { text: textOf(fields['brokerVersionString']) ?? textOf(fields['brokerVersion']) ?? '' },
  { text: '', at: znode ? createdAt(znode.stat) : undefined },
];

const brokerTable = ({ path, all }: Brokers): Table => ({
  name: 'brokers',
  label: say('Brokers', 'Broker'),
  columns: [
    say('Broker', 'Broker'),
    say('Address', '地址'),
    say('Version', '版本'),
    say('Registered', '注册时间'),
  ],
  total: all.length,
  rows: all.slice(0, 200).map(brokerRow),
  from: [path],
});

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

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const parent = joinPath(root, 'loadbalance/brokers');
  // The brokers' list is a container, and the configuration store may be elsewhere. The topics outlast both.
  const others = wasSeen ? ['admin/clusters', 'managed-ledgers'] : ['admin/clusters'];
  const signs = await reader.someStats([parent, ...others.map((name) => joinPath(root, name))]);
  if (signs.every((stat) => stat === null)) return null;
  const brokers = await readBrokers(reader, parent);
  const leader = await readLeader(reader, root, brokers);
  const findings = [
    ...(await findingsOf(reader, root, brokers, leader)),
    ...registrationFindings(reader, brokers, leader),
    ...(await bundleFindings(reader, root, brokers)),
  ];
  const storage = await readStorage(reader, root);
  return {
    title: root,
    facts: [
      ...countFacts('brokers', say('Brokers', 'Broker'), brokers),
      ...leaderFacts(leader, brokers),
      ...storageFacts(storage),
    ],
    findings: [...findings, ...storage.findings],
    skipped: storage.skipped,
    tables: [storageTable(storage), brokerTable(brokers)],
    warnings: warningsOf(root, { 'a broker is registered': hasChildren(brokers) }),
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
  report,
};
