import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { harmless } from '../command';
import { say, type Cell, type Finding, type Lens, type LensReader, type Report } from '../lens';
import { createdAt, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';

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

const numberIn = (name: string): number => Number(/(\d{10})$/.exec(name)?.[1] ?? 0);

async function leaderAt(reader: LensReader, path: string): Promise<string | null> {
  const names = (await reader.children(path)) ?? [];
  const [first] = [...names].sort((left, right) => numberIn(left) - numberIn(right));
  if (first === undefined) return null;
  const [znode = null] = await reader.znodes([joinPath(path, first)]);
  return znode === null ? null : utf8Text(znode) || '?';
}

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

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const paths = leaders.map(({ place }) => joinPath(root, place));
  const stats = await reader.stats(paths);
  const roles = await readRoles(reader, root);
  // ZooKeeper deletes an empty latch, because it is a container. The znode of its role remains.
  const isExpected = leaders.map(
    ({ name }, index) =>
      stats[index] !== null ||
      roles.some((role) => role.name === name.toUpperCase() && role.servers.length === 0),
  );
  if (!isExpected.includes(true) || roles.length === 0) return null;
  const found = await Promise.all(paths.map((path) => leaderAt(reader, path)));
  // Peons run only while there is a task, and leaders have findings of their own.
  const empty = roles.filter(
    ({ name, servers }) => servers.length === 0 && !['PEON', 'COORDINATOR', 'OVERLORD'].includes(name),
  );
  const findings = leaders.flatMap(({ name, en, zh }, index): Finding[] =>
    found[index] !== null || !isExpected[index]
      ? []
      : [
          {
            kind: name,
            tone: 'danger',
            is: say(`Druid has no leading ${name}. ${en}`, `Druid 没有担任 Leader 的 ${name}。${zh}`),
            next: say(`Start a ${name}, and read its log:`, `请启动一个 ${name}，并查看其日志：`),
            since: null,
            command: harmless('bin/run-druid coordinator-overlord conf/druid/cluster/master'),
            path: paths[index]!,
            isBrief: true,
          },
        ],
  );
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
