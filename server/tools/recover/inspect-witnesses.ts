import { isEphemeral } from '@/lib/protocol/owners';
import { ancestorPaths, isSystem, pathError } from '@/lib/protocol/path';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import { specialPaths, type DataTree } from '@/server/tree/data-tree';
import { column, noSlot } from '@/server/tree/node-store';
import type { Witness } from './history-facts';

/** Finds the znodes that changed last. They are the first to show that another tree lacks writes. */

const changedMax = 32;
const witnessesMax = 200;
const pathLengthMax = 1_024;

/** Whether a client can ask for the path, and a report has room for it. */
export const isWitnessPath = (path: string): boolean =>
  path.length <= pathLengthMax && pathError(path) === null && !isSystem(path);

interface TreeStamps {
  /** The highest zxid of each epoch that any Stat has. */
  readonly byEpoch: bigint[];
  /** The highest mzxid and pzxid of persistent znodes. */
  readonly lastWrite: bigint;
  readonly lastChildChange: bigint;
  /** The newest first. */
  readonly changed: string[];
}

export function treeStamps({ nodes }: DataTree): TreeStamps {
  const byEpoch = new Map<number, bigint>();
  let lastWrite = 0n;
  let lastChildChange = 0n;
  let floor = 0n;
  let newest: [bigint, number][] = [];
  const trim = (): void => {
    newest = newest.sort(([a], [b]) => (a < b ? 1 : a > b ? -1 : 0)).slice(0, changedMax);
    floor = newest.at(-1)?.[0] ?? 0n;
  };
  const config = nodes.find(specialPaths.config);
  for (const slot of nodes.walk()) {
    const written = nodes.getLong(slot, column.mzxid);
    const children = nodes.getLong(slot, column.pzxid);
    if (slot === config) continue;
    for (const zxid of [written, children])
      if (zxid > (byEpoch.get(epochOf(zxid)) ?? 0n)) byEpoch.set(epochOf(zxid), zxid);
    if (isEphemeral(nodes.getLong(slot, column.ephemeralOwner))) continue;
    if (written > lastWrite) lastWrite = written;
    if (children > lastChildChange) lastChildChange = children;
    const last = written > children ? written : children;
    if (last > floor && newest.push([last, slot]) >= 32 * changedMax) trim();
  }
  trim();
  const changed = newest.map(([, slot]) => nodes.path(slot) || '/');
  return { byEpoch: [...byEpoch.values()], lastWrite, lastChildChange, changed };
}

/** Ancestors come first, because only their counters show whether a missing znode was deleted. */
export function witnessesOf({ nodes }: DataTree, changed: readonly string[]): Witness[] {
  const own = changed.filter(isWitnessPath);
  const paths = new Set(['/', ...own.flatMap((path) => [...ancestorPaths(path), path])]);
  return [...paths].slice(0, witnessesMax).flatMap((path) => {
    const slot = nodes.find(path);
    if (slot === noSlot || isEphemeral(nodes.getLong(slot, column.ephemeralOwner))) return [];
    const creates = nodes.get(slot, column.cversion);
    return {
      path,
      czxid: formatZxid(nodes.getLong(slot, column.czxid)),
      // not wide: a time in milliseconds.
      ctime: Number(nodes.getLong(slot, column.ctime)),
      mzxid: formatZxid(nodes.getLong(slot, column.mzxid)),
      version: nodes.get(slot, column.version),
      aversion: nodes.get(slot, column.aversion),
      creates,
      deletes: creates - nodes.get(slot, column.numChildren),
    };
  });
}
