import type { Planted, Tree } from '../lens-tree';

/**
 * A replicated table as ClickHouse writes it: StorageReplicatedMergeTree.cpp (createTableIfNotExists, createReplica),
 * ReplicatedMergeTreeAddress.cpp, ReplicatedMergeTreeLogEntry.cpp and ReplicatedMergeTreeMutationEntry.cpp.
 */

export interface ReplicaOptions {
  readonly isAway?: boolean;
  readonly pointer?: number;
  readonly queue?: Readonly<Record<string, Planted | string>>;
  readonly isLost?: boolean;
  readonly mutationPointer?: string;
}

export const logEntry = (kind: string): string =>
  [
    'format version: 4',
    'create_time: 2026-01-15 11:00:00',
    'source replica: r1',
    'block_id: all_1',
    kind,
    '',
  ].join('\n');

export function replicaOf(root: string, name: string, options: ReplicaOptions = {}): Tree {
  const { isAway = false, pointer = 3, queue = {}, isLost = false, mutationPointer = '' } = options;
  const at = `${root}/replicas/${name}`;
  const host = `host: ch-${name}\nport: 9009\ntcp_port: 9000\ndatabase: default\ntable: hits\nscheme: http\n`;
  const session = BigInt(1000 + name.charCodeAt(name.length - 1));
  return {
    [`${at}/host`]: host,
    [`${at}/log_pointer`]: String(pointer),
    [`${at}/is_lost`]: isLost ? '1' : '0',
    [`${at}/mutation_pointer`]: mutationPointer,
    [`${at}/columns`]: 'columns format version: 1\n1 columns:\n`n` UInt8\n',
    [`${at}/parts/all_0_0_0`]: 'part header format version: 1\n',
    [`${at}/queue`]: null,
    ...Object.fromEntries(Object.entries(queue).map(([entry, one]) => [`${at}/queue/${entry}`, one])),
    ...(isAway ? {} : { [`${at}/is_active`]: { data: 'UUID', owner: session } }),
  };
}

export function tableOf(root: string, replicas: readonly Tree[], more: Tree = {}): Tree {
  const parts: Tree = {
    [`${root}/metadata`]:
      'metadata format version: 1\ndate column: \nsampling expression: \nindex granularity: 8192\n',
    [`${root}/columns`]: 'columns format version: 1\n1 columns:\n`n` UInt8\n',
    [`${root}/blocks`]: null,
    [`${root}/block_numbers`]: null,
    [`${root}/mutations`]: null,
    [`${root}/quorum`]: null,
    [`${root}/replicas`]: null,
    [`${root}/log/log-0000000000`]: logEntry('get\nall_0_0_0'),
    [`${root}/log/log-0000000001`]: logEntry('get\nall_1_1_0'),
    [`${root}/log/log-0000000002`]: logEntry('get\nall_2_2_0'),
  };
  return Object.assign({}, parts, ...replicas, more) as Tree;
}

export const mutation = (command: string, replica = 'r1'): string =>
  [
    'format version: 1',
    'create time: 2026-01-15 11:00:00',
    `source replica: ${replica}`,
    'block numbers count: 1',
    'all\t3',
    `commands: ${command}`,
    '',
  ].join('\n');

/** An `ON CLUSTER` query, based on DDLTask.cpp (DDLLogEntry::toString). */
export function ddlOf(
  root: string,
  number: number,
  query: string,
  hosts: Readonly<Record<string, 'done' | 'works' | 'silent'>>,
  at: number,
): Tree {
  const path = `${root}/query-${String(number).padStart(10, '0')}`;
  const names = Object.keys(hosts).map((host) => host.replaceAll('.', '%2E'));
  const list = names.map((name) => `'${name}'`).join(',');
  const tree: Record<string, Planted | string | null> = {
    [path]: { data: `version: 1\nquery: ${query}\nhosts: [${list}]\ninitiator: ${names[0]}\n`, at },
    [`${path}/active`]: null,
    [`${path}/finished`]: null,
  };
  Object.values(hosts).forEach((state, index) => {
    if (state === 'done') tree[`${path}/finished/${names[index]}`] = '0\n';
    if (state === 'works') tree[`${path}/active/${names[index]}`] = { owner: 7n };
  });
  return tree;
}
