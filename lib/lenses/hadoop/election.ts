import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { always, destructive, harmless, shell } from '../command';
import { say, type Fact, type Finding, type LensReader, type Report } from '../lens';
import { derivedFrom } from '../listing';
import { createdAt, fieldsIn, numberOf, textOf, type Fields } from '../values';
import { shorten } from '../phrases';
import { lockFindings } from '../references';
import { withSubject } from '../subjects';

/**
 * The active node of HDFS or YARN, based on ActiveStandbyElector.java. The lock disappears when the active node stops.
 * The breadcrumb names the node that must be fenced before another one takes over.
 */

export const usualParents = ['hadoop-ha', 'yarn-leader-election'];

interface Active {
  readonly id: string;
  readonly host: string | null;
}

const serviceOf = (isYarn: boolean): string => (isYarn ? 'ResourceManager' : 'NameNode');

function activeIn(fields: Fields): Active | null {
  const id = textOf(fields['namenodeId']) ?? textOf(fields['rmId']);
  const host = textOf(fields['hostname']);
  const port = numberOf(fields['port']);
  return id === null ? null : { id, host: host === null ? null : `${host}:${port ?? ''}` };
}

/** `isHeld` is null if it is unknown whether a NameNode holds the lock. */
function warningsOf(root: string, name: string, isYarn: boolean, isHeld: boolean | null): Report['warnings'] {
  const service = serviceOf(isYarn);
  return [
    {
      at: joinPath(root, 'ActiveStandbyElectorLock'),
      tone: 'danger',
      text: say(
        `The active ${service} of ${name} loses its lock, and a failover begins. To fail over gracefully:`,
        `${name} 的 Active ${service} 会失去锁，触发故障转移。如需平滑切换，请执行：`,
      ),
      command: isYarn
        ? null
        : harmless('hdfs haadmin -failover FROM TO', { 'a NameNode holds the lock': isHeld }),
    },
    {
      at: `${root}/**`,
      tone: 'danger',
      text: isYarn
        ? say('YARN finds its active ResourceManager here.', 'YARN 通过这里确定 Active ResourceManager。')
        : say(
            `This znode records which NameNode must be fenced. Without it, two can be active at once and corrupt the file system. To recreate it while all are stopped:`,
            '此节点记录需要隔离（fencing）的 NameNode。一旦缺少此节点，可能同时出现两个 Active NameNode，损坏文件系统。如需重建，请在全部停止后执行：',
          ),
      command: isYarn
        ? null
        : destructive(
            'hdfs zkfc -formatZK',
            say(
              'It deletes the record of which NameNode must be fenced. Stop all NameNodes and failover controllers first.',
              '执行后会删除待隔离 NameNode 的记录。请先停止所有 NameNode 和 ZKFC。',
            ),
            { 'no NameNode holds the lock': isHeld === false },
          ),
    },
  ];
}

/** The new holder must fence the breadcrumb's NameNode, and refuses if its address differs (DFSZKFailoverController.dataToTarget). */
function movedFinding(name: string, active: Active, last: Active, path: string): Finding {
  const [id, now, before] = [active.id, active.host ?? '', last.host ?? ''].map((text) => shorten(text));
  return {
    kind: 'active',
    isDown: true,
    tone: 'danger',
    is: say(
      `${name}: ${id} has the lock at ${now}, but the breadcrumb has its old address ${before}`,
      `${name}：${id} 以地址 ${now} 持有锁，但 ActiveBreadCrumb 记录的是旧地址 ${before}`,
    ),
    next: say(
      'The failover controller (zkfc) cannot fence an address that is not in its configuration, so no NameNode becomes active. Make sure that none runs at the old address, stop all controllers, and format their znode again.',
      'ZKFC 无法隔离配置中没有的地址，所以 NameNode 都无法切换为 Active。请确认旧地址上没有 NameNode 在运行，停止所有 ZKFC，再重新格式化 ZKFC 在 ZooKeeper 中的节点。',
    ),
    since: null,
    command: null,
    path,
    isBrief: true,
  };
}

function fencingFindings(
  name: string,
  active: Active,
  last: Active,
  lock: Stat,
  crumbPath: string,
): Finding[] {
  if (active.id === last.id)
    return active.host === last.host ? [] : [movedFinding(name, active, last, crumbPath)];
  return [
    {
      // A controller that fails to fence drops the lock and takes it again. Both states are one outage.
      kind: 'active',
      isDown: true,
      tone: 'danger',
      is: say(
        `${name}: ${shorten(active.id)} has the lock, but ${shorten(last.id)} is not fenced yet`,
        `${name}：${shorten(active.id)} 已持有锁，但 ${shorten(last.id)} 尚未隔离`,
      ),
      next: say(
        `Until fencing works, no NameNode becomes active. The log of the failover controller (zkfc) of ${shorten(active.id)} shows why it fails. Check whether ${shorten(last.id)} is still running:`,
        `隔离（fencing）成功之前，NameNode 都无法切换为 Active。失败原因见 ${shorten(active.id)} 的 ZKFC 日志。请检查 ${shorten(last.id)} 是否仍在运行：`,
      ),
      since: createdAt(lock),
      command: harmless(shell`hdfs haadmin -getServiceState ${last.id}`, always),
      path: crumbPath,
      isBrief: true,
    },
  ];
}

function noActiveFinding(root: string, name: string, isYarn: boolean, last: Active | null): Finding {
  const service = serviceOf(isYarn);
  const tool = isYarn ? 'yarn rmadmin' : 'hdfs haadmin';
  return {
    kind: 'active',
    isDown: true,
    tone: 'danger',
    is: say(
      `${name} has no active ${service}${last === null ? '' : `. The last one was ${shorten(last.id)}`}`,
      `${name} 没有 Active ${service}${last === null ? '' : `。上一个是 ${shorten(last.id)}`}`,
    ),
    next: isYarn
      ? say(
          'Start a ResourceManager. To show the state of each:',
          '请启动 ResourceManager。查看各 ResourceManager 的状态：',
        )
      : say(
          'Check that a NameNode and its failover controller (zkfc) are running. To show the state of each:',
          '请检查 NameNode 和对应的 ZKFC 是否在运行。查看各 NameNode 的状态：',
        ),
    since: null,
    command: harmless(`${tool} -getAllServiceState`, always),
    path: root,
    isBrief: true,
  };
}

interface Election {
  /** Undefined if it is unread. A mask hides only the value, so it leaves this Stat. */
  readonly lock: Stat | null | undefined;
  readonly active: Active | null;
  readonly last: Active | null;
  readonly isYarn: boolean;
  readonly hasAllValues: boolean;
}

async function readElection(reader: LensReader, root: string, paths: readonly string[]): Promise<Election> {
  const [lock, crumb] = await reader.someZnodes(paths);
  const [stat] = lock === undefined ? await reader.someStats(paths.slice(0, 1)) : [lock && lock.stat];
  const lockData = await fieldsIn(reader, lock ?? null);
  const crumbData = await fieldsIn(reader, crumb ?? null);
  const active = activeIn(lockData);
  const last = activeIn(crumbData);
  const isYarn =
    (active ?? last) === null
      ? nodeName(parentPath(root)).includes('yarn')
      : textOf(lockData['rmId'] ?? crumbData['rmId']) !== null;
  return { lock: stat, active, last, isYarn, hasAllValues: lock !== undefined && crumb !== undefined };
}

/** Returns no fact if the lock or the name of its holder is unread. */
function activeFacts(root: string, election: Election, hasActive: boolean): Fact[] {
  const { lock, active, isYarn, hasAllValues } = election;
  if (lock === undefined || (hasActive && active === null && !hasAllValues)) return [];
  const service = serviceOf(isYarn);
  const host = active?.host ?? '';
  return [
    {
      name: 'active',
      label: say(`Active ${service}`, `Active ${service}`),
      value: hasActive
        ? `${shorten(active?.id ?? '')}${host === '' ? '' : ` (${shorten(host)})`}`
        : say('none', '无'),
      path: lock === null ? root : joinPath(root, 'ActiveStandbyElectorLock'),
      since: lock === null || !hasActive ? undefined : createdAt(lock),
      from: hasActive && !isYarn ? [root] : [],
    },
  ];
}

export async function electionReport(
  reader: LensReader,
  root: string,
  wasSeen: boolean,
): Promise<Report | null> {
  const lockPath = joinPath(root, 'ActiveStandbyElectorLock');
  const crumbPath = joinPath(root, 'ActiveBreadCrumb');
  const election = await readElection(reader, root, [lockPath, crumbPath]);
  const { lock, active, last, isYarn, hasAllValues } = election;
  const isNamed = (active ?? last) !== null;
  const isUsual = usualParents.includes(nodeName(parentPath(root)));
  const isEmpty = (await reader.withoutRole().children(root)).length === 0;
  if (!isNamed && !wasSeen && !(isUsual && (isEmpty || !hasAllValues))) return null;
  const name = shorten(nodeName(root));
  const service = serviceOf(isYarn);
  const isHeld = lock ? lock.ephemeralOwner !== 0n : false;
  const findings: Finding[] = [];
  if (lock === null) findings.push(noActiveFinding(root, name, isYarn, last));
  // ResourceManagers fence each other through their store, not through the breadcrumb.
  else if (lock && !isYarn && isHeld && active !== null && last !== null)
    findings.push(...fencingFindings(name, active, last, lock, crumbPath));
  const hasActive = isHeld && findings.length === 0;
  const role = say(`The active ${service} of ${name}`, `${name} 的 Active ${service}`);
  const holder = lock ? { name: active?.id ?? '', path: lockPath, session: lock.ephemeralOwner } : null;
  findings.push(...derivedFrom([lockPath], lockFindings(reader, role, holder)));
  const isServiceKnown = isNamed || isUsual || hasAllValues;
  return {
    title: nodeName(root),
    facts: [
      {
        name: 'service',
        label: say('Service', '服务'),
        value: isYarn ? 'YARN' : 'HDFS',
        from: isServiceKnown ? [] : [root],
      },
      ...activeFacts(root, election, hasActive),
    ],
    findings: withSubject({ name }, findings),
    tables: [],
    warnings: warningsOf(root, name, isYarn, lock !== undefined && isServiceKnown ? isHeld : null),
  };
}
