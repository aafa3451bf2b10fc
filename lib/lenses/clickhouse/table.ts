import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { always, destructive, harmless } from '../command';
import { say, type Finding, type LensReader, type Report, type Warning } from '../lens';
import { changedAt, utf8Text } from '../values';
import { counted, figure, shorten } from '../phrases';
import { readListing } from '../listing';
import { readEach } from '../lists';
import { ifRead } from '../unread';
import { factsOf, tablesOf } from './facts';
import { mutationFindings, readMutations } from './mutations';
import { partitionFindings } from './partitions';
import { quorumFindings, registrationFindings } from './peers';
import { dropReplica, readReplica, replicaFindings, replicaSubject, type Replica } from './replica';
import { quoted, tableName, type Table } from './sql';

/**
 * One replicated table, based on StorageReplicatedMergeTree.cpp. `parts` and `blocks` may have a million children, so
 * only counts and pointers are read.
 */

/** An ALTER normally reaches all replicas within this time. */
const alterMs = 600_000;

const numberIn = (name: string): number => Number(/(\d+)$/.exec(name)?.[1] ?? NaN);

/** Uses the Stat. Copying a tree resets its counters, so the names of a short log are also checked. */
async function nextEntry(reader: LensReader, path: string, stat: Stat | null): Promise<number> {
  if (stat === null) return 0;
  const counted = nextSequence(stat);
  if (stat.numChildren > 200) return counted;
  const numbers = (await reader.children(path)).map(numberIn).filter((number) => !Number.isNaN(number));
  return Math.max(counted, ...numbers.map((number) => number + 1));
}

function nameOf(root: string, replicas: readonly Replica[]): Pick<Table, 'name' | 'sqlName' | 'where'> {
  const host = replicas.find(({ database, table }) => database !== null && table !== null);
  if (host === undefined) return { name: root, sqlName: null, where: `zookeeper_path = ${quoted(root)}` };
  const database = host.database!;
  const table = host.table!;
  return {
    name: shorten(`${database}.${table}`),
    sqlName: tableName(database, table),
    where: `database = ${quoted(database)} AND table = ${quoted(table)}`,
  };
}

/** Counts the znodes of the first two levels from their parents' Stats. The result is a lower bound. */
async function znodeCount(reader: LensReader, root: string): Promise<number> {
  const parts = ['log', 'blocks', 'async_blocks', 'block_numbers', 'mutations', 'quorum'];
  const stats = await reader.someStats(parts.map((part) => joinPath(root, part)));
  return stats.reduce((sum, stat) => sum + (stat ? 1 + stat.numChildren : 0), 1);
}

async function orphan(reader: LensReader, root: string, isDropping: boolean): Promise<Finding> {
  const count = figure(await znodeCount(reader, root));
  return {
    kind: 'orphan',
    tone: 'note',
    is: isDropping
      ? say(
          `An interrupted DROP TABLE left at least ${count.en} znodes below ${root}`,
          `DROP TABLE 中断，${root} 下残留至少 ${count.zh} 个节点`,
        )
      : say(
          `No replica uses ${root} any more, and at least ${count.en} znodes are left there`,
          `${root} 已没有副本使用，仍残留至少 ${count.zh} 个节点`,
        ),
    next: say(
      'If no server has this table any more, delete the subtree on the Tree page.',
      '如果所有 ClickHouse 实例上都已没有这张表，请在“数据树”页面删除这棵子树。',
    ),
    since: null,
    command: null,
    path: root,
    from: [joinPath(root, 'replicas'), joinPath(root, 'dropped')],
  };
}

async function columnFindings(
  reader: LensReader,
  table: Table,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  const path = joinPath(table.root, 'columns');
  const [columns = null] = await reader.someStats([path]);
  if (columns === null) return [];
  const isLate = reader.now - changedAt(columns) >= alterMs;
  // A replica that has copied the whole log and has an empty queue will not apply anything more.
  const isIdle = ({ queue, pointer }: Replica): boolean =>
    queue === 0 && pointer !== null && pointer === table.next;
  const behind = replicas.filter(
    (one) =>
      one.isActive &&
      (isLate || isIdle(one)) &&
      (one.columnsLength ?? columns.dataLength) !== columns.dataLength,
  );
  return behind.map((replica) => ({
    kind: `columns ${replica.name}`,
    subject: replicaSubject(replica),
    tone: 'warn',
    is: say(
      `${table.name}: ${shorten(replica.name)} did not apply the last ALTER`,
      `${table.name}：${shorten(replica.name)} 未执行最近一次 ALTER`,
    ),
    next: say(
      'Its columns differ from the table’s. This query shows why:',
      '副本的列与表结构不一致。查询原因：',
    ),
    since: changedAt(columns),
    command: harmless(
      `SELECT replica_name, last_exception FROM system.replication_queue WHERE ${table.where} AND type = 'ALTER_METADATA'`,
      { 'a task is queued': !isIdle(replica) },
    ),
    path: replica.path,
    isBrief: !isLate,
    from: [path, joinPath(table.root, 'replicas'), joinPath(table.root, 'log')],
  }));
}

function replicaWarnings({ root, name, sqlName }: Table, replicas: readonly Replica[]): Warning[] {
  return replicas.flatMap((one): Warning[] => {
    const { path, name: replica, isActive } = one;
    const at = `${path}/**`;
    if (!isActive)
      return [
        {
          at,
          tone: 'warn',
          text: say(
            `This is the replica ${replica} of ${name}. It is not active. To remove it and all its metadata:`,
            `这是 ${name} 的副本 ${replica}，目前不活跃。如需移除副本及全部元数据，请执行：`,
          ),
          command: dropReplica(root, one, { 'it has no is_active znode': one.session === null }),
        },
      ];
    return [
      {
        at,
        tone: 'danger',
        text: say(
          `The replica ${replica} of ${name} is active and uses this znode. Without it, the table becomes read-only there or loses data. Drop the table on that server instead:`,
          `${name} 的副本 ${replica} 处于活跃状态，正在使用此节点。一旦缺少此节点，该副本上的表会变为只读或丢失数据。请改为在对应的 ClickHouse 实例上删表：`,
        ),
        command:
          sqlName === null
            ? null
            : destructive(
                `DROP TABLE ${sqlName} SYNC`,
                say(
                  'It deletes the table’s data on that server. Parts that no other replica has are lost.',
                  '执行后会删除这张表在该 ClickHouse 实例上的数据，其他副本没有的 Part 将丢失。',
                ),
                always,
              ),
      },
    ];
  });
}

function tableWarning({ root, name, sqlName, hasAllReplicas }: Table, replicas: readonly Replica[]): Warning {
  const active = replicas.filter(({ isActive }) => isActive).length;
  const command =
    active > 0 && sqlName !== null ? harmless(`SYSTEM RESTORE REPLICA ${sqlName}`, always) : null;
  if (!hasAllReplicas)
    return {
      at: `${root}/**`,
      tone: 'danger',
      text: say(
        `ClickHouse keeps the table ${name} here. Without these znodes, its active replicas become read-only. To restore them:`,
        `这里保存着 ClickHouse 表 ${name}。一旦缺少这些节点，活跃的副本会变为只读。如需恢复，请执行：`,
      ),
      command,
    };
  return {
    at: `${root}/**`,
    tone: active > 0 ? 'danger' : 'warn',
    text: say(
      `ClickHouse keeps the table ${name} here, with ${counted(active, 'active replica')}. ${active > 0 ? 'Without these znodes, they are read-only until you restore them with:' : 'A server that returns needs these znodes.'}`,
      `这里保存着 ClickHouse 表 ${name}，有 ${active} 个活跃副本。${active > 0 ? '一旦缺少这些节点，副本会变为只读，需用以下命令恢复：' : 'ClickHouse 实例重新上线时需要这些节点。'}`,
    ),
    command,
  };
}

async function looksDropped(reader: LensReader, root: string): Promise<boolean> {
  const [dropped, lock] = await reader.someStats([joinPath(root, 'dropped'), joinPath(root, 'dropped/lock')]);
  return Boolean(dropped) && lock === null;
}

/** If `metadata` is unread, a name that only ClickHouse uses decides. */
async function isTable(reader: LensReader, root: string): Promise<boolean> {
  const [metadata] = await reader.someZnodes([joinPath(root, 'metadata')]);
  if (metadata === undefined) return (await reader.children(root)).includes('block_numbers');
  return utf8Text(metadata).startsWith('metadata format version:');
}

export async function tableReport(reader: LensReader, root: string): Promise<Report | null> {
  if (!(await isTable(reader.withoutRole(), root))) return null;
  const listing = await readListing(reader, joinPath(root, 'replicas'));
  const replicas = await readEach(reader, listing.names, (name) => readReplica(reader, listing.path, name));
  const logPath = joinPath(root, 'log');
  const [log] = await reader.someStats([logPath]);
  const table: Table = {
    root,
    next: log === undefined ? null : await ifRead(() => nextEntry(reader, logPath, log), null),
    hasAllReplicas: listing.isAll && replicas.length === listing.names.length,
    ...nameOf(root, replicas),
  };
  const pending = await readMutations(reader, table, replicas);
  const isDropping = await looksDropped(reader, root);
  const isOrphan = (table.hasAllReplicas && replicas.length === 0) || isDropping;
  const findings = [
    ...(isOrphan ? [await orphan(reader, root, isDropping)] : []),
    ...registrationFindings(table, replicas),
    ...(await replicaFindings(reader, table, replicas)),
    ...(await quorumFindings(reader, table, replicas)),
    ...(await columnFindings(reader, table, replicas)),
    ...(await ifRead(() => partitionFindings(reader, table, replicas), [])),
    ...mutationFindings(reader, table, pending),
  ];
  const state = { table, replicas, log, pending };
  const parent = parentPath(root);
  const isIdAbove = /^[0-9a-f]{8}-[0-9a-f-]{27}$/i.test(nodeName(parent));
  return {
    title: table.name,
    facts: factsOf(state),
    findings,
    tables: tablesOf(state),
    warnings: [...replicaWarnings(table, replicas), tableWarning(table, replicas)],
    names: new Map([[isIdAbove ? parent : root, table.name]]),
  };
}
