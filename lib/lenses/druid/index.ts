import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { harmless } from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report } from '../lens';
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

/** Druid's leaders and servers, based on docs/design/zookeeper.md and CuratorDruidNodeAnnouncer. */

const leaders = [
  {
    name: 'coordinator',
    place: 'coordinator/_COORDINATOR',
    en: 'Segments are not loaded or balanced',
    zh: 'segment 不会被加载或均衡',
  },
  { name: 'overlord', place: 'overlord/_OVERLORD', en: 'No data is ingested', zh: '不会摄取数据' },
] as const;

interface Role {
  readonly name: string;
  readonly path: string;
  readonly servers: readonly string[];
}

async function readRoles(reader: LensReader, root: string): Promise<Role[]> {
  const parent = joinPath(root, 'internal-discovery');
  const names = (await reader.children(parent)) ?? [];
  return Promise.all(
    names.map(async (name) => {
      const path = joinPath(parent, name);
      return { name, path, servers: (await reader.children(path)) ?? [] };
    }),
  );
}

const timeOf = (stat: Stat | null | undefined): number | undefined =>
  stat === null || stat === undefined ? undefined : createdAt(stat);

const warningsOf = (root: string, paths: readonly string[]): Report['warnings'] => [
  {
    at: joinPath(root, 'internal-discovery/**'),
    tone: 'danger',
    text: say(
      'Without this znode, other Druid servers stop using this one, although it is still running. Stop its process instead.',
      'Druid 的其他服务器将不再使用此服务器，尽管它仍在运行。请改为停止其进程。',
    ),
    command: null,
  },
  ...paths.map((path) => ({
    at: `${path}/**`,
    tone: 'warn' as const,
    text: say(
      'Without this znode, Druid elects another leader.',
      '没有此 znode，Druid 会选举另一个 Leader。',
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
  roles: readonly Role[],
): Promise<Election> {
  const holders = (await readElection(reader, path)).map((znode) => holderOf(utf8Text(znode), znode));
  const [first = null] = holders;
  const servers = roles.find((role) => role.name === name.toUpperCase())?.servers ?? null;
  const common = { kind: name, tone: 'danger', since: null, path, isBrief: true } as const;
  const is = say(`Druid has no leading ${name}. ${en}`, `Druid 没有担任 Leader 的 ${name}。${zh}`);
  if (first === null) {
    const running = listSome(servers ?? []);
    const next = servers?.length
      ? say(
          `${running.en} is running, but is not taking part in the election. Read its log.`,
          `${running.zh} 正在运行，但没有参与选举。请查看其日志。`,
        )
      : say(`Start a ${name}, and read its log:`, `请启动一个 ${name}，并查看其日志：`);
    const command = harmless('bin/run-druid coordinator-overlord conf/druid/cluster/master', {
      'none is running': !servers?.length,
    });
    return { leader: null, findings: [{ ...common, is, next, command }] };
  }
  const findings = [
    ...lockFindings(reader, say(`The leading ${name}`, `担任 Leader 的 ${name}`), first),
    ...persistentFindings(say(`A standby ${name}`, `有备用 ${name}`), holders.slice(1)),
  ];
  if (first.session === 0n) return { leader: null, findings };
  // The latch has a URL, and the announcement has its host and port.
  const address = /^https?:\/\/([^/]+)/.exec(first.name)?.[1];
  if (address === undefined || servers?.includes(address) !== false)
    return { leader: first.name || '?', findings };
  const unannounced: Finding = {
    ...common,
    is: say(
      `The leading ${name} ${shorten(address)} is not announced`,
      `担任 Leader 的 ${name} ${shorten(address)} 未公布自己`,
    ),
    next: say(
      'Other servers cannot discover it, and no other one can lead while it holds the latch. Check whether it is still running, and read its log.',
      '其他服务器无法发现它，而只要它持有 latch，其他服务器就无法成为 Leader。请检查它是否仍在运行，并查看其日志。',
    ),
    command: null,
  };
  return { leader: null, findings: [unannounced, ...findings] };
}

async function announcementFindings(reader: LensReader, roles: readonly Role[]): Promise<Finding[]> {
  const lasting = roles.filter(({ name }) => name !== 'PEON').slice(0, 8);
  const lists = await Promise.all(
    lasting.map(({ path, servers }) => readHolders(reader, path, servers.slice(0, 100))),
  );
  const holders = lists.flat();
  return [
    ...persistentFindings(say('A server', '有服务器'), holders),
    ...loopbackFindings(
      holders.map((one) => ({ ...one, address: one.name })),
      'druid.host',
    ),
  ];
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const paths = leaders.map(({ place }) => joinPath(root, place));
  const stats = await reader.stats(paths);
  const roles = await readRoles(reader, root);
  // ZooKeeper deletes an empty latch, because it is a container. The znode of its role remains.
  const isExpected = leaders.map(
    ({ name }, index) => stats[index] !== null || roles.some((role) => role.name === name.toUpperCase()),
  );
  if (!isExpected.includes(true) || roles.length === 0) return null;
  const elections = await Promise.all(
    leaders.map((one, index) => electionOf(reader, paths[index]!, one, roles)),
  );
  const found = elections.map(({ leader }) => leader);
  // Peons run only while there is a task, and leaders have findings of their own.
  const empty = roles.filter(
    ({ name, servers }) => servers.length === 0 && !['PEON', 'COORDINATOR', 'OVERLORD'].includes(name),
  );
  const findings = elections.flatMap((one, index) => (isExpected[index] ? one.findings : []));
  const names = listSome(empty.map(({ name }) => name));
  if (empty.length > 0)
    findings.push({
      kind: 'roles',
      tone: 'warn',
      is: say(`No server has the role ${names.en}`, `没有服务器担任角色 ${names.zh}`),
      next: say(
        'This role was present earlier. Start its server again.',
        '之前曾有服务器担任。请重新启动它。',
      ),
      since: null,
      command: null,
      path: empty[0]!.path,
      isBrief: true,
    });
  findings.push(...(await announcementFindings(reader, roles)));
  const servers = roles.flatMap(({ name, path, servers: own }) =>
    own.map((server) => ({ name, server, path: joinPath(path, server) })),
  );
  const znodes = await reader.stats(servers.slice(0, 200).map(({ path }) => path));
  return {
    title: root,
    facts: [
      ...leaders.map(({ name }, index) => ({
        name,
        label: name === 'coordinator' ? say('Coordinator', 'Coordinator') : say('Overlord', 'Overlord'),
        value: found[index] === null ? say('none', '无') : shorten(found[index]!),
        path: stats[index] === null ? root : paths[index]!,
      })),
      {
        name: 'servers',
        label: say('Servers', '服务器'),
        value: String(servers.length),
        path: joinPath(root, 'internal-discovery'),
      },
    ],
    findings,
    tables: [
      {
        name: 'servers',
        label: say('Servers', '服务器'),
        columns: [say('Server', '服务器'), say('Role', '角色'), say('Registered', '注册时间')],
        total: servers.length,
        rows: servers
          .slice(0, 200)
          .map(({ name, server, path }, index): Cell[] => [
            { text: server, path },
            { text: name },
            { text: '', at: timeOf(znodes[index]) },
          ]),
      },
    ],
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
  readsMax: 2_000,
  report,
};
