import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, shell } from '../command';
import { say, type Finding, type LensReader, type Warning } from '../lens';
import { changedAt, fieldsIn, isTrue, numberOf, textOf, type Fields } from '../values';
import { bytes, listSome, shorten } from '../phrases';

/** Problems of a Patroni cluster, and warnings about manual changes (patroni/ha.py). */

const defaultLagMax = 1_048_576;

export interface Member {
  readonly name: string;
  readonly path: string;
  readonly state: string;
  readonly role: string;
  readonly timeline: number | null;
  /** Its position in the write-ahead log, in bytes. */
  readonly location: number | null;
  readonly pendingRestart: boolean;
  readonly host: string;
  readonly since: number;
  readonly session: bigint;
}

export interface Cluster {
  readonly root: string;
  readonly scope: string;
  readonly config: Fields;
  readonly configChangedAt: number | null;
  readonly leader: string | null;
  readonly members: readonly Member[];
  /** The leader's position in the write-ahead log. */
  readonly end: number | null;
}

export function leaderless({ root, scope, members }: Cluster): Finding {
  const isEmpty = members.length === 0;
  return {
    kind: 'leader',
    tone: 'danger',
    is: isEmpty
      ? say(`No member of ${scope} is running`, `${scope} 没有正在运行的成员`)
      : say(
          `${scope} has no leader, so the database accepts no writes`,
          `${scope} 没有 Leader，数据库无法写入`,
        ),
    next: isEmpty
      ? say(
          'Start Patroni on the members, the last leader first.',
          '请在各成员上启动 Patroni，先启动最后的 Leader。',
        )
      : say(
          'Patroni elects one automatically if a member is healthy and its data is recent enough. Read Patroni’s logs, or choose a member:',
          '如果有成员健康且数据足够新，Patroni 会自动选举。请查看 Patroni 的日志，或选择一个成员：',
        ),
    since: null,
    command: isEmpty
      ? destructive(
          'systemctl start patroni',
          say(
            'If a member with older data starts first, it can become leader, and the last commits are lost.',
            '如果数据较旧的成员先启动，它可能成为 Leader，最后的提交将会丢失。',
          ),
        )
      : destructive(
          shell`patronictl failover ${scope}`,
          say(
            'Commits that the chosen member has not received are lost.',
            '所选成员尚未收到的提交将会丢失。',
          ),
        ),
    path: root,
    isBrief: true,
  };
}

export const lagOf = ({ end }: Cluster, { location }: Member): number =>
  end === null || location === null ? 0 : Math.max(0, end - location);

export function memberFindings(cluster: Cluster, member: Member): Finding[] {
  const { scope, leader, members, config } = cluster;
  const name = shorten(member.name);
  const common = { since: null, path: member.path, isBrief: true } as const;
  const findings: Finding[] = [];
  if (
    !['running', 'streaming', 'in archive recovery', 'starting', 'creating replica', ''].includes(
      member.state,
    )
  )
    findings.push({
      kind: `state ${member.name}`,
      tone: 'warn',
      is: say(
        `${scope}: ${name} is in the state “${shorten(member.state)}”`,
        `${scope}：${name} 的状态为“${shorten(member.state)}”`,
      ),
      next: say(
        'Read the PostgreSQL log there. To start it again:',
        '请查看那里的 PostgreSQL 日志。此命令重新启动它：',
      ),
      command: harmless(shell`patronictl restart ${scope} ${member.name}`),
      ...common,
    });
  if (member.pendingRestart)
    findings.push({
      kind: `restart ${member.name}`,
      tone: 'note',
      is: say(
        `${scope}: ${name} needs a restart to use new settings`,
        `${scope}：${name} 需要重启才能使用新设置`,
      ),
      next: say('To restart it:', '此命令重启它：'),
      command: harmless(shell`patronictl restart ${scope} ${member.name}`),
      ...common,
    });
  if (member.name === leader || leader === null) return findings;
  const timeline = members.find((one) => one.name === leader)?.timeline ?? null;
  const lagMax = numberOf(config['maximum_lag_on_failover']) ?? defaultLagMax;
  const lag = lagOf(cluster, member);
  const rebuild = destructive(
    shell`patronictl reinit ${scope} ${member.name}`,
    say(
      'It empties the member’s data directory. After a failover, that may hold the only copy of the last commits. Copy the directory first.',
      '它会清空该成员的数据目录。故障转移之后，那里可能保存着最后提交的唯一副本。请先复制该目录。',
    ),
  );
  if (member.timeline !== null && timeline !== null && member.timeline < timeline)
    findings.push({
      kind: `timeline ${member.name}`,
      tone: 'warn',
      is: say(
        `${scope}: ${name} is on timeline ${member.timeline}, the leader on ${timeline}`,
        `${scope}：${name} 位于时间线 ${member.timeline}，Leader 位于 ${timeline}`,
      ),
      next: say('If it does not follow soon, reinitialize it:', '如果它不能很快跟上，请重新初始化它：'),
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
        '请检查其磁盘、网络和长时间查询。如果它无法追上，请重新初始化它：',
      ),
      command: rebuild,
      ...common,
    });
  return findings;
}

/** With `failsafe_mode`, the leader keeps a list of all members. */
export async function missingMembers(
  reader: LensReader,
  { root, scope, members }: Cluster,
): Promise<Finding[]> {
  const [failsafe = null] = await reader.znodes([joinPath(root, 'failsafe')]);
  const names = Object.keys(await fieldsIn(reader, failsafe));
  const missing = names.filter((name) => !members.some((member) => member.name === name));
  if (missing.length === 0 || members.length === 0) return [];
  const shown = listSome(missing);
  return [
    {
      kind: 'missing',
      tone: 'warn',
      is: say(`${scope}: ${shown.en} left`, `${scope}：${shown.zh} 已离开`),
      next: say(
        'Start Patroni there, or check its connection to ZooKeeper.',
        '请在那里启动 Patroni，或检查它到 ZooKeeper 的连接。',
      ),
      since: null,
      command: destructive(
        'systemctl start patroni',
        say(
          'If the member was the leader, Patroni may rewind it and discard commits that only it has. Copy its data directory first.',
          '如果该成员曾是 Leader，Patroni 可能会回退它，并丢弃只有它才有的提交。请先复制其数据目录。',
        ),
      ),
      path: joinPath(root, 'members'),
      isBrief: true,
    },
  ];
}

export async function modeFindings(reader: LensReader, cluster: Cluster): Promise<Finding[]> {
  const { root, scope, config, configChangedAt, leader } = cluster;
  const [sync = null, failover = null] = await reader.znodes([
    joinPath(root, 'sync'),
    joinPath(root, 'failover'),
  ]);
  const standby = textOf((await fieldsIn(reader, sync))['sync_standby']) ?? '';
  const planned = textOf((await fieldsIn(reader, failover))['scheduled_at']);
  const findings: Finding[] = [];
  if (isTrue(config['pause']))
    findings.push({
      kind: 'pause',
      tone: 'warn',
      is: say(
        `Patroni is paused for ${scope}: automatic failover is disabled`,
        `${scope} 的 Patroni 已暂停：不会自动故障转移`,
      ),
      next: say('When the maintenance is over, resume it:', '维护结束后，请恢复它：'),
      since: configChangedAt,
      command: harmless(shell`patronictl resume ${scope}`),
      path: joinPath(root, 'config'),
    });
  const isStrict = isTrue(config['synchronous_mode_strict']);
  if (isTrue(config['synchronous_mode']) && leader !== null && standby === '')
    findings.push({
      kind: 'sync',
      tone: isStrict ? 'danger' : 'warn',
      is: say(`${scope} has no synchronous standby`, `${scope} 没有同步备库`),
      next: isStrict
        ? say(
            'Writes wait until there is one (synchronous_mode_strict). Start a replica.',
            '在出现同步备库之前写入会等待（synchronous_mode_strict）。请启动一个副本。',
          )
        : say(
            'A failover now can lose the last writes. Start a replica.',
            '此时故障转移可能丢失最近的写入。请启动一个副本。',
          ),
      since: sync === null ? null : changedAt(sync.stat),
      command: null,
      path: joinPath(root, 'sync'),
      isBrief: true,
    });
  if (planned !== null)
    findings.push({
      kind: 'planned',
      tone: 'note',
      is: say(
        `${scope}: a switchover is scheduled for ${shorten(planned)}`,
        `${scope}：已计划在 ${shorten(planned)} 切换`,
      ),
      next: say('To cancel it:', '此命令取消它：'),
      since: failover === null ? null : changedAt(failover.stat),
      command: harmless(shell`patronictl flush ${scope} switchover`),
      path: joinPath(root, 'failover'),
    });
  return findings;
}

/** Describes how ha.py reacts to each deletion (_run_cycle and bootstrap). */
export function warningsOf({ root, scope, leader }: Cluster): Warning[] {
  const hasLeader = leader !== null;
  return [
    {
      at: joinPath(root, 'initialize'),
      tone: hasLeader ? 'warn' : 'danger',
      text: hasLeader
        ? say(
            `${shorten(leader)} leads ${scope} and writes this znode again. If it stops before that, a member with an empty data directory can create a new, empty database.`,
            `${shorten(leader)} 是 ${scope} 的 Leader，会重新写入此 znode。如果它在此之前停止，数据目录为空的成员可能会创建一个新的空数据库。`,
          )
        : say(
            `${scope} has no leader now. Without this znode, a member with an empty data directory creates a new, empty database, and members with the old data refuse to start (“system ID mismatch”).`,
            `${scope} 目前没有 Leader。没有此 znode，数据目录为空的成员会创建一个新的空数据库，而拥有旧数据的成员将拒绝启动（“system ID mismatch”）。`,
          ),
      command: null,
    },
    {
      at: joinPath(root, 'leader'),
      tone: 'danger',
      text: say(
        `The leader of ${scope} steps down or takes this lock again, and a failover can follow. To move the leader:`,
        `${scope} 的 Leader 会降级或重新获取此锁，随后可能发生故障转移。要更换 Leader：`,
      ),
      command: harmless(shell`patronictl switchover ${scope}`),
    },
    {
      at: joinPath(root, 'config'),
      tone: 'warn',
      text: say(
        `These are the settings of ${scope}. Change them with:`,
        `这是 ${scope} 的设置。请用以下命令更改：`,
      ),
      command: harmless(shell`patronictl edit-config ${scope}`),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        `Patroni keeps the state of ${scope} here, and needs it to agree on a leader. To remove a cluster that is permanently stopped:`,
        `Patroni 在此保存 ${scope} 的状态，并依靠它确定 Leader。要移除永久停用的集群：`,
      ),
      command: destructive(
        shell`patronictl remove ${scope}`,
        say(
          'It deletes the cluster’s settings and history from ZooKeeper. A member with an empty data directory can then create a new, empty database.',
          '它会从 ZooKeeper 删除该集群的设置和历史。之后，数据目录为空的成员可能会创建一个新的空数据库。',
        ),
      ),
    },
  ];
}
