import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Cell, type Lens, type LensReader, type Report } from '../lens';
import {
  changedAt,
  createdAt,
  fieldsIn,
  fieldsOf,
  isTrue,
  jsonOf,
  listOf,
  numberOf,
  utf8Text,
  textOf,
  type Fields,
} from '../values';
import { bytes, shorten } from '../phrases';
import { addressFindings, persistentFindings } from '../references';
import { lagOf, leaderOf, type Cluster, type Member } from './cluster';
import { memberFindings, missingMembers, modeFindings, warningsOf } from './findings';
import { leaderFindings } from './leader';

/** Patroni's state of one PostgreSQL cluster, based on patroni/dcs/{__init__,zookeeper}.py and patroni/ha.py. */

const known = [
  'config',
  'failover',
  'failsafe',
  'history',
  'initialize',
  'leader',
  'members',
  'optime',
  'status',
  'sync',
];
/** Extracts the host from a URL such as `postgres://10.0.0.1:5432/postgres`. */
const hostIn = (url: string): string => /^[a-z]+:\/\/(?:[^@/]*@)?([^/?]+)/.exec(url)?.[1] ?? '';

/** Patroni 3.1 and later report `replication_state` while a replica receives the log. */
function isDetached(fields: Fields): boolean {
  const [major = 0, minor = 0] = (textOf(fields['version']) ?? '').split('.', 2).map(Number);
  const isReported = major > 3 || (major === 3 && minor >= 1);
  return (
    isReported &&
    fields['state'] === 'running' &&
    fields['role'] === 'replica' &&
    !fields['replication_state']
  );
}

async function readMembers(reader: LensReader, root: string): Promise<Member[]> {
  const parent = joinPath(root, 'members');
  const names = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(names.map((name) => joinPath(parent, name)));
  const members: Member[] = [];
  for (const znode of znodes) {
    if (znode === null) continue;
    const fields = await fieldsIn(reader, znode);
    const tags = fieldsOf(fields['tags']) ?? {};
    members.push({
      name: nodeName(znode.path),
      path: znode.path,
      state: textOf(fields['state']) ?? '',
      role: textOf(fields['role']) ?? '',
      timeline: numberOf(fields['timeline']),
      location: numberOf(fields['replay_lsn']) ?? numberOf(fields['xlog_location']),
      pendingRestart: isTrue(fields['pending_restart']),
      isExcluded: isTrue(tags['nofailover'] ?? (numberOf(tags['failover_priority']) ?? 1) <= 0),
      isDetached: isDetached(fields),
      host: hostIn(textOf(fields['conn_url']) ?? ''),
      since: createdAt(znode.stat),
      session: znode.stat.ephemeralOwner,
    });
  }
  return members;
}

function memberTable(cluster: Cluster): Report['tables'][number] {
  const { members, leader } = cluster;
  return {
    name: 'members',
    label: say('Members', '实例'),
    columns: [
      say('Member', '实例'),
      say('Host', '主机'),
      say('Role', '角色'),
      say('State', '状态'),
      say('Timeline', '时间线'),
      say('Behind', '落后量'),
      say('Since', '起始时间'),
    ],
    total: members.length,
    rows: members.map((member): Cell[] => [
      { text: member.name, path: member.path, session: member.session },
      { text: member.host },
      { text: member.role, tone: member.name === leader ? 'good' : undefined },
      { text: member.state },
      { text: String(member.timeline ?? '') },
      { text: member.name === leader || member.location === null ? '' : bytes(lagOf(cluster, member)) },
      { text: '', at: member.since },
    ]),
  };
}

async function endOfLog(reader: LensReader, root: string): Promise<number | null> {
  const [status = null, optime = null] = await reader.znodes([
    joinPath(root, 'status'),
    joinPath(root, 'optime/leader'),
  ]);
  return numberOf((await fieldsIn(reader, status))['optime']) ?? numberOf(utf8Text(optime));
}

async function readSync(reader: LensReader, root: string, config: Fields): Promise<Cluster['sync']> {
  const [znode = null] = await reader.znodes([joinPath(root, 'sync')]);
  const fields = await fieldsIn(reader, znode);
  const standbys = (textOf(fields['sync_standby']) ?? '').toLowerCase().split(',');
  return {
    isOn:
      isTrue(config['synchronous_mode']) ||
      ['on', 'quorum'].includes(textOf(config['synchronous_mode']) ?? ''),
    leader: (textOf(fields['leader']) ?? '').toLowerCase(),
    standbys: standbys.map((name) => name.trim()).filter((name) => name !== '' && name !== '*'),
    changedAt: znode === null ? null : changedAt(znode.stat),
  };
}

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const [configNode = null, leaderNode = null, history = null, failsafe = null, initialize = null] =
    await reader.znodes(
      ['config', 'leader', 'history', 'failsafe', 'initialize'].map((name) => joinPath(root, name)),
    );
  const config = await fieldsIn(reader, configNode);
  const members = await readMembers(reader, root);
  const isPatroni =
    (config['ttl'] !== undefined && config['loop_wait'] !== undefined) ||
    members.some(({ host, role }) => host !== '' && role !== '');
  if (!isPatroni) return null;
  const leader = utf8Text(leaderNode).trim();
  const cluster: Cluster = {
    root,
    scope: shorten(nodeName(root)),
    config,
    configChangedAt: configNode === null ? null : changedAt(configNode.stat),
    leader: leader === '' ? null : leader,
    leaderSession: leaderNode?.stat.ephemeralOwner ?? null,
    members,
    missing: Object.keys(await fieldsIn(reader, failsafe)).filter(
      (name) => !members.some((one) => one.name === name),
    ),
    isInitialized: initialize !== null,
    sync: await readSync(reader, root, config),
    end: await endOfLog(reader, root),
  };
  const leading = cluster.leaderSession === 0n ? null : leaderOf(cluster);
  const failovers = listOf(jsonOf(utf8Text(history)));
  return {
    title: nodeName(root),
    facts: [
      { name: 'cluster', label: say('Cluster', '集群'), value: cluster.scope, path: root },
      {
        name: 'leader',
        label: say('Leader', 'Leader'),
        value: leading?.name ?? say('none', '无'),
        path: joinPath(root, 'leader'),
        since: leaderNode === null || leading === null ? undefined : createdAt(leaderNode.stat),
      },
      {
        name: 'members',
        label: say('Members', '实例'),
        value: String(members.length),
        path: joinPath(root, 'members'),
      },
      {
        name: 'timeline',
        label: say('Timeline', '时间线'),
        value: String(Math.max(0, ...members.map(({ timeline }) => timeline ?? 0))),
      },
      {
        name: 'failovers',
        label: say('Leader changes', 'Leader 切换次数'),
        value: String(failovers.length),
        path: joinPath(root, 'history'),
      },
    ],
    findings: [
      ...leaderFindings(reader, cluster),
      ...missingMembers(cluster),
      ...persistentFindings(say('A member', '有 Patroni 实例'), members),
      ...addressFindings(
        members.map((one) => ({ ...one, address: one.host })),
        'postgresql.connect_address',
      ),
      ...members.flatMap((member) => memberFindings(cluster, member)),
      ...(await modeFindings(reader, cluster)),
    ],
    tables: [memberTable(cluster)],
    warnings: warningsOf(cluster),
  };
}

export const patroni: Lens = {
  system: 'patroni',
  name: 'Patroni',
  rootAt: (path, names) =>
    path !== '/' &&
    (names.every((name) => known.includes(name)) ||
      (names.includes('members') && names.includes('initialize'))) &&
    names.some((name) => ['config', 'members', 'initialize'].includes(name))
      ? path
      : null,
  usualNames: ['service'],
  owns: known,
  readsMax: 2_000,
  report,
};
