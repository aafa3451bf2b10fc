import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, shell } from '../command';
import { say, type Finding, type LensReader, type LocalizedText, type Warning } from '../lens';
import { changedAt, fieldsIn, isTrue, textOf } from '../values';
import { bytes, listSome, shorten } from '../phrases';
import { withSubject } from '../subjects';
import {
  hasAllMembers,
  hasData,
  hasLeader,
  isCandidate,
  isPrimary,
  isRunning,
  lagMaxOf,
  lagOf,
  leaderOf,
  memberSubject,
  pathsIn,
  type Cluster,
  type Member,
} from './cluster';

/** Problems of a Patroni cluster, and warnings about manual changes (patroni/ha.py). */

const busyStates = [
  'starting',
  'creating replica',
  'initializing new cluster',
  'running custom bootstrap script',
  '',
];

function stateFindings(cluster: Cluster, member: Member): Finding[] {
  const { scope, leader, members } = cluster;
  const name = shorten(member.name);
  const common = { since: null, path: member.path, from: [member.path], isBrief: true } as const;
  const restart = harmless(shell`patronictl restart ${scope} ${member.name}`, {
    'the member has data': hasData(member),
  });
  const findings: Finding[] = [];
  // If no member has data, the finding about the leader explains their states.
  if (!isRunning(member) && !busyStates.includes(member.state) && members.some(hasData))
    findings.push({
      kind: `state ${member.name}`,
      isDown: true,
      tone: member.name === leader ? 'danger' : 'warn',
      is: say(
        `${scope}: ${member.name === leader ? 'the leader ' : ''}${name} is in the state “${shorten(member.state)}”`,
        `${scope}：${member.name === leader ? 'Leader ' : ''}${name} 的状态为“${shorten(member.state)}”`,
      ),
      next: hasData(member)
        ? say(
            'Read the PostgreSQL log there. To start it again:',
            '请查看该实例的 PostgreSQL 日志。重新启动实例：',
          )
        : say(
            'Its data directory is empty. Patroni’s log there shows why it has no copy yet.',
            '数据目录为空。还没有同步到数据的原因见该实例的 Patroni 日志。',
          ),
      command: restart,
      ...common,
      from: hasData(member) ? [member.path] : pathsIn(cluster, 'members'),
    });
  if (member.pendingRestart)
    findings.push({
      kind: `restart ${member.name}`,
      tone: 'note',
      is: say(
        `${scope}: ${name} needs a restart to use new settings`,
        `${scope}：${name} 需要重启，新配置才能生效`,
      ),
      next: say('Until then it uses the old ones. To restart it:', '重启前仍使用旧配置。重启实例：'),
      command: restart,
      ...common,
    });
  return findings;
}

function replicationFindings(cluster: Cluster, member: Member): Finding[] {
  const { scope } = cluster;
  const leader = leaderOf(cluster);
  const mayBeLeader = cluster.isLockRead ? member === leader : member.role !== 'replica';
  if (mayBeLeader || isPrimary(member)) return [];
  const name = shorten(member.name);
  const from = pathsIn(cluster, 'leader', 'members', 'config', 'status', 'optime');
  const common = { since: null, path: member.path, from, isBrief: true } as const;
  const findings: Finding[] = [];
  const timeline = leader?.timeline ?? null;
  const lag = lagOf(cluster, member);
  const lagMax = lagMaxOf(cluster);
  const rebuild = destructive(
    shell`patronictl reinit ${scope} ${member.name}`,
    say(
      'It empties the member’s data directory. After a failover, that may hold the only copy of the last commits. Copy the directory first.',
      '执行后会清空实例的数据目录。故障转移后，最后提交的事务可能只存在于这个目录中。请先备份目录。',
    ),
    { 'the leader is running': leader !== null && isRunning(leader) },
  );
  if (member.timeline !== null && timeline !== null && member.timeline !== timeline)
    findings.push({
      kind: `timeline ${member.name}`,
      tone: 'warn',
      is: say(
        `${scope}: ${name} is on timeline ${member.timeline}, the leader on ${timeline}`,
        `${scope}：${name} 位于时间线 ${member.timeline}，Leader 位于 ${timeline}`,
      ),
      next: say(
        'Read the PostgreSQL log there. If it does not follow soon, reinitialize it:',
        '请查看该实例的 PostgreSQL 日志。如果迟迟没有跟上，请重新初始化：',
      ),
      command: rebuild,
      ...common,
    });
  else if (lag > lagMax)
    findings.push({
      kind: `lag ${member.name}`,
      tone: 'warn',
      is: say(
        `${scope}: ${name} is ${bytes(lag)} behind, too far to become leader (maximum_lag_on_failover is ${bytes(lagMax)})`,
        `${scope}：${name} 落后 ${bytes(lag)}，无法成为 Leader（maximum_lag_on_failover 为 ${bytes(lagMax)}）`,
      ),
      next: say(
        'Check its disk, its network and long queries. If it does not catch up, reinitialize it:',
        '请检查磁盘、网络和长查询。如果一直追不上，请重新初始化：',
      ),
      command: rebuild,
      ...common,
    });
  else if (member.isDetached && leader !== null && isRunning(leader))
    findings.push({
      kind: `streaming ${member.name}`,
      tone: 'warn',
      is: say(
        `${scope}: ${name} is running, but not streaming from the leader`,
        `${scope}：${name} 正在运行，但没有与 Leader 建立流复制`,
      ),
      next: say('The PostgreSQL log there shows why.', '原因见该实例的 PostgreSQL 日志。'),
      command: null,
      ...common,
    });
  return findings;
}

export const memberFindings = (cluster: Cluster, member: Member): Finding[] =>
  withSubject(memberSubject(cluster, member.name), [
    ...stateFindings(cluster, member),
    ...replicationFindings(cluster, member),
  ]);

/** Whether it is certain that no member is registered. */
const isEmpty = (cluster: Cluster): boolean => hasAllMembers(cluster) && cluster.members.length === 0;

export function missingMembers(cluster: Cluster): Finding[] {
  const { root, scope, missing } = cluster;
  const next = isEmpty(cluster)
    ? say('No member is running. Start the last leader first.', '没有正在运行的实例。请先启动上一任 Leader。')
    : say(
        'Start Patroni there, or check its connection to ZooKeeper.',
        '请启动对应主机上的 Patroni，或检查它与 ZooKeeper 的连接。',
      );
  return (missing ?? []).map((name) => ({
    kind: `missing ${name}`,
    subject: memberSubject(cluster, name),
    isDown: true,
    tone: 'warn',
    is: say(`${scope}: ${shorten(name)} left`, `${scope}：${shorten(name)} 已离开集群`),
    next,
    since: null,
    command: destructive(
      'systemctl start patroni',
      say(
        'If the member was the leader, Patroni may rewind it and discard commits that only it has. Copy its data directory first.',
        '如果该实例曾是 Leader，Patroni 可能将它回退（rewind），丢弃只在它上面提交的事务。请先备份数据目录。',
      ),
      { 'another member may be running': !isEmpty(cluster) },
    ),
    path: joinPath(root, 'members'),
    from: pathsIn(cluster, 'failsafe', 'members'),
    isBrief: true,
  }));
}

function syncFindings(cluster: Cluster): Finding[] {
  const { root, scope, config, members, unreadMembers, sync } = cluster;
  if (sync === null || !sync.isOn || hasLeader(cluster) !== true) return [];
  const isStandby = (name: string): boolean => sync.standbys.includes(name.toLowerCase());
  const isUnknown = unreadMembers?.some(isStandby) ?? sync.standbys.length > 0;
  if (isUnknown || members.some((one) => isRunning(one) && isStandby(one.name))) return [];
  const named = listSome(sync.standbys);
  const isStrict = isTrue(config?.['synchronous_mode_strict']);
  return [
    {
      kind: 'sync',
      subject: { name: 'synchronous standby' },
      tone: isStrict ? 'danger' : 'warn',
      is:
        sync.standbys.length === 0
          ? say(`${scope} has no synchronous standby`, `${scope} 没有同步备库`)
          : say(
              `${scope} has no synchronous standby: ${named.en} is not running`,
              `${scope} 没有同步备库：${named.zh} 未在运行`,
            ),
      next: isStrict
        ? say(
            'Writes wait until there is one (synchronous_mode_strict). Start a replica.',
            '同步备库就绪之前，写入会一直等待（synchronous_mode_strict）。请启动备库。',
          )
        : say(
            'A failover now can lose the last writes. Start a replica.',
            '此时发生故障转移，可能丢失最近的写入。请启动备库。',
          ),
      since: sync.standbys.length === 0 ? sync.changedAt : null,
      command: null,
      path: joinPath(root, 'sync'),
      from: pathsIn(cluster, 'sync', 'config', 'leader', 'members'),
      isBrief: true,
    },
  ];
}

export async function modeFindings(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  const { root, scope, config, configChangedAt, members } = cluster;
  const [failover = null] = await reader.someZnodes([joinPath(root, 'failover')]);
  const hasMember = { 'a member is running': members.length > 0 };
  const planned = textOf((await fieldsIn(reader, failover))['scheduled_at']);
  const findings: Finding[] = [];
  if (isTrue(config?.['pause']))
    findings.push({
      kind: 'pause',
      tone: 'warn',
      is: say(
        `Patroni is paused for ${scope}: automatic failover is disabled`,
        `${scope} 的 Patroni 已暂停：不会自动故障转移`,
      ),
      next: say(
        'Pause is meant for maintenance. When that is over, resume it:',
        '暂停模式用于维护。维护结束后，请取消暂停：',
      ),
      since: configChangedAt,
      command: harmless(shell`patronictl resume ${scope}`, hasMember),
      path: joinPath(root, 'config'),
      from: pathsIn(cluster, 'config'),
    });
  findings.push(...syncFindings(cluster));
  if (planned !== null)
    findings.push({
      kind: 'planned',
      tone: 'note',
      is: say(
        `${scope}: a switchover is scheduled for ${shorten(planned)}`,
        `${scope}：计划在 ${shorten(planned)} 切换主备`,
      ),
      next: say('The leader changes at that time. To cancel it:', '届时会切换 Leader。如需取消，请执行：'),
      since: failover === null ? null : changedAt(failover.stat),
      command: harmless(shell`patronictl flush ${scope} switchover`, hasMember),
      path: joinPath(root, 'failover'),
      from: pathsIn(cluster, 'failover'),
    });
  return findings;
}

function initializeText(cluster: Cluster): LocalizedText {
  const { scope } = cluster;
  const leader = shorten(cluster.leader ?? '');
  switch (hasLeader(cluster)) {
    case true:
      return say(
        `${leader} leads ${scope} and writes this znode again. If it stops before that, a member with an empty data directory can create a new, empty database.`,
        `${leader} 是 ${scope} 的 Leader，会重新写入此节点。如果它在写入前停止，数据目录为空的实例可能新建一个空库。`,
      );
    case false:
      return say(
        `${scope} has no leader now. Without this znode, a member with an empty data directory creates a new, empty database, and members with the old data refuse to start (“system ID mismatch”).`,
        `${scope} 目前没有 Leader。一旦缺少此节点，数据目录为空的实例会新建一个空库，保有旧数据的实例则会拒绝启动（“system ID mismatch”）。`,
      );
    case null:
      return say(
        `Without this znode and without a leader, a member of ${scope} with an empty data directory creates a new, empty database.`,
        `如果缺少此节点，且 ${scope} 没有 Leader，数据目录为空的实例会新建一个空库。`,
      );
  }
}

/** Describes how ha.py reacts to each deletion (_run_cycle and bootstrap). */
export function warningsOf(cluster: Cluster): Warning[] {
  const { root, scope, members, leader } = cluster;
  return [
    {
      at: joinPath(root, 'initialize'),
      tone: hasLeader(cluster) === true ? 'warn' : 'danger',
      text: initializeText(cluster),
      command: null,
    },
    {
      at: joinPath(root, 'leader'),
      tone: 'danger',
      text: say(
        `The leader of ${scope} steps down or takes this lock again, and a failover can follow. To move the leader:`,
        `${scope} 的 Leader 会降级或重新抢锁，可能引发故障转移。如需切换 Leader，请执行：`,
      ),
      command: harmless(shell`patronictl switchover ${scope}`, {
        'there is a leader': hasLeader(cluster),
        'another member may lead': members.some((one) => one.name !== leader && isCandidate(one)),
      }),
    },
    {
      at: joinPath(root, 'config'),
      coversCreates: true,
      tone: 'warn',
      text: say(
        `These are the settings of ${scope}. Change them with:`,
        `这是 ${scope} 的配置。请用以下命令修改：`,
      ),
      command: harmless(shell`patronictl edit-config ${scope}`, always),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        `Patroni keeps the state of ${scope} here, and needs it to agree on a leader. To remove a cluster that is permanently stopped:`,
        `这里保存着 ${scope} 的状态，Patroni 靠它确定 Leader。如需移除已永久停用的集群，请执行：`,
      ),
      command: destructive(
        shell`patronictl remove ${scope}`,
        say(
          'It deletes the cluster’s settings and history from ZooKeeper. A member with an empty data directory can then create a new, empty database.',
          '执行后会从 ZooKeeper 中删除集群的配置和历史。之后，数据目录为空的实例可能新建一个空库。',
        ),
        { 'no member is running': isEmpty(cluster) },
      ),
    },
  ];
}
