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
    zh: 'Segment 无法加载和均衡',
  },
  { name: 'overlord', place: 'overlord/_OVERLORD', en: 'No data is ingested', zh: '数据无法摄取' },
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
  roles: readonly Role[],
): Promise<Election> {
  const holders = (await readElection(reader, path)).map((znode) => holderOf(utf8Text(znode), znode));
  const [first = null] = holders;
  const servers = roles.find((role) => role.name === name.toUpperCase())?.servers ?? null;
  const common = { kind: name, tone: 'danger', since: null, path, isBrief: true } as const;
  const is = say(`Druid has no leading ${name}. ${en}`, `Druid 的 ${name} 没有 Leader。${zh}`);
  if (first === null) {
    const running = listSome(servers ?? []);
    const next = servers?.length
      ? say(
          `${running.en} is running, but is not taking part in the election. Read its log.`,
          `${running.zh} 正在运行，但没有参与选举。请查看它的日志。`,
        )
      : say(`Start a ${name}, and read its log:`, `请启动 ${name} 并查看日志：`);
    const command = harmless('bin/run-druid coordinator-overlord conf/druid/cluster/master', {
      'none is running': !servers?.length,
    });
    return { leader: null, findings: [{ ...common, is, next, command }] };
  }
  const findings = [
    ...lockFindings(reader, say(`The leading ${name}`, `${name} 的 Leader`), first),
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
  const lasting = roles.filter(({ name }) => name !== 'PEON').slice(0, 8);
  const lists = await Promise.all(
    lasting.map(({ path, servers }) => readHolders(reader, path, servers.slice(0, 100))),
  );
  const holders = lists.flat();
  return [
    ...persistentFindings(say('A server', '有 Druid 实例'), holders),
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
      is: say(`No server has the role ${names.en}`, `角色 ${names.zh} 没有实例`),
      next: say('This role was present earlier. Start its server again.', '此角色之前有实例，请重新启动。'),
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
        label: say('Servers', '实例'),
        value: String(servers.length),
        path: joinPath(root, 'internal-discovery'),
      },
    ],
    findings,
    tables: [
      {
        name: 'servers',
        label: say('Servers', '实例'),
        columns: [say('Server', '实例'), say('Role', '角色'), say('Registered', '注册时间')],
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
