import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { counted, figure, shorten } from '../phrases';
import { addressFindings, persistentFindings } from '../references';
import { createdAt, parseColonLines, numberOf, utf8Text } from '../values';
import type { Replica } from './replica';
import type { Table } from './sql';

/** Whether the replicas of a table can work together: their registrations, their addresses and their insert quorum. */

/** One server can have several replicas of a table, under different names and with one session. */
function oneForEachServer(active: readonly Replica[]): Replica[] {
  const servers = Map.groupBy(active, ({ interserver, session }) => `${session} ${interserver}`);
  return [...servers.values()].flatMap((own) =>
    own.filter(({ database, table }) => database === own[0]!.database && table === own[0]!.table),
  );
}

export function registrationFindings(table: Table, replicas: readonly Replica[]): Finding[] {
  const servers = oneForEachServer(replicas.filter(({ isActive }) => isActive));
  const findings = [
    ...persistentFindings(
      say('A replica', '有副本'),
      replicas.flatMap(({ name, path, session }) =>
        session === null ? [] : [{ name, path: joinPath(path, 'is_active'), session }],
      ),
    ),
    ...addressFindings(
      servers.map(({ name, interserver, path }) => ({
        name,
        address: interserver,
        path: joinPath(path, 'host'),
      })),
      'interserver_http_host',
    ),
  ];
  return findings.map((one) => ({
    ...one,
    from: [joinPath(table.root, 'replicas')],
    is: say(`${table.name}: ${one.is.en}`, `${table.name}：${one.is.zh}`),
  }));
}

/** `quorum/status` exists until enough replicas have the part (ReplicatedMergeTreeQuorumEntry.h). */
export async function quorumFindings(
  reader: LensReader,
  table: Table,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  if (!table.hasAllReplicas) return [];
  const active = replicas.filter(({ isActive }) => isActive).length;
  const [status = null] = await reader.someZnodes([joinPath(table.root, 'quorum/status')]);
  const lines = parseColonLines(utf8Text(status));
  const required = numberOf(lines.get('required_number_of_replicas')) ?? 0;
  if (status === null || required <= active) return [];
  const part = shorten(lines.get('part_name') ?? '');
  return [
    {
      kind: 'quorum',
      subject: { name: 'insert quorum' },
      tone: 'danger',
      is: say(
        `${table.name}: the quorum insert of ${part} needs ${counted(required, 'replica')}, with ${figure(active).en} active`,
        `${table.name}：${part} 的 quorum 写入需要 ${figure(required).zh} 个副本，目前 ${figure(active).zh} 个活跃`,
      ),
      next: say(
        'Further inserts with insert_quorum fail until enough replicas have this part. Start the other replicas.',
        '这个 Part 同步到足够多的副本之前，后续带 insert_quorum 的写入都会失败。请启动其他副本。',
      ),
      since: createdAt(status.stat),
      command: null,
      path: status.path,
      from: [status.path, joinPath(table.root, 'replicas')],
      isBrief: true,
    },
  ];
}
