import { joinPath, nodeName } from '@/lib/protocol/path';
import { harmless } from '../command';
import { say, type Finding, type LensReader, type Report } from '../lens';
import { beganAt, linesOf, utf8Text } from '../values';
import { listSome, shorten } from '../phrases';
import { firstFindings } from '../references';
import type { Replica } from './replica';
import { quoted, type Table } from './sql';

/** `ALTER … DELETE` and `UPDATE`, which each replica executes separately (ReplicatedMergeTreeMutationEntry.cpp). */

export interface Mutation {
  readonly path: string;
  readonly since: number;
  readonly command: string;
}

interface Waiting {
  readonly mutation: Mutation;
  /** The replicas that have not finished it. */
  readonly replicas: readonly Replica[];
}

const stuckMs = 600_000;
/** ClickHouse also keeps finished mutations, so only the newest are read. */
const readMax = 100;
const findingsMax = 5;

export async function readMutations(reader: LensReader, root: string): Promise<Mutation[]> {
  const parent = joinPath(root, 'mutations');
  const names = (await reader.children(parent)) ?? [];
  const znodes = await reader.znodes(names.slice(-readMax).map((name) => joinPath(parent, name)));
  return znodes.flatMap((znode): Mutation[] => {
    if (znode === null) return [];
    const lines = linesOf(utf8Text(znode));
    return [
      {
        path: znode.path,
        since: beganAt(znode.stat, lines.get('create time')),
        command: shorten(lines.get('commands') ?? ''),
      },
    ];
  });
}

export const waitingMutations = (mutations: readonly Mutation[], replicas: readonly Replica[]): Waiting[] =>
  mutations.flatMap((mutation) => {
    const name = nodeName(mutation.path);
    // Names have ten digits, so they sort numerically. An empty pointer sorts first.
    const behind = replicas.filter(({ mutationPointer }) => mutationPointer < name);
    return behind.length === 0 ? [] : [{ mutation, replicas: behind }];
  });

export function mutationFindings(
  reader: LensReader,
  table: Table,
  mutations: readonly Mutation[],
  replicas: readonly Replica[],
): Finding[] {
  const late = waitingMutations(mutations, replicas).filter(
    ({ mutation }) => reader.now - mutation.since >= stuckMs,
  );
  const findings = late.map(({ mutation, replicas: behind }): Finding => {
    const id = nodeName(mutation.path);
    const names = listSome(behind.map(({ name }) => name));
    const isRunning = behind.some(({ isActive }) => isActive);
    return {
      kind: `mutation ${id}`,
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
    };
  });
  return firstFindings(findings, findingsMax);
}

export function mutationRows(
  mutations: readonly Mutation[],
  replicas: readonly Replica[],
): Report['tables'][number] {
  const waiting = waitingMutations(mutations, replicas);
  return {
    name: 'mutations',
    label: say('Pending mutations', '未完成的 Mutation'),
    columns: [
      say('Mutation', 'Mutation'),
      say('Created', '创建时间'),
      say('Command', '命令'),
      say('Waits for', '等待的副本'),
    ],
    total: waiting.length,
    rows: waiting
      .slice(0, 50)
      .map(({ mutation, replicas: behind }) => [
        { text: nodeName(mutation.path), path: mutation.path },
        { text: '', at: mutation.since },
        { text: mutation.command },
        { text: listSome(behind.map(({ name }) => name)) },
      ]),
  };
}
