import type { Stat } from '@/lib/protocol/data';
import { joinPath } from '@/lib/protocol/path';
import { always, destructive, harmless, type Command, type Preconditions } from '../command';
import { say, type Finding, type LensReader, type Subject } from '../lens';
import { backlogNames } from '../lists';
import { ifRead } from '../unread';
import { createdAt, parseColonLines, numberOf, utf8Text } from '../values';
import { counted, joinSentences, listSome, figure, shorten } from '../phrases';
import { namedSubject, withSubject } from '../subjects';
import { missingSource } from './parts';
import { quoted, type Table } from './sql';

/** One replica of a table, and the problems that ClickHouse documents (docs/en/operations/system-tables/replicas.md). */

/** A field is also null if its znode is unread. */
export interface Replica {
  readonly path: string;
  readonly name: string;
  readonly isActive: boolean;
  readonly isLost: boolean | null;
  /** The session that owns `is_active`. Zero if that znode is persistent, which keeps the replica from starting. */
  readonly session: bigint | null;
  /** When it became inactive, estimated from zxids. */
  readonly downSince: number | null;
  readonly host: string | null;
  /** Where the other replicas fetch its parts. */
  readonly interserver: string;
  readonly database: string | null;
  readonly table: string | null;
  /** The next log entry that it copies; null before the first. */
  readonly pointer: number | null;
  readonly queue: number | null;
  readonly parts: number | null;
  /** The last mutation that it finished; empty before the first. */
  readonly mutationPointer: string | null;
  readonly columnsLength: number | null;
}

const behindMax = 10;
const queueMax = 20;
/** A part that has not been fetched after this time is stuck. */
const fetchMs = 600_000;

const childCount = (stat: Stat | null | undefined): number | null =>
  stat === undefined ? null : (stat?.numChildren ?? 0);

/** Returns null if `is_active` is unread, because every statement about a replica depends on it. */
export async function readReplica(reader: LensReader, parent: string, name: string): Promise<Replica | null> {
  const path = joinPath(parent, name);
  const at = (part: string) => joinPath(path, part);
  const [host = null, pointer = null, lost, mutation] = await reader.someZnodes(
    ['host', 'log_pointer', 'is_lost', 'mutation_pointer'].map(at),
  );
  const [own = null, active, queue, parts, columns] = await reader.someStats([
    path,
    ...['is_active', 'queue', 'parts', 'columns'].map(at),
  ]);
  if (active === undefined) return null;
  const lines = parseColonLines(utf8Text(host));
  const port = lines.get('tcp_port');
  return {
    path,
    name,
    isActive: active !== null && active.ephemeralOwner !== 0n,
    isLost: lost === undefined ? null : utf8Text(lost).trim() === '1',
    session: active?.ephemeralOwner ?? null,
    downSince: active !== null || own === null ? null : reader.timeOfZxid(own.pzxid),
    host: lines.has('host') ? `${lines.get('host')}${port === undefined ? '' : `:${port}`}` : null,
    interserver: lines.has('host') ? `${lines.get('host')}:${lines.get('port') ?? 9009}` : '',
    database: lines.get('database') ?? null,
    table: lines.get('table') ?? null,
    pointer: numberOf(utf8Text(pointer)),
    queue: childCount(queue),
    parts: childCount(parts),
    mutationPointer: mutation === undefined ? null : utf8Text(mutation).trim(),
    columnsLength: columns?.dataLength ?? null,
  };
}

/** `FROM ZKPATH` selects one shard, regardless of the server that runs the command. */
export const dropReplica = (root: string, { name, isActive }: Replica, needs: Preconditions): Command =>
  destructive(
    `SYSTEM DROP REPLICA ${quoted(name)} FROM ZKPATH ${quoted(root)}`,
    say(
      'The table loses the parts that only this replica has. Older releases reject FROM ZKPATH on a server that has the table. Use FROM TABLE there.',
      '只存在于此副本的 Part 会丢失。在有这张表的 ClickHouse 实例上，旧版本不接受 FROM ZKPATH，请改用 FROM TABLE。',
    ),
    { ...needs, 'the replica is not active': !isActive },
  );

export const entriesBehind = ({ next }: Table, { pointer }: Replica): number | null =>
  next === null || pointer === null ? null : Math.max(0, next - pointer);

/** Returns the znodes that a finding about a replica derives from. */
const sourcesIn = ({ path }: Replica, ...names: readonly string[]): string[] =>
  ['is_active', ...names].map((name) => joinPath(path, name));

export const replicaSubject = ({ name, path }: Pick<Replica, 'name' | 'path'>): Subject =>
  namedSubject('replica', name, path);

const hostOf = ({ host, name }: Replica): string => shorten(host ?? name);

function downFinding(table: Table, replica: Replica, replicas: readonly Replica[]): Finding {
  const isOnly = table.hasAllReplicas && !replicas.some(({ isActive }) => isActive);
  const { name, downSince } = replica;
  const lag = entriesBehind(table, replica) ?? 0;
  const host = hostOf(replica);
  const shown = shorten(name);
  const hasLag = lag > 0;
  return {
    kind: `away ${name}`,
    isDown: true,
    tone: isOnly ? 'danger' : 'warn',
    is: isOnly
      ? say(
          `${table.name}: no replica is active, including ${shown} on ${host}`,
          `${table.name}：所有副本都不活跃，包括 ${host} 上的 ${shown}`,
        )
      : say(
          `${table.name}: the replica ${shown} on ${host} is not active${hasLag ? ` and lacks ${counted(lag, 'log entry', 'log entries')}` : ''}`,
          `${table.name}：${host} 上的副本 ${shown} 不活跃${hasLag ? `，缺少 ${figure(lag).zh} 条日志` : ''}`,
        ),
    next: say(
      `Start ClickHouse on ${host}. If it is running, its log shows why the table is read-only. Drop the replica only if it is permanently lost:`,
      `请启动 ${host} 上的 ClickHouse。如果已在运行，可从日志查看表为何只读。只有确定副本无法恢复，才删除副本：`,
    ),
    since: downSince,
    command: dropReplica(table.root, replica, {
      'another replica is active and has the data': replicas.some(
        ({ isActive, isLost }) => isActive && isLost === false,
      ),
    }),
    path: replica.path,
    from: sourcesIn(replica),
    isBrief: true,
  };
}

/** The query that shows why the tasks of a replica fail. */
const failuresSql = (table: Table, more = ''): string =>
  `SELECT replica_name, type, new_part_name, num_tries, last_exception FROM system.replication_queue WHERE ${table.where}${more}`;

const whyHint = (replica: Replica) =>
  say(`This query on ${hostOf(replica)} shows why:`, `在 ${hostOf(replica)} 上查询原因：`);

function lagFinding(table: Table, replica: Replica): Finding[] {
  if (replica.pointer === null || table.next === null) return [];
  const from = [...sourcesIn(replica, 'log_pointer'), joinPath(table.root, 'log')];
  // ClickHouse also counts from the newest entry to the next one to copy.
  const behind = table.next - 1 - replica.pointer;
  if (behind < -1 && table.next > 0)
    return [
      {
        kind: `pointer ${replica.name}`,
        tone: 'warn',
        is: say(
          `${table.name}: the log pointer of the replica ${shorten(replica.name)} is ${replica.pointer}, beyond the end of the log (${table.next})`,
          `${table.name}：副本 ${shorten(replica.name)} 的日志指针为 ${replica.pointer}，超出了日志末尾（${table.next}）`,
        ),
        next: say(
          'It skips new entries until the log reaches that number. Check whether the table’s znodes were copied or restored.',
          '日志追上这个编号之前，副本会跳过新的日志。请检查表的节点是否克隆或恢复过。',
        ),
        since: null,
        command: null,
        path: joinPath(replica.path, 'log_pointer'),
        from,
        isBrief: true,
      },
    ];
  if (behind <= behindMax) return [];
  return [
    {
      kind: `lag ${replica.name}`,
      tone: 'warn',
      is: say(
        `${table.name}: the replica ${shorten(replica.name)} is ${figure(behind).en} log entries behind`,
        `${table.name}：副本 ${shorten(replica.name)} 落后 ${figure(behind).zh} 条日志`,
      ),
      next: whyHint(replica),
      since: null,
      command: harmless(failuresSql(table), always),
      path: joinPath(replica.path, 'log_pointer'),
      from,
      isBrief: true,
    },
  ];
}

async function queueFinding(
  reader: LensReader,
  table: Table,
  replica: Replica,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  if (replica.queue === null || replica.queue === 0) return [];
  const path = joinPath(replica.path, 'queue');
  // The length of a long queue says enough, so its oldest task is not read.
  const [first] = (await ifRead(() => backlogNames(reader, path), null)) ?? [];
  const [oldest = null] = first === undefined ? [] : await reader.someZnodes([joinPath(path, first)]);
  const since = oldest === null ? null : createdAt(oldest.stat);
  const shown = shorten(replica.name);
  const part = /^get\n(.+)$/m.exec(utf8Text(oldest))?.[1];
  const cause =
    part === undefined || !table.hasAllReplicas
      ? null
      : await ifRead(() => missingSource(reader, part, replicas), null);
  const common = {
    next: joinSentences(cause, whyHint(replica)),
    command: harmless(failuresSql(table), always),
    path,
    since,
  } as const;
  if (replica.queue > queueMax)
    return [
      {
        kind: `queue ${replica.name}`,
        tone: 'warn',
        is: say(
          `${table.name}: ${figure(replica.queue).en} tasks are queued on the replica ${shown}`,
          `${table.name}：副本 ${shown} 的队列积压了 ${figure(replica.queue).zh} 个任务`,
        ),
        isBrief: true,
        from: sourcesIn(replica, 'queue'),
        ...common,
      },
    ];
  const isLate = since !== null && reader.now - since >= fetchMs;
  if (part === undefined || (!isLate && cause === null)) return [];
  return [
    {
      kind: `fetch ${replica.name}`,
      tone: 'warn',
      is: say(
        `${table.name}: the replica ${shown} cannot fetch the part ${shorten(part)}`,
        `${table.name}：副本 ${shown} 无法拉取 Part ${shorten(part)}`,
      ),
      isBrief: !isLate,
      from: isLate ? sourcesIn(replica, 'queue') : [joinPath(table.root, 'replicas')],
      ...common,
    },
  ];
}

/** A lost replica clones one that is not lost (cloneReplicaIfNeeded), so none of these can start. */
function allLostFinding(table: Table, { name }: Replica, replicas: readonly Replica[]): Finding {
  const [fullest] = [...replicas].sort((left, right) => (right.parts ?? 0) - (left.parts ?? 0));
  return {
    kind: `lost ${name}`,
    tone: 'danger',
    is: say(
      `${table.name}: all replicas are marked as lost, including ${shorten(name)}`,
      `${table.name}：所有副本都已标记为丢失，包括 ${shorten(name)}`,
    ),
    next: say(
      'None has a source to recover from, so the table stays read-only, also after a restart. Find the replica with the most complete data, back it up, and set its is_lost znode to 0. The others then replace their data with its data.',
      '所有副本都没有恢复来源，即使重启，表也仍是只读。请找出数据最完整的副本，先备份，再把它的 is_lost 节点设为 0。其他副本随后会用这份数据覆盖自己的数据。',
    ),
    since: null,
    command: null,
    path: joinPath(fullest!.path, 'is_lost'),
    from: replicas.flatMap((replica) => sourcesIn(replica, 'is_lost')),
  };
}

function lostFinding(table: Table, replica: Replica, replicas: readonly Replica[]): Finding {
  const sources = replicas.filter(({ isLost }) => isLost === false);
  const areAllKnown = table.hasAllReplicas && replicas.every(({ isLost }) => isLost !== null);
  const hasSource = sources.some(({ isActive }) => isActive);
  const names = listSome(sources.map(({ name }) => name));
  const shown = shorten(replica.name);
  return {
    kind: `lost ${replica.name}`,
    tone: 'warn',
    is: say(
      `${table.name}: the replica ${shown} is marked as lost`,
      `${table.name}：副本 ${shown} 已标记为丢失`,
    ),
    next:
      hasSource || !areAllKnown
        ? say(
            'It copies all data from another replica when it starts. If it is already running, trigger that with:',
            '副本启动时会从其他副本全量同步。如果已在运行，可手动触发：',
          )
        : say(
            `It can recover only from ${names.en}, which is not active. Start ClickHouse there first.`,
            `只能从 ${names.zh} 恢复，但来源副本不活跃。请先启动对应主机上的 ClickHouse。`,
          ),
    since: null,
    command:
      table.sqlName === null
        ? null
        : harmless(`SYSTEM RESTART REPLICA ${table.sqlName}`, { 'an active replica is not lost': hasSource }),
    path: joinPath(replica.path, 'is_lost'),
    from: sourcesIn(replica, 'is_lost'),
  };
}

async function findingsOf(
  reader: LensReader,
  table: Table,
  replica: Replica,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  const lost = replica.isLost === true ? [lostFinding(table, replica, replicas)] : [];
  if (!replica.isActive) return [downFinding(table, replica, replicas), ...lost];
  return [...lost, ...lagFinding(table, replica), ...(await queueFinding(reader, table, replica, replicas))];
}

export async function replicaFindings(
  reader: LensReader,
  table: Table,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  const areAllLost = table.hasAllReplicas && replicas.every(({ isLost }) => isLost === true);
  const findings: Finding[] = [];
  for (const replica of replicas) {
    await reader.yieldIfDue();
    const own = areAllLost
      ? [allLostFinding(table, replica, replicas)]
      : await findingsOf(reader, table, replica, replicas);
    findings.push(...withSubject(replicaSubject(replica), own));
  }
  return findings;
}
