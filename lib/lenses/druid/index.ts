import { joinPath } from '@/lib/protocol/path';
import { harmless } from '../command';
import {
  say,
  type Cell,
  type Fact,
  type Finding,
  type Lens,
  type LensReader,
  type Report,
  type Table,
} from '../lens';
import { derivedFrom, exactly, hasChildren, readListing, type Listing } from '../listing';
import { readEach } from '../lists';
import { ifRead } from '../unread';
import { createdAt, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';
import {
  holderOf,
  lockFindings,
  loopbackFindings,
  persistentFindings,
  readElection,
  readHolders,
} from '../references';
import { namedSubject, withSubject } from '../subjects';

/** Druid's leaders and servers, based on docs/design/zookeeper.md and CuratorDruidNodeAnnouncer. */

const leaders = [
  {
    name: 'coordinator',
    place: 'coordinator/_COORDINATOR',
    en: 'Segments are not loaded or balanced',
    zh: 'Segment 无法加载和均衡',
  },
  { name: 'overlord', place: 'overlord/_OVERLORD', en: 'No data is ingested', zh: '数据无法摄取' },
] as const;

/** The servers that have one role. */
interface Role extends Listing {
  readonly name: string;
}

interface Discovery extends Listing {
  readonly roles: readonly Role[];
}

async function readDiscovery(reader: LensReader, root: string): Promise<Discovery> {
  const listing = await readListing(reader, joinPath(root, 'internal-discovery'));
  const roles = await readEach(reader, listing.names, async (name) => ({
    name,
    ...(await readListing(reader, joinPath(listing.path, name))),
  }));
  return { ...listing, roles };
}

const warningsOf = (root: string, paths: readonly string[]): Report['warnings'] => [
  {
    at: joinPath(root, 'internal-discovery/**'),
    tone: 'danger',
    text: say(
      'Without this znode, other Druid servers stop using this one, although it is still running. Stop its process instead.',
      '一旦缺少此节点，即使这个实例仍在运行，其他 Druid 实例也不会再使用它。请改为停止进程。',
    ),
    command: null,
  },
  ...paths.map((path) => ({
    at: `${path}/**`,
    tone: 'warn' as const,
    text: say(
      'Without this znode, Druid elects another leader.',
      '一旦缺少此节点，Druid 会重新选举 Leader。',
    ),
    command: null,
  })),
];

interface Election {
  /** Null unless a session holds the latch and its server is announced. */
  readonly leader: string | null;
  readonly findings: readonly Finding[];
}

async function electionOf(
  reader: LensReader,
  path: string,
  { name, en, zh }: (typeof leaders)[number],
  discovery: Discovery,
): Promise<Election> {
  const holders = (await readElection(reader, path)).map((znode) => holderOf(utf8Text(znode), znode));
  const [first = null] = holders;
  const servers = discovery.roles.find((role) => role.name === name.toUpperCase());
  const from = [path, joinPath(discovery.path, name.toUpperCase())];
  const subject = { name };
  const common = {
    kind: name,
    subject,
    isDown: true,
    tone: 'danger',
    since: null,
    path,
    from,
    isBrief: true,
  } as const;
  const is = say(`Druid has no leading ${name}. ${en}`, `Druid 的 ${name} 没有 Leader。${zh}`);
  if (first === null) {
    const isStopped = servers === undefined ? discovery.isAll : hasChildren(servers) === false;
    const running = listSome(servers?.names ?? []);
    const ifNoneIsListed = isStopped
      ? say(`Start a ${name}, and read its log:`, `请启动 ${name} 并查看日志：`)
      : say(
          `Check whether a ${name} is running, and read its log.`,
          `请检查 ${name} 是否在运行，并查看日志。`,
        );
    const next = servers?.names.length
      ? say(
          `${running.en} is running, but is not taking part in the election. Read its log.`,
          `${running.zh} 正在运行，但没有参与选举。请查看它的日志。`,
        )
      : ifNoneIsListed;
    const command = harmless('bin/run-druid coordinator-overlord conf/druid/cluster/master', {
      'none is running': isStopped,
    });
    return { leader: null, findings: [{ ...common, is, next, command }] };
  }
  const findings = derivedFrom(
    [path],
    [
      ...withSubject(subject, lockFindings(reader, say(`The leading ${name}`, `${name} 的 Leader`), first)),
      ...persistentFindings(say(`A standby ${name}`, `有备用 ${name}`), holders.slice(1)),
    ],
  );
  if (first.session === 0n) return { leader: null, findings };
  // The latch has a URL, and the announcement has its host and port.
  const address = /^https?:\/\/([^/]+)/.exec(first.name)?.[1];
  if (address === undefined || !servers?.isAll || servers.names.includes(address))
    return { leader: first.name || '?', findings };
  const unannounced: Finding = {
    ...common,
    is: say(
      `The leading ${name} ${shorten(address)} is not announced`,
      `${name} 的 Leader ${shorten(address)} 未注册到服务发现`,
    ),
    next: say(
      'Other servers cannot discover it, and no other one can lead while it holds the latch. Check whether it is still running, and read its log.',
      '其他实例发现不了它；只要它还持有 latch，其他实例也无法成为 Leader。请检查它是否仍在运行，并查看日志。',
    ),
    command: null,
  };
  return { leader: null, findings: [unannounced, ...findings] };
}

async function announcementFindings(reader: LensReader, roles: readonly Role[]): Promise<Finding[]> {
  const lasting = roles.filter(({ name }) => name !== 'PEON');
  const lists = await readEach(reader, lasting, ({ path, names }) => readHolders(reader, path, names));
  const holders = lists.flat();
  return [
    ...persistentFindings(say('A server', '有 Druid 实例'), holders),
    ...loopbackFindings(
      holders.map((one) => ({ ...one, address: one.name })),
      'druid.host',
    ),
  ];
}

function emptyRoleFindings(roles: readonly Role[]): Finding[] {
  // Peons run only while there is a task, and leaders have findings of their own.
  const empty = roles.filter(
    (role) => hasChildren(role) === false && !['PEON', 'COORDINATOR', 'OVERLORD'].includes(role.name),
  );
  return empty.map(({ name, path }) => ({
    kind: `role ${name}`,
    subject: namedSubject('role', name),
    isDown: true,
    tone: 'warn',
    is: say(`Druid role ${shorten(name)} has no server`, `Druid 角色 ${shorten(name)} 没有实例`),
    next: say('This role was present earlier. Start its server again.', '此角色之前有实例，请重新启动。'),
    since: null,
    command: null,
    path,
    isBrief: true,
  }));
}

function serverFacts({ path, isAll, roles }: Discovery): Fact[] {
  const count = roles.reduce((sum, { names }) => sum + names.length, 0);
  if (count === 0 && !(isAll && roles.every((role) => role.isAll))) return [];
  const from = exactly(path, ...roles.map((role) => role.path));
  return [{ name: 'servers', label: say('Servers', '实例'), value: String(count), path, from }];
}

async function serverTable(reader: LensReader, discovery: Discovery): Promise<Table> {
  const servers = discovery.roles.flatMap(({ name, path, names }) =>
    names.map((server) => ({ name, server, path: joinPath(path, server) })),
  );
  const shown = servers.slice(0, 200);
  const stats = await reader.someStats(shown.map(({ path }) => path));
  return {
    name: 'servers',
    label: say('Servers', '实例'),
    columns: [say('Server', '实例'), say('Role', '角色'), say('Registered', '注册时间')],
    total: servers.length,
    rows: shown.map(({ name, server, path }, index): Cell[] => [
      { text: server, path },
      { text: name },
      { text: '', at: stats[index] ? createdAt(stats[index]) : undefined },
    ]),
    from: [discovery.path],
  };
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const paths = leaders.map(({ place }) => joinPath(root, place));
  const stats = await reader.someStats(paths);
  const discovery = await readDiscovery(reader, root);
  // ZooKeeper deletes an empty latch, because it is a container. The znode of its role remains.
  const isExpected = leaders.map(
    ({ name }, index) => stats[index] !== null || discovery.names.includes(name.toUpperCase()),
  );
  if (!isExpected.includes(true) || hasChildren(discovery) === false) return null;
  const facts: Fact[] = [];
  const findings: Finding[] = [];
  for (const [index, one] of leaders.entries()) {
    const path = paths[index]!;
    if (stats[index] === undefined) continue;
    const election = await ifRead(() => electionOf(reader, path, one, discovery), null);
    if (election === null) continue;
    if (isExpected[index]) findings.push(...election.findings);
    facts.push({
      name: one.name,
      label: one.name === 'coordinator' ? say('Coordinator', 'Coordinator') : say('Overlord', 'Overlord'),
      value: election.leader === null ? say('none', '无') : shorten(election.leader),
      path: stats[index] === null ? root : path,
      from: exactly(discovery.path, joinPath(discovery.path, one.name.toUpperCase())),
    });
  }
  const { roles } = discovery;
  const announcements = [...emptyRoleFindings(roles), ...(await announcementFindings(reader, roles))];
  return {
    title: root,
    facts: [...facts, ...serverFacts(discovery)],
    findings: [...findings, ...derivedFrom([discovery.path], announcements)],
    tables: [await serverTable(reader, discovery)],
    warnings: warningsOf(root, paths),
  };
}

export const druid: Lens = {
  system: 'druid',
  name: 'Druid',
  rootAt: (path, names) => (names.includes('internal-discovery') ? path : null),
  usualNames: ['druid'],
  owns: [
    'announcements',
    'coordinator',
    'indexer',
    'internal-discovery',
    'loadQueue',
    'overlord',
    'properties',
    'segments',
    'servedSegments',
  ],
  report,
};
