import { inputNameOf } from '@/lib/command/input-file';
import { statPersisted } from '@/lib/protocol/data';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { isWithin, nodeName, pathDepth } from '@/lib/protocol/path';
import { onlyPrints, type LineOutput } from '@/lib/command/output';
import { snapshotFile, withPrinted } from '../data/data-location';
import { printSnapshot } from '../data/snapshot-print';
import { exitDone, exitInvocation, type Toolkit } from './toolkit';

/** `zkSnapShotToolkit.sh` prints a snapshot, and `zkSnapshotRecursiveSummaryToolkit.sh` the size of each subtree. */

const usage = `USAGE: zkSnapShotToolkit.sh [-d|-json] snapshot_file
       -d dump the data for each znode
       -json dump the sizes of znodes in the format of ncdu`;

export const snapshot: Toolkit = async (words, out, printError) => {
  onlyPrints();
  const options = words.slice(0, -1);
  const file = words.at(-1);
  const isJson = options.includes('-json');
  const hasData = options.includes('-d');
  const isKnown = options.every((word) => word === '-d' || word === '-json');
  if (file === undefined || /^-./.test(file) || !isKnown || (isJson && hasData)) {
    printError(usage);
    return exitInvocation;
  }
  await withPrinted(file, ({ path }) =>
    isJson ? printSizes(path, out) : printSnapshot(snapshotFile(path), { isJson: false, hasData }, out),
  );
  return exitDone;
};

interface Sized {
  /** '' for the root. */
  readonly path: string;
  readonly dataBytes: number;
}

/** Visits the znodes in snapshot order: depth-first, parents before children. */
async function eachNode(file: string, visit: (node: Sized) => void): Promise<void> {
  await readSnapshot(snapshotFile(file), {
    session() {},
    acl() {},
    node(path, reader) {
      const data = reader.buffer();
      reader.offset += 8 + statPersisted.bytesMin;
      visit({ path: path === '/' ? '' : path, dataBytes: data?.length ?? 0 });
    },
    digest() {},
    finish() {},
  });
}

/** Prints the format of `ncdu -f`, where a znode with children is a list that starts with the znode itself. */
async function printSizes(file: string, out: LineOutput): Promise<void> {
  const head = { progname: 'SnapshotFormatter.java', progver: '0.01', timestamp: Date.now() };
  let held: Sized | null = null;
  let inode = 1000;
  const print = (next: Sized | null): void => {
    if (held === null) return;
    const name = held.path === '' ? '/' : nodeName(held.path);
    inode += 1;
    const entry = { name, asize: held.dataBytes, dsize: held.dataBytes, dev: 0, ino: inode };
    const deeper = (next === null ? 0 : pathDepth(next.path)) - pathDepth(held.path);
    const isParent = next !== null && deeper === 1;
    const closed = next === null ? pathDepth(held.path) : Math.max(-deeper, 0);
    out.line(`,${isParent ? '[' : ''}${JSON.stringify(entry)}${']'.repeat(closed)}`);
  };
  out.line(`[1,0,${JSON.stringify(head)}`);
  await eachNode(file, (node) => {
    print(node);
    held = node;
  });
  print(null);
  out.line(']');
}

const summaryUsage = `USAGE:
zkSnapshotRecursiveSummaryToolkit.sh  <snapshot_file>  <starting_node>  <max_depth>
max_depth: how many levels below the starting node to print; 0 for all. The sums count everything.`;

export const summary: Toolkit = async (words, out, printError) => {
  onlyPrints();
  const [file, start, depth] = words;
  if (words.length !== 3 || !/^\d{1,9}$/.test(depth!)) {
    printError(summaryUsage);
    return exitInvocation;
  }
  const root = start === '/' ? '' : start!;
  const levelsMax = Number(depth) === 0 ? Infinity : Number(depth);
  const sums = new Map<string, { children: number; dataBytes: number; isParent: boolean }>();
  const add = ({ path, dataBytes }: Sized): void => {
    if (!isWithin(path, root)) return;
    for (let at = path; ; at = at.slice(0, at.lastIndexOf('/'))) {
      const shown = pathDepth(at) - pathDepth(root) <= levelsMax;
      const sum = sums.get(at) ?? { children: -1, dataBytes: 0, isParent: false };
      if (shown) sums.set(at, sum);
      sum.children += 1;
      sum.dataBytes += dataBytes;
      sum.isParent ||= at !== path;
      if (at === root) break;
    }
  };
  await withPrinted(file!, ({ path }) => eachNode(path, add));
  if (sums.size === 0) {
    printError(`${inputNameOf(file!)} holds no znode ${start}.`);
    return exitInvocation;
  }
  for (const [path, { children, dataBytes, isParent }] of sums) {
    if (!isParent) continue;
    const tab = '--'.repeat(pathDepth(path) - pathDepth(root));
    out.line(`${tab} ${path || '/'}\n${tab}   children: ${children}\n${tab}   data: ${dataBytes}`);
  }
  return exitDone;
};
