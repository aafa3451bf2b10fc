import { joinPath, nodeName } from '@/lib/protocol/path';
import { harmless } from '../command';
import { say, type Finding, type LensReader, type Report } from '../lens';
import { readListing } from '../listing';
import { beganAt, parseColonLines, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';
import { firstFindings } from '../references';
import type { Replica } from './replica';
import { quoted, type Table } from './sql';

/** `ALTER … DELETE` and `UPDATE`, which each replica executes separately (ReplicatedMergeTreeMutationEntry.cpp). */

interface Mutation {
  readonly path: string;
  readonly since: number;
  readonly command: string;
  /** The replicas that have not finished it. */
  readonly behind: readonly Replica[];
}

export interface PendingMutations {
  /** Those that were read, the oldest first. */
  readonly mutations: readonly Mutation[];
  readonly total: number;
  /** Whether all names and all pointers were read. */
  readonly isAll: boolean;
}

const stuckMs = 600_000;
/** By default, ClickHouse rejects further mutations (number_of_mutations_to_throw). */
const readMax = 1_000;
const findingsMax = 5;

/** ClickHouse also keeps finished mutations. Their names show that, so their values are not read. */
export async function readMutations(
  reader: LensReader,
  { root, hasAllReplicas }: Table,
  replicas: readonly Replica[],
): Promise<PendingMutations> {
  const parent = joinPath(root, 'mutations');
  const { names, isAll } = await readListing(reader, parent);
  const pointers = replicas.flatMap(({ mutationPointer }) => mutationPointer ?? []);
  // Names have ten digits, so they sort numerically. An empty pointer sorts first.
  const [slowest] = pointers.toSorted();
  const pending = slowest === undefined ? [] : names.filter((name) => slowest < name);
  if (pending.length > readMax) reader.noteSkipped(parent);
  const znodes = await reader.someZnodes(pending.slice(0, readMax).map((name) => joinPath(parent, name)));
  const mutations = znodes.flatMap((znode): Mutation[] => {
    if (!znode) return [];
    const name = nodeName(znode.path);
    const lines = parseColonLines(utf8Text(znode));
    return [
      {
        path: znode.path,
        since: beganAt(znode.stat, lines.get('create time')),
        command: shorten(lines.get('commands') ?? ''),
        behind: replicas.filter(({ mutationPointer }) => mutationPointer !== null && mutationPointer < name),
      },
    ];
  });
  const hasAllPointers = hasAllReplicas && pointers.length === replicas.length;
  return { mutations, total: pending.length, isAll: isAll && (hasAllPointers || names.length === 0) };
}

export function mutationFindings(
  reader: LensReader,
  table: Table,
  { mutations }: PendingMutations,
): Finding[] {
  const late = mutations.filter(({ since }) => reader.now - since >= stuckMs);
  const findings = late.slice(0, findingsMax + 1).map((mutation): Finding => {
    const { behind } = mutation;
    const id = nodeName(mutation.path);
    const names = listSome(behind.map(({ name }) => name));
    const isRunning = behind.some(({ isActive }) => isActive);
    return {
      kind: `mutation ${id}`,
      // Mutations run in order, so one that is stuck holds up the later ones.
      subject: { name: 'mutations' },
      tone: 'warn',
      is: say(
        `${table.name}: the mutation ${id} (${mutation.command}) waits for ${names.en}`,
        `${table.name}：Mutation ${id}（${mutation.command}）正在等待 ${names.zh}`,
      ),
      next: !isRunning
        ? say(
            'Only an active replica runs mutations. Start ClickHouse there.',
            '只有活跃的副本才会执行 Mutation。请启动对应主机上的 ClickHouse。',
          )
        : say(
            'latest_fail_reason in system.mutations shows why. To cancel the mutation, without undoing its changes so far:',
            '原因见 system.mutations 的 latest_fail_reason。如需取消 Mutation（已完成的修改不会回滚），请执行：',
          ),
      since: mutation.since,
      command: harmless(`KILL MUTATION WHERE ${table.where} AND mutation_id = ${quoted(id)}`, {
        'an active replica is running it': isRunning,
      }),
      path: mutation.path,
      from: [mutation.path, joinPath(table.root, 'replicas')],
    };
  });
  return firstFindings(findings, findingsMax, late.length);
}

export function mutationRows({ mutations, total }: PendingMutations): Report['tables'][number] {
  return {
    name: 'mutations',
    label: say('Pending mutations', '未完成的 Mutation'),
    columns: [
      say('Mutation', 'Mutation'),
      say('Created', '创建时间'),
      say('Command', '命令'),
      say('Waits for', '等待的副本'),
    ],
    total,
    rows: mutations
      .slice(0, 50)
      .map((mutation) => [
        { text: nodeName(mutation.path), path: mutation.path },
        { text: '', at: mutation.since },
        { text: mutation.command },
        { text: listSome(mutation.behind.map(({ name }) => name)) },
      ]),
  };
}
