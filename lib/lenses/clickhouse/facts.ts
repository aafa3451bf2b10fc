import type { Stat } from '@/lib/protocol/data';
import { isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { say, type Cell, type Fact, type Report } from '../lens';
import { figure } from '../phrases';
import { mutationRows, type PendingMutations } from './mutations';
import { entriesBehind, type Replica } from './replica';
import type { Table } from './sql';

/** The facts and tables that describe one replicated table. */

export interface TableState {
  readonly table: Table;
  readonly replicas: readonly Replica[];
  /** Undefined if it is unread. */
  readonly log: Stat | null | undefined;
  readonly pending: PendingMutations;
}

const rowsMax = 100;

/** Returns a test for the list of replicas, and for these children of each replica. */
function inReplicas(root: string, ...names: readonly string[]): (path: string) => boolean {
  const parent = joinPath(root, 'replicas');
  const used = ['is_active', ...names];
  return (path) =>
    path === parent ||
    (isWithin(path, parent) && parentPath(parentPath(path)) === parent && used.includes(nodeName(path)));
}

function inMutations(root: string): (path: string) => boolean {
  const isPointer = inReplicas(root, 'mutation_pointer');
  return (path) => isWithin(path, joinPath(root, 'mutations')) || isPointer(path);
}

export function factsOf({ table, replicas, log, pending }: TableState): Fact[] {
  const { root, hasAllReplicas } = table;
  const active = replicas.filter(({ isActive }) => isActive).length;
  const queued = replicas.reduce((sum, { queue }) => sum + (queue ?? 0), 0);
  const logPath = joinPath(root, 'log');
  const facts: Fact[] = [
    { name: 'table', label: say('Table', '表'), value: table.name, from: inReplicas(root, 'host') },
  ];
  if (active > 0 || hasAllReplicas)
    facts.push({
      name: 'replicas',
      label: say('Active replicas', '活跃副本'),
      value: say(`${active} of ${replicas.length}`, `${active} / ${replicas.length}`),
      path: joinPath(root, 'replicas'),
      from: inReplicas(root),
    });
  if (log !== undefined)
    facts.push({
      name: 'log',
      label: say('Log entries', '日志条数'),
      value: figure(log?.numChildren ?? 0),
      path: logPath,
      from: [],
    });
  if (queued > 0 || (hasAllReplicas && replicas.every(({ queue }) => queue !== null)))
    facts.push({
      name: 'queue',
      label: say('Queued tasks', '排队任务'),
      value: figure(queued),
      from: inReplicas(root, 'queue'),
    });
  if (pending.total > 0 || pending.isAll)
    facts.push({
      name: 'mutations',
      label: say('Pending mutations', '未完成的 Mutation'),
      value: figure(pending.total),
      path: joinPath(root, 'mutations'),
      from: pending.isAll ? [] : inMutations(root),
    });
  return facts;
}

function stateCell({ isActive, isLost, session }: Replica): Cell {
  if (!isActive) return { text: say('not active', '不活跃'), tone: 'warn' };
  if (isLost === true) return { text: say('lost, recovering', '已丢失，恢复中'), tone: 'warn' };
  return {
    text: say('active', '活跃'),
    tone: isLost === null ? undefined : 'good',
    session: session ?? undefined,
  };
}

const countCell = (count: number | null, path?: string): Cell =>
  count === null ? { text: '' } : { text: figure(count), path };

export function tablesOf({ table, replicas, pending }: TableState): Report['tables'] {
  const isInReplica = inReplicas(table.root, 'host', 'log_pointer', 'is_lost', 'queue', 'parts');
  return [
    {
      name: 'replicas',
      label: say('Replicas', '副本'),
      columns: [
        say('Replica', '副本'),
        say('Host', '主机'),
        say('State', '状态'),
        say('Log entries behind', '落后日志数'),
        say('Queue', '队列'),
        say('Parts', 'Part 数'),
      ],
      total: replicas.length,
      rows: replicas
        .slice(0, rowsMax)
        .map((replica) => [
          { text: replica.name, path: replica.path },
          { text: replica.host ?? '' },
          stateCell(replica),
          countCell(entriesBehind(table, replica)),
          countCell(replica.queue, joinPath(replica.path, 'queue')),
          countCell(replica.parts, joinPath(replica.path, 'parts')),
        ]),
      from: (path) => isInReplica(path) || path === joinPath(table.root, 'log'),
    },
    { ...mutationRows(pending), from: inMutations(table.root) },
  ];
}
