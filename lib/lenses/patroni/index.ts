import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Cell, type Fact, type Lens, type LensReader, type Report, type Znode } from '../lens';
import { derivedFrom, readListing } from '../listing';
import { ifRead } from '../unread';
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
import { goneUnless } from '../subjects';
import { hasAllMembers, hasLeader, lagOf, pathsIn, type Cluster, type Member } from './cluster';
import { memberFindings, missingMembers, modeFindings, warningsOf } from './findings';
import { leaderFindings } from './leader';
import { skippedChecks } from './skipped';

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
const rowsMax = 200;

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

async function readMembers(
  reader: LensReader,
  root: string,
): Promise<Pick<Cluster, 'members' | 'unreadMembers'>> {
  const { path, names, isAll } = await readListing(reader, joinPath(root, 'members'));
  const znodes = await reader.someZnodes(names.map((name) => joinPath(path, name)));
  const members: Member[] = [];
  for (const znode of znodes) {
    if (!znode) continue;
    await reader.yieldIfDue();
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
  return { members, unreadMembers: isAll ? names.filter((_, index) => znodes[index] === undefined) : null };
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
    from: pathsIn(cluster, 'members', 'leader', 'status', 'optime'),
    rows: members.slice(0, rowsMax).map((member): Cell[] => [
      { text: member.name, path: member.path, session: member.session },
      { text: member.host },
      { text: member.role, tone: member.name === leader ? 'good' : undefined },
      { text: member.state },
      { text: String(member.timeline ?? '') },
      {
        text:
          member.name === leader || member.location === null || cluster.end === null
            ? ''
            : bytes(lagOf(cluster, member)),
      },
      { text: '', at: member.since },
    ]),
  };
}

async function endOfLog(reader: LensReader, root: string): Promise<number | null> {
  const [status, optime = null] = await reader.someZnodes([
    joinPath(root, 'status'),
    joinPath(root, 'optime/leader'),
  ]);
  // An upgrade leaves an outdated position in the older znode.
  if (status === undefined) return null;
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

async function readMissing(
  reader: LensReader,
  root: string,
  { members, unreadMembers }: Pick<Cluster, 'members' | 'unreadMembers'>,
): Promise<string[] | null> {
  const [failsafe] = await reader.someZnodes([joinPath(root, 'failsafe')]);
  if (failsafe === undefined || unreadMembers === null) return null;
  const registered = new Set([...members.map(({ name }) => name), ...unreadMembers]);
  return Object.keys(await fieldsIn(reader, failsafe)).filter((name) => !registered.has(name));
}

/** `lock` and `history` are undefined if they are unread. */
function factsOf(
  cluster: Cluster,
  lock: Znode | null | undefined,
  history: Znode | null | undefined,
): Fact[] {
  const { root, members, unreadMembers } = cluster;
  const membersPath = joinPath(root, 'members');
  const isLed = cluster.leaderSession === 0n ? false : hasLeader(cluster);
  const count = members.length + (unreadMembers?.length ?? 0);
  const timeline = members.reduce((highest, one) => Math.max(highest, one.timeline ?? 0), 0);
  const facts: Fact[] = [
    { name: 'cluster', label: say('Cluster', '集群'), value: cluster.scope, path: root, from: [] },
  ];
  if (isLed !== null)
    facts.push({
      name: 'leader',
      label: say('Leader', 'Leader'),
      value: isLed ? cluster.leader! : say('none', '无'),
      path: joinPath(root, 'leader'),
      since: isLed && lock ? createdAt(lock.stat) : undefined,
      from: [],
    });
  if (count > 0 || unreadMembers !== null)
    facts.push({
      name: 'members',
      label: say('Members', '实例'),
      value: String(count),
      path: membersPath,
      from: unreadMembers === null ? [membersPath] : [],
    });
  if (timeline > 0 || hasAllMembers(cluster))
    facts.push({
      name: 'timeline',
      label: say('Timeline', '时间线'),
      value: String(timeline),
      from: [membersPath],
    });
  if (history !== undefined)
    facts.push({
      name: 'failovers',
      label: say('Leader changes', 'Leader 切换次数'),
      value: String(listOf(jsonOf(utf8Text(history))).length),
      path: joinPath(root, 'history'),
      from: [],
    });
  return facts;
}

async function report(reader: LensReader, root: string, wasSeen: boolean): Promise<Report | null> {
  const [configNode, lock, history] = await reader.someZnodes(
    ['config', 'leader', 'history'].map((name) => joinPath(root, name)),
  );
  const [initialize] = await reader.someStats([joinPath(root, 'initialize')]);
  const config = configNode === undefined ? null : await fieldsIn(reader, configNode);
  const registered = await readMembers(reader, root);
  const { members, unreadMembers } = registered;
  const isPatroni =
    (config?.['ttl'] !== undefined && config['loop_wait'] !== undefined) ||
    members.some(({ host, role }) => host !== '' && role !== '');
  const isInDoubt = config === null || unreadMembers?.length !== 0;
  if (!isPatroni && !(isInDoubt && (wasSeen || initialize))) return null;
  const leader = utf8Text(lock ?? null).trim();
  const cluster: Cluster = {
    root,
    scope: shorten(nodeName(root)),
    config,
    configChangedAt: configNode ? changedAt(configNode.stat) : null,
    leader: leader === '' ? null : leader,
    leaderSession: lock?.stat.ephemeralOwner ?? null,
    isLockRead: lock !== undefined,
    ...registered,
    missing: await readMissing(reader, root, registered),
    isInitialized: initialize === undefined ? null : initialize !== null,
    sync: config && (await ifRead(() => readSync(reader, root, config), null)),
    end: await endOfLog(reader, root),
  };
  const announced = members.map((one) => ({ ...one, address: one.host }));
  return {
    title: nodeName(root),
    facts: factsOf(cluster, lock, history),
    findings: [
      ...leaderFindings(reader, cluster),
      ...missingMembers(cluster),
      ...derivedFrom(pathsIn(cluster, 'members'), [
        ...persistentFindings(say('A member', '有 Patroni 实例'), members),
        ...addressFindings(announced, 'postgresql.connect_address'),
      ]),
      ...members.flatMap((member) => memberFindings(cluster, member)),
      ...(await modeFindings(reader, cluster)),
    ],
    skipped: skippedChecks(cluster),
    isGone: hasAllMembers(cluster)
      ? goneUnless(
          'member',
          members.map(({ name }) => name),
        )
      : undefined,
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
  report,
};
