import { joinPath } from '@/lib/protocol/path';
import { always, destructive, shell } from '../command';
import { say, type Finding, type LensReader, type LocalizedText } from '../lens';
import { derivedFrom } from '../listing';
import { joinSentences, listSome, shorten } from '../phrases';
import { lockFindings } from '../references';
import { withSubject } from '../subjects';
import { isTrue } from '../values';
import {
  hasAllMembers,
  hasData,
  hasLeader,
  isCandidate,
  isPrimary,
  isRunning,
  lagMaxOf,
  lagOf,
  memberSubject,
  pathsIn,
  type Cluster,
  type Member,
} from './cluster';

/** Why a cluster has no leader, in the order of the checks in patroni/ha.py (bootstrap, is_healthiest_node). */

const common = { kind: 'leader', tone: 'danger', since: null, isBrief: true } as const;
const namesOf = (members: readonly Member[]): LocalizedText => listSome(members.map(({ name }) => name));

function allStopped({ root, scope }: Cluster): Finding {
  return {
    ...common,
    is: say(`No member of ${scope} is running`, `${scope} 没有正在运行的实例`),
    next: say(
      'Start Patroni on the members, the last leader first.',
      '请启动各 Patroni 实例，先启动上一任 Leader。',
    ),
    command: destructive(
      'systemctl start patroni',
      say(
        'If a member with older data starts first, it can become leader, and the last commits are lost.',
        '数据较旧的实例如果先启动，可能成为 Leader，导致最后提交的事务丢失。',
      ),
      always,
    ),
    path: root,
  };
}

function withoutData({ root, scope, members, missing, isInitialized }: Cluster): Finding {
  const busy = members.filter(({ state }) => /^(?:initializing|creating|running custom)/.test(state));
  const names = namesOf(busy);
  const next =
    busy.length > 0
      ? say(
          `${names.en} is creating its data directory. Wait for it.`,
          `${names.zh} 正在创建数据目录，请等待。`,
        )
      : isInitialized === true
        ? say(
            'While the initialize znode exists, the members wait for a leader and create no new database. Start a member that still has the data, or restore a backup. Only to start again with an empty database, remove the cluster:',
            '只要 initialize 节点还在，各实例就会等待 Leader，不会新建数据库。请启动仍有数据的实例，或从备份恢复。只有打算从空库重新开始，才移除集群：',
          )
        : say(
            'Patroni’s logs show why no member bootstraps the database.',
            '没有实例初始化数据库，原因见 Patroni 的日志。',
          );
  return {
    ...common,
    is: say(`${scope} has no leader, and no member has data`, `${scope} 没有 Leader，所有实例也都没有数据`),
    next,
    command: destructive(
      shell`patronictl remove ${scope}`,
      say(
        'The members then create a new, empty database. A member with the old data can no longer join.',
        '各实例随后会新建一个空库，保有旧数据的实例将无法再加入。',
      ),
      {
        'initialize exists': isInitialized,
        'no member is creating its data': busy.length === 0,
        'no known member is away': missing && missing.length === 0,
      },
    ),
    path: isInitialized === true ? joinPath(root, 'initialize') : root,
  };
}

const seeLogs = say(
  'Patroni’s logs show why it has not elected one.',
  '尚未选出 Leader 的原因见 Patroni 的日志。',
);

function whyNoElection(cluster: Cluster): LocalizedText {
  const { members, config, sync } = cluster;
  const running = members.filter(isRunning);
  const candidates = members.filter(isCandidate);
  if (running.length === 0)
    return say('PostgreSQL is not running on any member.', '所有实例上的 PostgreSQL 都没有运行。');
  if (candidates.length === 0) {
    const names = namesOf(running);
    return say(`The tag nofailover excludes ${names.en}.`, `${names.zh} 带有 nofailover 标签，不参与选举。`);
  }
  if (isTrue(config?.['pause']))
    return say('Patroni is paused, so it elects none.', 'Patroni 已暂停，不会选举。');
  if (config === null || sync === null) return seeLogs;
  const allowed = [sync.leader, ...sync.standbys];
  const isSync = sync.isOn && sync.leader !== '' && config['synchronous_mode'] !== 'quorum';
  const eligible = candidates.filter(({ name }) => !isSync || allowed.includes(name.toLowerCase()));
  if (eligible.length === 0) {
    const names = listSome(allowed);
    return say(
      `In synchronous mode, Patroni elects only one of these, and none of them is available: ${names.en}.`,
      `同步模式下，Patroni 只从以下实例中选举，但它们都不可用：${names.zh}。`,
    );
  }
  if (eligible.some((one) => isPrimary(one) || lagOf(cluster, one) <= lagMaxOf(cluster))) return seeLogs;
  const names = namesOf(eligible);
  return say(
    `Patroni elects none, because ${names.en} ${eligible.length === 1 ? 'is' : 'are'} too far behind (maximum_lag_on_failover). Start the last leader if you can.`,
    `${names.zh} 落后太多（maximum_lag_on_failover），Patroni 不会选举。请尽量启动上一任 Leader。`,
  );
}

function leaderless(cluster: Cluster): Finding {
  const { root, scope, members } = cluster;
  if (!hasAllMembers(cluster)) {
    const is = say(`${scope} has no leader`, `${scope} 没有 Leader`);
    return { ...common, is, next: seeLogs, command: null, path: root };
  }
  if (members.length === 0) return allStopped(cluster);
  if (!members.some(hasData)) return withoutData(cluster);
  const primaries = members.filter(isPrimary);
  const names = namesOf(primaries);
  return {
    ...common,
    is:
      primaries.length > 0
        ? say(
            `${scope} has no leader, but ${names.en} still runs as primary`,
            `${scope} 没有 Leader，但 ${names.zh} 仍以主库身份运行`,
          )
        : say(
            `${scope} has no leader, so the database accepts no writes`,
            `${scope} 没有 Leader，数据库无法写入`,
          ),
    next: joinSentences(
      whyNoElection(cluster),
      say('To choose a leader yourself:', '如需手动指定 Leader，请执行：'),
    ),
    command: destructive(
      shell`patronictl failover ${scope}`,
      say(
        'Commits that the chosen member has not received are lost.',
        '已提交但所选实例还没收到的事务会丢失。',
      ),
      {
        'a running member may lead': members.some(isCandidate),
        'no member runs as primary': primaries.length === 0,
      },
    ),
    path: root,
  };
}

function lockProblems(reader: LensReader, cluster: Cluster): Finding[] {
  const { root, scope, leader, leaderSession } = cluster;
  const path = joinPath(root, 'leader');
  if (leader === null || leaderSession === null) {
    const isDown = hasAllMembers(cluster) && !cluster.members.some(isPrimary);
    return derivedFrom([path], [{ ...leaderless(cluster), isDown }]);
  }
  const name = shorten(leader);
  const role = say(`The leader of ${scope}`, `${scope} 的 Leader`);
  const lock = lockFindings(reader, role, { name, path, session: leaderSession });
  if (lock.length > 0) return derivedFrom([path], lock);
  const from = pathsIn(cluster, 'leader', 'members');
  if (hasLeader(cluster) === false)
    return [
      {
        ...common,
        is: say(
          `${scope} has no leader: the lock names ${name}, which is not a member`,
          `${scope} 没有 Leader：锁指向的 ${name} 不在集群中`,
        ),
        next: say(
          `No member can take over until the session that holds the lock ends. Check whether Patroni is still running on ${name}.`,
          `持有锁的会话结束之前，其他实例无法接管。请检查 ${name} 上的 Patroni 是否仍在运行。`,
        ),
        command: null,
        path,
        from,
      },
    ];
  return [];
}

function otherPrimaries(cluster: Cluster): Finding[] {
  const { scope, leader, members } = cluster;
  if (leader === null || hasLeader(cluster) === false) return [];
  return members
    .filter((one) => one.name !== leader && isPrimary(one))
    .map(({ name, path }) => ({
      ...common,
      kind: `primary ${name}`,
      subject: memberSubject(cluster, name),
      is: say(
        `${scope}: ${shorten(name)} runs as primary, but ${shorten(leader)} is the leader`,
        `${scope}：${shorten(name)} 以主库身份运行，但 Leader 是 ${shorten(leader)}`,
      ),
      next: say(
        'Writes that reach it are not replicated to the leader (split brain). Keep clients away from it, and read its Patroni log.',
        '写入该实例的数据不会复制到 Leader（脑裂）。请阻止客户端访问该实例，并查看它的 Patroni 日志。',
      ),
      command: null,
      path,
      from: pathsIn(cluster, 'leader', 'members'),
    }));
}

export function leaderFindings(reader: LensReader, cluster: Cluster): Finding[] {
  if (!cluster.isLockRead) return [];
  return [...withSubject({ name: cluster.scope }, lockProblems(reader, cluster)), ...otherPrimaries(cluster)];
}
