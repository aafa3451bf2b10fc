import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { always, harmless } from '../command';
import {
  say,
  type Fact,
  type Finding,
  type LensReader,
  type LocalizedText,
  type SkippedCheck,
  type Znode,
} from '../lens';
import { countFacts, derivedFrom, exactly, hasChildren, readListing, type Listing } from '../listing';
import { listSome, shorten } from '../phrases';
import { lockFindings } from '../references';
import { withSubject } from '../subjects';
import { changedAt, createdAt, objectIn, textOf } from '../values';
import {
  allServers,
  downClauseOf,
  hostOf,
  readServers,
  serverIn,
  type Server,
  type Servers,
} from './servers';

/** Whether HBase can serve clients: its masters, its region servers and the region hbase:meta. */

interface Meta {
  readonly server: Server | null;
  readonly state: string;
  readonly since: number;
}

/** A field is null if its znode does not exist, and undefined if the znode was not read. */
interface State {
  readonly root: string;
  readonly master: Server | null | undefined;
  readonly masterStat: Stat | null | undefined;
  /** Whether a session holds the master's znode, or null if that is unknown. Commands need a master. */
  readonly hasMaster: boolean | null;
  readonly backups: Listing;
  readonly servers: Servers;
  readonly running: Stat | null | undefined;
  readonly metaNode: Znode | null | undefined;
  /** Null unless the znode has a valid value. */
  readonly meta: Meta | null;
}

/** A mask hides only the value, so the Stat still shows whether the znode exists. */
async function statOf(
  reader: LensReader,
  path: string,
  znode: Znode | null | undefined,
): Promise<Stat | null | undefined> {
  return znode === undefined ? (await reader.someStats([path]))[0] : znode && znode.stat;
}

/** Returns null if the znodes are not those of HBase. */
export async function readState(reader: LensReader, root: string): Promise<State | null> {
  const at = (name: string) => joinPath(root, name);
  const znodes = await reader.someZnodes(['hbaseid', 'master', 'running', 'meta-region-server'].map(at));
  const values = await Promise.all(znodes.map((znode) => objectIn(reader, znode ?? null)));
  if (!znodes.includes(undefined) && values.every((value) => value === null)) return null;
  const [, masterNode, runningNode, metaNode] = znodes;
  const [, master, , meta] = values;
  const named = masterNode && (serverIn(master?.['master']) ?? { text: '', startCode: null });
  const masterStat = await statOf(reader, at('master'), masterNode);
  return {
    root,
    master: masterStat === null ? null : named,
    masterStat,
    hasMaster: masterStat === undefined ? null : (masterStat?.ephemeralOwner ?? 0n) !== 0n,
    servers: await readServers(reader, root),
    backups: await readListing(reader, at('backup-masters')),
    running: await statOf(reader, at('running'), runningNode),
    metaNode,
    meta:
      meta && metaNode
        ? {
            server: serverIn(meta['server']),
            state: textOf(meta['state']) ?? '',
            since: changedAt(metaNode.stat),
          }
        : null,
  };
}

const isOpen = ({ state }: Meta): boolean => state === 'OPEN' || state === '';

/** Only a master moves the region, so it stays OPEN on a dead server. */
const metaDownClause = (meta: Meta, servers: Servers): LocalizedText | null =>
  meta.server !== null && isOpen(meta) ? downClauseOf(meta.server, servers) : null;

const masterSubject = { name: 'master' };
const metaSubject = { name: 'hbase:meta' };
const common = { since: null, isBrief: true } as const;

const shutDown = say('HBase is shut down', 'HBase 已关闭');
const noMaster = say('HBase has no active master', 'HBase 没有 Active Master');

const mayBeShutDown = ({ running, masterStat, backups }: State): boolean =>
  !running && !masterStat && backups.names.length === 0;

export function skippedChecks(state: State): SkippedCheck[] {
  const { running, masterStat, backups, hasMaster, servers, metaNode } = state;
  const hasServers = hasChildren(servers);
  if (mayBeShutDown(state)) {
    const isCertain = running === null && masterStat === null && backups.isAll;
    const subjects = hasServers === true ? [metaSubject] : [metaSubject, allServers];
    return isCertain ? subjects.map(({ name }) => ({ subject: name, why: shutDown })) : [];
  }
  if (metaNode !== null || (hasMaster !== false && hasServers !== false)) return [];
  const noServer = say('no region server is running', '没有正在运行的 RegionServer');
  return [{ subject: metaSubject.name, why: hasMaster === false ? noMaster : noServer }];
}

export function stateFindings(state: State): Finding[] {
  const { root, masterStat, backups, servers, running } = state;
  const from = [joinPath(root, 'running'), joinPath(root, 'master'), backups.path];
  // A shutdown explains all other findings, so they need a sign that there was none.
  if (mayBeShutDown(state)) {
    if (running === undefined || masterStat === undefined || !backups.isAll) return [];
    return [
      {
        kind: 'running',
        subject: masterSubject,
        isDown: true,
        tone: 'danger',
        is: shutDown,
        next: say('Start it:', '请启动 HBase：'),
        command: harmless('start-hbase.sh', always),
        path: root,
        from,
        ...common,
      },
    ];
  }
  const findings: Finding[] = [];
  if (masterStat === null)
    findings.push({
      kind: 'master',
      subject: masterSubject,
      isDown: true,
      tone: 'danger',
      is: noMaster,
      next:
        backups.names.length > 0
          ? say(
              `No backup master has taken over. Read the log of ${listSome(backups.names.map(hostOf)).en}.`,
              `备用 Master 没有接管。请查看 ${listSome(backups.names.map(hostOf)).zh} 的日志。`,
            )
          : say(
              'Regions of a failed server are not moved, and tables cannot be changed. Start a master:',
              '故障 RegionServer 上的 Region 不会迁移，也无法修改表。请启动 Master：',
            ),
      command: harmless('hbase-daemon.sh start master', {
        'no master is running': hasChildren(backups) === false,
      }),
      path: root,
      from,
      ...common,
    });
  if (hasChildren(servers) === false)
    findings.push({
      kind: 'servers',
      subject: allServers,
      isDown: true,
      tone: 'danger',
      is: say('No region server is running', '没有正在运行的 RegionServer'),
      next: say('Start them on their hosts:', '请在各主机上启动 RegionServer：'),
      command: harmless('hbase-daemon.sh start regionserver', always),
      path: servers.path,
      from: [...from, servers.path],
      ...common,
    });
  const metaSources = [...from, servers.path, joinPath(root, 'meta-region-server')];
  return [...findings, ...derivedFrom(metaSources, [...unservedMeta(state), ...unlocatedMeta(state)])];
}

function unservedMeta({ root, hasMaster, servers, meta }: State): Finding[] {
  if (meta === null) return [];
  const metaHost = meta.server?.text ?? '';
  const downClause = metaDownClause(meta, servers);
  const isGone = downClause !== null;
  if (!isGone && isOpen(meta)) return [];
  return [
    {
      kind: 'meta',
      subject: metaSubject,
      isDown: true,
      tone: 'danger',
      is: isGone
        ? say(
            `The region hbase:meta is on ${shorten(metaHost)}, ${downClause.en}, so clients cannot find any table`,
            `hbase:meta 所在的 ${shorten(metaHost)} ${downClause.zh}，客户端找不到任何表`,
          )
        : say(
            `The region hbase:meta is in the state ${shorten(meta.state)}, so clients cannot find any table`,
            `hbase:meta 的 Region 处于 ${shorten(meta.state)} 状态，客户端找不到任何表`,
          ),
      next: say(
        'An active master normally assigns it to a running region server. If it does not, assign it with HBCK2:',
        'Active Master 通常会把它分配给运行中的 RegionServer。如果一直没有分配，请用 HBCK2 手动分配：',
      ),
      command: harmless('hbase hbck -j hbase-hbck2.jar assigns 1588230740', {
        'a master is active': hasMaster,
        'a region server is running': hasChildren(servers),
      }),
      path: joinPath(root, 'meta-region-server'),
      ...common,
      since: isGone ? null : meta.since,
    },
  ];
}

function unlocatedMeta({ root, hasMaster, metaNode, servers }: State): Finding[] {
  if (metaNode !== null || !hasMaster || !hasChildren(servers)) return [];
  return [
    {
      kind: 'meta',
      subject: metaSubject,
      tone: 'warn',
      is: say('The location of hbase:meta is not in ZooKeeper', 'ZooKeeper 中没有 hbase:meta 的位置'),
      next: say(
        'Clients that look it up here cannot find any table. The master’s log shows whether it is still initializing.',
        '通过 ZooKeeper 定位 hbase:meta 的客户端找不到任何表。可从 Master 的日志查看是否仍在初始化。',
      ),
      since: null,
      command: null,
      path: root,
      isBrief: true,
    },
  ];
}

export function masterFindings(reader: LensReader, { root, master, masterStat }: State): Finding[] {
  if (!masterStat) return [];
  const path = joinPath(root, 'master');
  const holder = { name: master?.text ?? '', path, session: masterStat.ephemeralOwner };
  return derivedFrom(
    [path],
    withSubject(masterSubject, lockFindings(reader, say('The active master', 'Active Master'), holder)),
  );
}

const none = say('none', '无');

function masterFacts({ root, master, masterStat, hasMaster, backups }: State): Fact[] {
  if (master === undefined) return [];
  const path = joinPath(root, 'master');
  return [
    {
      name: 'master',
      label: say('Active master', 'Active Master'),
      value: hasMaster ? master!.text : none,
      path: master === null ? backups.path : path,
      since: hasMaster ? createdAt(masterStat!) : undefined,
      from: [path],
    },
  ];
}

function metaFacts({ root, servers, metaNode, meta }: State): Fact[] {
  if (metaNode === undefined) return [];
  const isServed = meta?.server && isOpen(meta) && metaDownClause(meta, servers) === null;
  return [
    {
      name: 'meta',
      label: say('hbase:meta', 'hbase:meta'),
      value: isServed ? meta.server.text : meta === null ? '' : none,
      from: exactly(joinPath(root, 'meta-region-server'), servers.path),
    },
  ];
}

export const stateFacts = (state: State): Fact[] => [
  ...masterFacts(state),
  ...countFacts('backupMasters', say('Backup masters', '备用 Master'), state.backups),
  ...countFacts('servers', say('Region servers', 'RegionServer'), state.servers),
  ...metaFacts(state),
];
