import { type Explained, say, type Words } from '@/lib/base/words';

/** Why a rolling restart waits, stops or does not start. */

export interface Reason extends Explained {
  readonly cause: string;
}

const none = say('', '');
const readLog = (member: string): Words =>
  say(`Read the end of the log of ${member}.`, `请查看 ${member} 日志的末尾。`);
const checkCommand = say(
  'Check the key restart in the console’s configuration.',
  '请检查控制台配置中的 restart。',
);
const checkMetrics = say('Check the Metrics page.', '请查看指标页。');

const reasons = {
  standalone: () => [
    say(
      'There is only one server, so clients would have no service',
      '只有一台服务器，重启时客户端将得不到服务',
    ),
    say('A rolling restart needs three voters.', '滚动重启需要三个投票成员。'),
  ],
  noSpare: (member: string) => [
    say(`Stopping ${member} would lose the quorum`, `停止 ${member} 会失去法定人数`),
    say('Add a voter first.', '请先增加一个投票成员。'),
  ],
  hidden: () => [
    say('The connection string does not list all voters', '连接字符串没有列出所有投票成员'),
    say('List each member with its own address.', '请列出每个成员自己的地址。'),
  ],
  unknown: () => [
    say('The members do not report their roles', '成员没有报告自己的角色'),
    say('Look at the Overview.', '请查看概览页。'),
  ],
  noLeader: () => [
    say('The members do not have exactly one leader', '成员之间没有唯一的 Leader'),
    say('Read their logs.', '请查看它们的日志。'),
  ],
  down: (member: string) => [say(`${member} is down`, `${member} 不可用`), readLog(member)],
  unread: (member: string) => [say(`${member} does not serve`, `${member} 不提供服务`), readLog(member)],
  behind: (member: string) => [
    say(`${member} is behind the leader`, `${member} 落后于 Leader`),
    readLog(member),
  ],
  notSynced: (synced: number, all: number) => [
    say(
      `The leader counts ${synced} of ${all} followers as synced`,
      `Leader 认为 ${all} 个 Follower 中有 ${synced} 个已同步`,
    ),
    say('Read the leader’s log.', '请查看 Leader 的日志。'),
  ],
  snapshot: () => [
    say(
      'The leader is sending a snapshot or missed changes to a server',
      'Leader 正在向某台服务器发送快照或缺失的变更',
    ),
    say('Read the leader’s log.', '请查看 Leader 的日志。'),
  ],
  recentElection: (seconds: number) => [
    say(`The last election was recent: ${seconds} s to go`, `刚进行过选举：还需等待 ${seconds} 秒`),
    checkMetrics,
  ],
  slow: (ms: number, limit: number) => [
    say(`Requests take ${ms} ms, and the limit is ${limit} ms`, `请求耗时 ${ms} 毫秒，上限为 ${limit} 毫秒`),
    checkMetrics,
  ],
  looking: () => [say('The console is checking the members', '控制台正在检查各成员'), none],
  person: (member: string) => [say(`Restart ${member} now`, `请现在重启 ${member}`), none],
  commandRuns: (member: string) => [
    say(`The restart command for ${member} has not ended`, `${member} 的重启命令尚未结束`),
    say(
      'Check whether it still runs, or asks for a password.',
      '请检查它是否仍在运行，或是否在等待输入密码。',
    ),
  ],
  notRestarted: (member: string) => [
    say(`${member} still runs its old process`, `${member} 仍在运行原来的进程`),
    checkCommand,
  ],
  settingsUnread: (member: string) => [
    say(`${member} does not report its settings`, `${member} 没有报告其配置`),
    readLog(member),
  ],
  placeholder: (name: string, member: string) => [
    say(
      `The restart command has {${name}}, which is unknown for ${member}`,
      `重启命令中的 {${name}} 对 ${member} 而言是未知的`,
    ),
    say(
      'Commands can have {host}, {port}, {name} for a host name, and {id} if the member reports it.',
      '命令中可以使用 {host}、{port}、{name}（仅限主机名）和 {id}（须由成员报告）。',
    ),
  ],
  commandFailed: (member: string, why: Words) => [
    say(`The restart of ${member} failed: ${why.en}`, `${member} 重启失败：${why.zh}`),
    checkCommand,
  ],
  notBack: (member: string, seconds: number, last: Explained) => [
    say(
      `${member} is not back after ${seconds} s. ${last.is.en}`,
      `${member} 在 ${seconds} 秒后仍未恢复。${last.is.zh}`,
    ),
    last.next,
  ],
  notReady: (minutes: number, last: Explained) => [
    say(
      `The ensemble is not ready after ${minutes} minutes. ${last.is.en}`,
      `集群在 ${minutes} 分钟后仍未就绪。${last.is.zh}`,
    ),
    last.next,
  ],
  otherDown: (member: string) => [
    say(`${member} went down, and it was not its turn`, `${member} 停止了，但还没有轮到它`),
    say(
      `Read its log and start it. Check that the restart did not go to the wrong member.`,
      '请查看其日志并启动它。请确认重启没有作用到错误的成员上。',
    ),
  ],
  otherRestarted: (member: string) => [
    say(
      `${member} restarted or left the ensemble, and it was not its turn`,
      `${member} 重启或脱离了集群，但还没有轮到它`,
    ),
    say(
      'Read its log. Check that the restart did not go to the wrong member.',
      '请查看其日志。请确认重启没有作用到错误的成员上。',
    ),
  ],
  alone: (member: string) => [
    say(`${member} came back as a standalone server`, `${member} 恢复后成了单机服务器`),
    say(
      'Stop it at once: the ensemble does not get its clients’ writes. Then restore the server lines of its configuration.',
      '请立即停止它：其客户端的写入不会进入集群。然后恢复其配置中的 server 行。',
    ),
  ],
  version: (member: string, runs: string, wanted: string) => [
    say(
      `${member} came back with version ${runs} instead of ${wanted}`,
      `${member} 恢复后的版本是 ${runs}，而不是 ${wanted}`,
    ),
    say('Install the right version, or continue with this one.', '请安装正确的版本，或按此版本继续。'),
  ],
  settings: (member: string, changes: string) => [
    say(
      `${member} came back with a different configuration: ${changes}`,
      `${member} 恢复后的配置不同：${changes}`,
    ),
    say(
      'Correct its zoo.cfg and restart it, or continue and allow new settings.',
      '请修正其 zoo.cfg 并重启，或允许新配置后继续。',
    ),
  ],
  uncompared: (member: string, count: number) => [
    say(
      `${member} counted digest mismatches while it loaded its data (${count}). The next transaction will show whether its data differs`,
      `${member} 加载数据时记录了摘要不匹配（${count} 次）。下一个事务将表明其数据是否不同`,
    ),
    say('Continue the plan, and change any znode meanwhile.', '请继续该计划，并在此期间修改任意 znode。'),
  ],
  data: (member: string) => [
    say(
      `${member} came back with data that differs from the leader’s`,
      `${member} 恢复后的数据与 Leader 不同`,
    ),
    say(
      'Stop it, move version-2 out of its data folders, and start it. It then gets the leader’s data. Continue the plan afterwards.',
      '请停止它，把 version-2 移出其数据目录，然后启动。它会重新获得 Leader 的数据，之后请继续该计划。',
    ),
  ],
  asked: (name: string | null) => [
    say(`${name ?? 'Somebody'} stopped it`, `${name ?? '有人'} 停止了它`),
    none,
  ],
  interrupted: () => [
    say('The console stopped while the plan ran', '计划运行期间控制台停止了'),
    say('Check the members, then continue the plan.', '请检查各成员，然后继续该计划。'),
  ],
  accountGone: () => [
    say('The account that started the plan no longer exists', '启动该计划的账号已不存在'),
    say('Somebody else can continue it.', '其他人可以继续该计划。'),
  ],
  membersChanged: () => [
    say('The connection string and the plan list different members', '连接字符串中的成员与计划不同'),
    say('End this plan, and start a new one.', '请结束此计划并新建一个。'),
  ],
  failed: (message: string) => [
    say(`The console failed: ${message}`, `控制台出错：${message}`),
    say('Read the console’s log.', '请查看控制台的日志。'),
  ],
  running: () => [say('A rolling restart of these members is running', '这些成员正在进行滚动重启'), none],
  missing: (member: string) => [
    say(`${member} has not returned from its last restart`, `${member} 在上次重启后尚未恢复`),
    say(
      'Bring it back, or remove it from the ensemble and the connection string.',
      '请使其恢复，或将其从集群和连接字符串中移除。',
    ),
  ],
  mayRestart: (member: string, seconds: number) => [
    say(`The last plan may still restart ${member}`, `上一个计划仍可能重启 ${member}`),
    say(`Continue that plan, or wait ${seconds} s.`, `请继续该计划，或等待 ${seconds} 秒。`),
  ],
} satisfies Readonly<Record<string, (...facts: never[]) => [is: Words, next: Words]>>;

export function reason<Cause extends keyof typeof reasons>(
  cause: Cause,
  ...facts: Parameters<(typeof reasons)[Cause]>
): Reason {
  const [is, next] = (reasons[cause] as (...all: typeof facts) => [Words, Words])(...facts);
  return { cause, is, next };
}
