import { parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { ZooKeeperClient } from '@/lib/client/client';
import { isWithinAny } from '@/lib/data/subtree/roots';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import { compareTrees, type ComparedTree, type TreeDifference, type NodeRecord } from './compare';
import { directoryDatabase, treeOf } from './directory-tree';
import { liveRecords } from './live-tree';
import type { LineOutput } from '@/lib/command/output';
import { dataLocationOf } from './data-location';

export interface CompareOptions {
  readonly isJson: boolean;
  /** The last transaction to apply from a data directory. */
  readonly upTo: bigint;
  readonly credentials: readonly { readonly scheme: string; readonly auth: Buffer }[];
  readonly printError: (sentence: string) => void;
}

interface Directory {
  readonly kind: 'directory';
  readonly name: string;
  readonly tree: ComparedTree;
  readonly zxid: bigint;
  readonly digest: bigint;
}

interface Live {
  readonly kind: 'live';
  readonly name: string;
  readonly client: ZooKeeperClient;
}

type Side = Directory | Live;

const sessionTimeoutMs = 30_000;
const requestTimeoutMs = 30_000;

/** An argument that starts with `host:port` is a server. Any other is a folder. */
async function sideOf(given: string, options: CompareOptions): Promise<Side> {
  if (!/^[^/]*:\d/.test(given)) {
    const database = await directoryDatabase(dataLocationOf(given), options.upTo, options.printError);
    const { tree } = database;
    return {
      kind: 'directory',
      name: given,
      tree: treeOf(database),
      zxid: tree.lastZxid,
      digest: tree.digest.value,
    };
  }
  const connection = parseConnectionString(given);
  if (typeof connection === 'string') throw new StorageError(`${withoutPassword(given)}: ${connection}.`);
  if (connection.chroot !== '')
    throw new StorageError(`${given}: whole trees are compared; leave ${connection.chroot} out.`);
  const { credentials } = options;
  const client = new ZooKeeperClient({
    connection,
    sessionTimeoutMs,
    requestTimeoutMs,
    credentials,
    readOnly: true,
  });
  client.connect();
  return { kind: 'live', name: given, client };
}

/** Loads a running server's tree into memory for the comparison. */
async function loadTree(records: AsyncIterable<NodeRecord>): Promise<ComparedTree> {
  const byPath = new Map<string, NodeRecord>();
  for await (const record of records) {
    const data = record.data === null ? null : Buffer.from(record.data);
    byPath.set(record.path, { ...record, data });
  }
  return {
    find: (path) => byPath.get(path) ?? null,
    records: () => byPath.values(),
  };
}

function differenceText(difference: TreeDifference): string {
  if (difference.kind !== 'differs')
    return `only ${difference.kind === 'onlyA' ? 'A' : 'B'}  ${difference.path}`;
  const fields = difference.fields.map(({ field, a, b }) => `${field} (${a} | ${b})`);
  return `differs ${difference.path}: ${fields.join(', ')}`;
}

function swapped(difference: TreeDifference): TreeDifference {
  if (difference.kind !== 'differs')
    return { ...difference, kind: difference.kind === 'onlyA' ? 'onlyB' : 'onlyA' };
  return { ...difference, fields: difference.fields.map(({ field, a, b }) => ({ field, a: b, b: a })) };
}

function sideText(letter: string, side: Side): string {
  if (side.kind === 'live') return `${letter} = ${side.name}, as it was while it was read`;
  return `${letter} = ${side.name} at ${formatZxid(side.zxid)}, digest ${formatZxid(side.digest)}`;
}

/** Returns how many znodes differ. */
export async function runCompare(
  names: readonly [string, string],
  options: CompareOptions,
  out: LineOutput,
): Promise<number> {
  const sides: Side[] = [];
  try {
    for (const name of names) sides.push(await sideOf(name, options));
    return await compareSides(sides as [Side, Side], options, out);
  } finally {
    for (const side of sides) if (side.kind === 'live') side.client.close();
  }
}

async function compareSides(
  [a, b]: readonly [Side, Side],
  options: CompareOptions,
  out: LineOutput,
): Promise<number> {
  const { isJson, printError } = options;
  if (!isJson) out.line(`${sideText('A', a)}\n${sideText('B', b)}`);
  const refused = new Set<string>();
  const recordsOf = (side: Side) =>
    side.kind === 'live' ? liveRecords(side.client, (path) => void refused.add(path)) : side.tree.records();
  // Prefer a directory as the side that is held in memory.
  const isSwapped = a.kind === 'live' && b.kind === 'directory';
  const [held, other] = isSwapped ? [b, a] : [a, b];
  const tree =
    held.kind === 'directory'
      ? held.tree
      : await loadTree(liveRecords(held.client, (path) => void refused.add(path)));
  let found = 0;
  const { compared } = await compareTrees(tree, recordsOf(other), (difference) => {
    if (difference.kind !== 'differs' && isWithinAny(difference.path, refused)) return;
    found += 1;
    const shown = isSwapped ? swapped(difference) : difference;
    out.line(isJson ? JSON.stringify(shown) : differenceText(shown));
  });
  for (const path of refused)
    printError(`${path} and its descendants could not be read: no permission (--auth scheme:auth).`);
  if (isJson) out.line(JSON.stringify({ kind: 'end', differences: found, compared }));
  else out.line(found === 0 ? `Nothing differs in ${compared} znodes.` : `${found} znodes differ.`);
  return found + refused.size;
}
