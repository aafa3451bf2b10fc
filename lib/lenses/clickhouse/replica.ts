import { joinPath } from '@/lib/protocol/path';
import { destructive, harmless, type Command } from '../command';
import { say, type Finding, type LensReader } from '../lens';
import { createdAt, linesOf, numberOf, utf8Text } from '../values';
import { counted, listSome, figure, shorten } from '../phrases';
import { quoted, type Table } from './sql';

/** One replica of a table, and the problems that ClickHouse documents (docs/en/operations/system-tables/replicas.md). */

export interface Replica {
  readonly path: string;
  readonly name: string;
  readonly isActive: boolean;
  readonly isLost: boolean;
  /** The session that owns `is_active`. */
  readonly session: bigint | null;
  /** When it became inactive, estimated from zxids. */
  readonly downSince: number | null;
  readonly host: string | null;
  readonly database: string | null;
  readonly table: string | null;
  /** The next log entry that it copies; null before the first. */
  readonly pointer: number | null;
  readonly queue: number;
  readonly parts: number;
  /** The last mutation that it finished; empty before the first. */
  readonly mutationPointer: string;
  readonly columnsLength: number | null;
}

const behindMax = 10;
const queueMax = 20;
/** A part that has not been fetched after this time is stuck. */
const fetchMs = 600_000;

export async function readReplica(reader: LensReader, parent: string, name: string): Promise<Replica> {
  const path = joinPath(parent, name);
  const at = (part: string) => joinPath(path, part);
  const [host = null, pointer = null, lost = null, mutation = null] = await reader.znodes(
    ['host', 'log_pointer', 'is_lost', 'mutation_pointer'].map(at),
  );
  const [own = null, active = null, queue = null, parts = null, columns = null] = await reader.stats([
    path,
    ...['is_active', 'queue', 'parts', 'columns'].map(at),
  ]);
  const lines = linesOf(utf8Text(host));
  const port = lines.get('tcp_port');
  return {
    path,
    name,
    isActive: active !== null,
    isLost: utf8Text(lost).trim() === '1',
    session: active?.ephemeralOwner ?? null,
    downSince: active !== null || own === null ? null : reader.timeOfZxid(own.pzxid),
    host: lines.has('host') ? `${lines.get('host')}${port === undefined ? '' : `:${port}`}` : null,
    database: lines.get('database') ?? null,
    table: lines.get('table') ?? null,
    pointer: numberOf(utf8Text(pointer)),
    queue: queue?.numChildren ?? 0,
    parts: parts?.numChildren ?? 0,
    mutationPointer: utf8Text(mutation).trim(),
    columnsLength: columns?.dataLength ?? null,
  };
}

/** `FROM ZKPATH` selects one shard, regardless of the server that runs the command. */
export const dropReplica = (root: string, name: string): Command =>
  destructive(
    `SYSTEM DROP REPLICA ${quoted(name)} FROM ZKPATH ${quoted(root)}`,
    say(
      'The table loses the parts that only this replica has. Older releases reject FROM ZKPATH on a server that has the table. Use FROM TABLE there.',
      '表会丢失只有此副本才有的数据片段。较旧的版本在拥有该表的服务器上会拒绝 FROM ZKPATH，请在那里改用 FROM TABLE。',
    ),
  );

const hostOf = ({ host, name }: Replica): string => shorten(host ?? name);

function downFinding(table: Table, replica: Replica, isOnly: boolean): Finding {
  const { name, pointer, downSince } = replica;
  const lag = pointer === null ? 0 : Math.max(0, table.next - pointer);
  const host = hostOf(replica);
  const shown = shorten(name);
  const hasLag = lag > 0;
  return {
    kind: `away ${name}`,
    tone: isOnly ? 'danger' : 'warn',
    is: isOnly
      ? say(
          `${table.name}: no replica is active, including ${shown} on ${host}`,
          `${table.name}：没有活跃的副本，${host} 上的 ${shown} 也不活跃`,
        )
      : say(
          `${table.name}: the replica ${shown} on ${host} is not active${hasLag ? ` and lacks ${counted(lag, 'log entry', 'log entries')}` : ''}`,
          `${table.name}：${host} 上的副本 ${shown} 不活跃${hasLag ? `，缺少 ${figure(lag).zh} 条日志` : ''}`,
        ),
    next: say(
      `Start ClickHouse on ${host}, or check its connection to ZooKeeper. Drop the replica only if it is permanently lost:`,
      `请在 ${host} 上启动 ClickHouse，或检查它到 ZooKeeper 的连接。仅当此副本不再恢复时，才移除它：`,
    ),
    since: downSince,
    command: dropReplica(table.root, name),
    path: replica.path,
    isBrief: true,
  };
}

/** The query that shows why the tasks of a replica fail. */
const failuresSql = (table: Table, more = ''): string =>
  `SELECT replica_name, type, new_part_name, num_tries, last_exception FROM system.replication_queue WHERE ${table.where}${more}`;

const whyHint = (replica: Replica) =>
  say(`This query on ${hostOf(replica)} shows why:`, `在 ${hostOf(replica)} 上执行此查询可查看原因：`);

function lagFinding(table: Table, replica: Replica): Finding[] {
  // ClickHouse also counts from the newest entry to the next one to copy.
  const behind = replica.pointer === null ? 0 : table.next - 1 - replica.pointer;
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
      command: harmless(failuresSql(table)),
      path: joinPath(replica.path, 'log_pointer'),
      isBrief: true,
    },
  ];
}

async function queueFinding(reader: LensReader, table: Table, replica: Replica): Promise<Finding[]> {
  if (replica.queue === 0) return [];
  const path = joinPath(replica.path, 'queue');
  // If the queue is too long to list, its oldest task is not read.
  const names = await reader.children(path);
  const [oldest = null] = names?.[0] === undefined ? [] : await reader.znodes([joinPath(path, names[0])]);
  const since = oldest === null ? null : createdAt(oldest.stat);
  const shown = shorten(replica.name);
  const common = { next: whyHint(replica), command: harmless(failuresSql(table)), path, since } as const;
  if (replica.queue > queueMax)
    return [
      {
        kind: `queue ${replica.name}`,
        tone: 'warn',
        is: say(
          `${table.name}: ${figure(replica.queue).en} tasks are queued on the replica ${shown}`,
          `${table.name}：副本 ${shown} 的队列中有 ${figure(replica.queue).zh} 个任务等待`,
        ),
        isBrief: true,
        ...common,
      },
    ];
  const part = /^get\n(.+)$/m.exec(utf8Text(oldest))?.[1];
  if (part === undefined || since === null || reader.now - since < fetchMs) return [];
  return [
    {
      kind: `fetch ${replica.name}`,
      tone: 'warn',
      is: say(
        `${table.name}: the replica ${shown} cannot fetch the part ${shorten(part)}`,
        `${table.name}：副本 ${shown} 无法获取数据片段 ${shorten(part)}`,
      ),
      ...common,
    },
  ];
}

function lostFinding(table: Table, replica: Replica): Finding {
  const shown = shorten(replica.name);
  return {
    kind: `lost ${replica.name}`,
    tone: 'warn',
    is: say(
      `${table.name}: the replica ${shown} was offline for too long and is marked as lost`,
      `${table.name}：副本 ${shown} 离开过久，已被标记为丢失`,
    ),
    next: say(
      `It copies all data from another replica when it starts. If it is already running, trigger that with:`,
      `它启动时会从其他副本复制全部数据。如果它正在运行，此命令让它开始：`,
    ),
    since: null,
    command: table.sqlName === null ? null : harmless(`SYSTEM RESTART REPLICA ${table.sqlName}`),
    path: joinPath(replica.path, 'is_lost'),
  };
}

/** Further inactive replicas share one finding. */
const listedMax = 5;

export async function replicaFindings(
  reader: LensReader,
  table: Table,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  const inactive = replicas.filter(({ isActive }) => !isActive);
  const isDown = inactive.length === replicas.length;
  const findings = inactive.slice(0, listedMax).map((replica) => downFinding(table, replica, isDown));
  const rest = inactive.slice(listedMax);
  if (rest.length > 0) {
    const names = listSome(rest.map(({ name }) => name));
    findings.push({
      kind: 'away others',
      tone: 'warn',
      is: say(`${table.name}: ${names.en} are not active either`, `${table.name}：${names.zh} 也不活跃`),
      next: say('The Applications page lists all replicas.', '该页面列出了所有副本。'),
      since: null,
      command: null,
      path: joinPath(table.root, 'replicas'),
      isBrief: true,
    });
  }
  for (const replica of replicas) {
    if (replica.isLost) findings.push(lostFinding(table, replica));
    if (!replica.isActive) continue;
    findings.push(...lagFinding(table, replica), ...(await queueFinding(reader, table, replica)));
  }
  return findings;
}
