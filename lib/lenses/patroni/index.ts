import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Cell, type Lens, type LensReader, type Report } from '../lens';
import {
  changedAt,
  createdAt,
  fieldsIn,
  isTrue,
  jsonOf,
  listOf,
  numberOf,
  utf8Text,
  textOf,
} from '../values';
import { bytes, shorten } from '../phrases';
import {
  lagOf,
  leaderless,
  memberFindings,
  missingMembers,
  modeFindings,
  warningsOf,
  type Cluster,
  type Member,
} from './findings';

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

async function readMembers(reader: LensReader, root: string): Promise<Member[]> {
  const parent = joinPath(root, 'members');
  const names = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(names.map((name) => joinPath(parent, name)));
  const members: Member[] = [];
  for (const znode of znodes) {
    if (znode === null) continue;
    const fields = await fieldsIn(reader, znode);
    members.push({
      name: nodeName(znode.path),
      path: znode.path,
      state: textOf(fields['state']) ?? '',
      role: textOf(fields['role']) ?? '',
      timeline: numberOf(fields['timeline']),
      location: numberOf(fields['replay_lsn']) ?? numberOf(fields['xlog_location']),
      pendingRestart: isTrue(fields['pending_restart']),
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
    label: say('Members', '成员'),
    columns: [
      say('Member', '成员'),
      say('Host', '主机'),
      say('Role', '角色'),
      say('State', '状态'),
      say('Timeline', '时间线'),
      say('Behind', '落后'),
      say('Since', '自'),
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

async function report(reader: LensReader, root: string): Promise<Report | null> {
  const [configNode = null, leaderNode = null, history = null] = await reader.znodes(
    ['config', 'leader', 'history'].map((name) => joinPath(root, name)),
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
    members,
    end: await endOfLog(reader, root),
  };
  const failovers = listOf(jsonOf(utf8Text(history)));
  return {
    title: nodeName(root),
    facts: [
      { name: 'cluster', label: say('Cluster', '集群'), value: cluster.scope, path: root },
      {
        name: 'leader',
        label: say('Leader', 'Leader'),
        value: cluster.leader ?? say('none', '无'),
        path: joinPath(root, 'leader'),
        since: leaderNode === null ? undefined : createdAt(leaderNode.stat),
      },
      {
        name: 'members',
        label: say('Members', '成员'),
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
        label: say('Leader changes', 'Leader 更换次数'),
        value: String(failovers.length),
        path: joinPath(root, 'history'),
      },
    ],
    findings: [
      ...(cluster.leader === null ? [leaderless(cluster)] : []),
      ...(await missingMembers(reader, cluster)),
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
  owns: known,
  readsMax: 2_000,
  report,
};
