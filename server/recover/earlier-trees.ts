import path from 'node:path';
import { getLong } from '@/lib/base/ints';
import { fileHeaderBytes, logsAfter } from '@/lib/protocol/txn';
import { formatZxid } from '@/lib/protocol/zxid';
import { headOf } from '@/server/source/data-files';
import { loadSource } from '@/server/source/load';
import { searchLog } from '@/server/source/log-search';
import { SourceError, timeText, type LoadedSource, type ServerFiles } from '@/server/source/source';
import { statOf } from '@/server/storage/blocking';
import type { DataFile } from '@/server/storage/files';
import { entryHeadBytes } from '@/server/storage/log-format';
import { RecoverError } from './error';
import { birthsOf, compareTrees, oldestZxidOf } from './lineage';
import { loadPoint } from './lone-snapshot';
import type { Survey } from './survey';
import { warning, type BuildWarning } from './warnings';

/**
 * Finds trees that a member had before another one replaced them. A tree is replaced by a snapshot that the logs do not
 * lead to, from a leader or from an empty start. So only the states before such breaks are loaded and compared.
 */

/** For logs and snapshots from before the current tree's oldest znode, where a replaced tree is to be expected. */
const likelyBytesMax = 2 ** 30;
/** For the others, which every healthy member has. */
const otherBytesMax = 128 << 20;
const loadsMax = 16;
const timeOffsetInPayload = 20;

export interface EarlierTree {
  /** `build --at` gives this tree. */
  readonly zxid: bigint;
  readonly atMs: number | null;
  readonly znodes: number;
  /** Its last transactions may never have been committed. */
  readonly isUncertain: boolean;
}

export interface EarlierTrees {
  /** The one that is most likely wanted comes last. */
  readonly trees: readonly EarlierTree[];
  readonly notes: readonly string[];
}

interface Candidate {
  readonly zxid: bigint;
  /** Set if the state may be only in this file. */
  readonly snapshot?: DataFile;
  /** The logs have this zxid, so they show whatever clients deleted. */
  readonly isLogged?: boolean;
}

export const earlierTreeText = ({ zxid, atMs, znodes, isUncertain }: EarlierTree): string =>
  `The files still have a tree that another one has replaced, with ${znodes.toLocaleString('en')} znodes, last written at ${timeText(atMs ?? 0)}. zkData recover build --at ${formatZxid(zxid)} restores it.${isUncertain ? ' Its last transactions may never have been committed.' : ''}`;

const treeOf = ({ database, facts }: LoadedSource): EarlierTree => ({
  zxid: database.lastApplied,
  atMs: facts.at,
  znodes: facts.znodes,
  isUncertain: facts.notes.some(({ kind }) => kind === 'uncertain'),
});

const firstTimeOf = (log: DataFile): bigint => {
  const head = headOf(log.path);
  const at = fileHeaderBytes + entryHeadBytes + timeOffsetInPayload;
  return head.length < at + 8 ? 0n : getLong(head, at);
};

function refusal(error: unknown): null {
  if (error instanceof RecoverError || error instanceof SourceError) return null;
  throw error;
}

async function loadAlone(snapshot: DataFile): Promise<LoadedSource | null> {
  const source = { kind: 'snapshot', path: snapshot.path, snapshots: [snapshot], logs: [] } as const;
  const loaded = await loadSource(source).catch(refusal);
  return loaded?.facts.notes.some(({ kind }) => kind === 'fileDamaged') === false ? loaded : null;
}

class Search {
  readonly trees: EarlierTree[] = [];
  readonly notes: string[] = [];
  private readonly files: ServerFiles;
  private readonly oldest: bigint | null;
  private readonly known = new Set<string>();
  private readonly tried = new Set<bigint>();
  private readonly spent = { likely: 0, other: 0 };
  private loads = 0;
  private isCutShort = false;

  constructor(
    private readonly found: Survey,
    private readonly current: LoadedSource,
  ) {
    this.files = found.files;
    this.oldest = oldestZxidOf(current.database);
  }

  private isLikely(zxid: bigint): boolean {
    return this.oldest === null || zxid < this.oldest;
  }

  /** The limit for likely states may be passed once, so that a large tree is found too. */
  private affords(zxid: bigint, files: readonly DataFile[]): boolean {
    const bytes = files.reduce((sum, file) => {
      // Most of a log can be preallocated space without blocks. Some file systems report no blocks.
      const { size, blocks } = statOf(file.path);
      return sum + Math.min(size, blocks * 512 || size);
    }, 0);
    if (!this.isLikely(zxid))
      return this.spent.other + bytes <= otherBytesMax && (this.spent.other += bytes) >= 0;
    const isLeft = this.spent.likely < likelyBytesMax;
    this.spent.likely += bytes;
    this.isCutShort ||= !isLeft;
    return isLeft;
  }

  /** Returns the last transaction of `log` up to `zxid`, with its time, and whether the log has the one after `zxid`. */
  private around(log: DataFile, zxid: bigint): { last: bigint; timeMs: bigint; hasNext: boolean } {
    const result = { last: 0n, timeMs: 0n, hasNext: false };
    searchLog(log.path, 0, (payload, next) => {
      result.hasNext ||= next === zxid + 1n;
      if (next > zxid || next < result.last) return;
      result.last = next;
      result.timeMs = getLong(payload, timeOffsetInPayload);
    });
    return result;
  }

  private atSnapshot(snapshot: DataFile): Candidate[] {
    const { zxid } = snapshot;
    const log = this.files.logs.findLast((one) => one.zxid <= zxid);
    if (log !== undefined && !this.affords(log.zxid, [log])) return [];
    const { last, timeMs, hasNext } = log ? this.around(log, zxid) : { last: 0n, timeMs: 0n, hasNext: false };
    // A snapshot that is older than the transaction in its name was left by another history.
    if (last === zxid)
      return statOf(snapshot.path).mtimeMs < timeMs ? [{ zxid, snapshot, isLogged: true }] : [];
    const isContinued = hasNext || this.files.logs.some((one) => one.zxid === zxid + 1n);
    return [...(isContinued ? [] : [{ zxid, snapshot }]), { zxid: last }];
  }

  /** A server that starts empty next to its old files writes lower zxids at a later time. */
  private atLog(log: DataFile, next: DataFile): Candidate[] {
    if (firstTimeOf(log) <= firstTimeOf(next) || !this.affords(log.zxid, [log])) return [];
    const { last } = this.around(log, next.zxid - 1n);
    return last === next.zxid - 1n ? [] : [{ zxid: last }];
  }

  private async load(
    found: Survey,
    { zxid, snapshot }: Candidate,
  ): Promise<[LoadedSource, DataFile | null] | null> {
    const exact = await loadPoint(found, { at: { zxid } }).catch(async (error: unknown) => {
      const last = error instanceof RecoverError ? error.lastReachableZxid : null;
      if (last === null || snapshot !== undefined || this.tried.has(last)) return refusal(error);
      return loadPoint(found, { at: { zxid: last } }).catch(refusal);
    });
    if (snapshot === undefined || exact?.facts.file === path.basename(snapshot.path))
      return exact && [exact, null];
    // `--at` gives another state, from other files that have the same zxid.
    exact?.database.tree.clear();
    const fuzzy = await loadAlone(snapshot);
    return fuzzy && [fuzzy, snapshot];
  }

  private async examine(candidate: Candidate): Promise<void> {
    const { zxid, isLogged = false } = candidate;
    if (zxid <= 0n || zxid === this.current.database.lastApplied || this.tried.has(zxid)) return;
    this.tried.add(zxid);
    const snapshots = this.files.snapshots.filter((file) => file.zxid <= zxid).slice(-2);
    const logsFrom = (base?: DataFile) =>
      logsAfter(this.files.logs, base?.zxid ?? 0n).filter((log) => log.zxid <= zxid);
    if (!this.affords(zxid, [...snapshots.slice(-1), ...logsFrom(snapshots.at(-1))])) return;
    this.loads += 1;
    // A load that fails reads all its files, to describe what they have. So it gets only those near the point.
    const near = { ...this.found, files: { ...this.files, snapshots, logs: logsFrom(snapshots[0]) } };
    const [loaded] = (await this.load(near, candidate)) ?? [];
    if (loaded === undefined) return;
    const births = birthsOf(loaded.database);
    const isNew =
      loaded.database.lastApplied !== this.current.database.lastApplied &&
      !births.some((one) => this.known.has(one));
    const isLost = isNew && (await this.isLost(loaded, isLogged));
    loaded.database.tree.clear();
    const built = isLost ? await this.load(this.found, candidate) : null;
    if (built === null) return;
    for (const birth of births) this.known.add(birth);
    this.record(...built);
    built[0].database.tree.clear();
  }

  private async isLost({ database: earlier, facts }: LoadedSource, isLogged: boolean): Promise<boolean> {
    const { isReplaced, isDisjoint } = compareTrees(earlier, this.current.database);
    // A higher zxid may also be the same history, behind a gap.
    if (earlier.lastApplied > this.current.database.lastApplied)
      return isDisjoint && (facts.at ?? Infinity) < (this.current.facts.at ?? 0);
    if (isReplaced || !isDisjoint || isLogged) return isReplaced;
    // Later writes can hide the difference, or may have deleted the znodes. The tree right after the break has neither.
    const next = this.files.snapshots.find(({ zxid }) => zxid > earlier.lastApplied);
    const loaded = next && (await loadAlone(next));
    const after = compareTrees(earlier, (loaded ?? this.current).database);
    loaded?.database.tree.clear();
    return after.isReplaced || after.isEmptied;
  }

  private record(loaded: LoadedSource, onlyIn: DataFile | null): void {
    const { facts } = loaded;
    if (onlyIn === null) this.trees.push(treeOf(loaded));
    else
      this.notes.push(
        `${onlyIn.path} has another tree with ${facts.znodes.toLocaleString('en')} znodes, which was replaced. To restore it, name that file as the source of zkData recover build.`,
      );
  }

  async run(): Promise<void> {
    const { snapshots, logs } = this.files;
    const breaks = [
      ...snapshots.map((file) => ({ zxid: file.zxid, candidates: () => this.atSnapshot(file) })),
      ...logs
        .slice(1)
        .map((next, at) => ({ zxid: next.zxid - 1n, candidates: () => this.atLog(logs[at]!, next) })),
    ].sort((a, b) => (a.zxid < b.zxid ? 1 : a.zxid > b.zxid ? -1 : 0));
    // The break that began the current tree is the first one after its oldest znode, or an earlier one.
    const split = Math.max(breaks.findLastIndex(({ zxid }) => !this.isLikely(zxid)) - 1, 0);
    for (const [index, { candidates }] of [...breaks.slice(split), ...breaks.slice(0, split)].entries()) {
      this.isCutShort ||= this.loads >= loadsMax && index < breaks.length - split;
      if (this.loads >= loadsMax) break;
      for (const candidate of candidates()) await this.examine(candidate);
    }
    if (this.isCutShort)
      this.notes.push(
        'Not all old files were searched for a tree that was replaced. zoodeck open --at shows any point.',
      );
  }
}

/** `current` is the last state of `found`. */
export async function findEarlierTrees(found: Survey, current: LoadedSource): Promise<EarlierTrees> {
  const search = new Search(found, current);
  await search.run();
  const { facts } = current;
  // The highest zxid is then that of the old tree, and the server has run with the other one since.
  const isOutlived = search.trees.some(
    ({ atMs, znodes }) => (atMs ?? 0) > (facts.at ?? Infinity) && znodes < facts.znodes,
  );
  const own = isOutlived ? [treeOf(current)] : [];
  return { trees: [...search.trees, ...own].sort((a, b) => a.znodes - b.znodes), notes: search.notes };
}

/** For a build of the last state. */
export async function earlierTreeWarnings(found: Survey, current: LoadedSource): Promise<BuildWarning[]> {
  const { trees, notes } = await findEarlierTrees(found, current);
  const others = trees.filter(({ zxid }) => zxid !== current.database.lastApplied);
  return [...others.map(earlierTreeText), ...notes].map((message) => warning('earlierTree', message));
}
