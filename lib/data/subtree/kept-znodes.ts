import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { isSystem } from '@/lib/protocol/path';
import type { SourceWalkOptions, TreeSource } from './source';
import type { WalkedZnode } from './walk';

/**
 * Keeps the single znodes and lists that repeated work reads from the members. They are current while the tree has the
 * same version (tree-versions.ts). After a change, they are current again once the znode still has the same Stat. The
 * Stats of the znodes that the work used last time are compared in a few large requests, or known from watches.
 */

const entriesMax = 100_000;
const valueBytesMax = 16 << 20;
/** Limits the burst, and how long before its use a znode is compared. */
const comparedMax = 2_000;

/** Null for a znode that does not exist. */
export type KnownStats = ReadonlyMap<string, Stat | null>;

/** The members' tree at one version. */
export interface VersionedTree {
  readonly tree: TreeSource;
  readonly version: number;
  /** Another session may have other permissions. */
  readonly session: string;
  /**
   * Returns the present Stats of those znodes that it can get cheaply, and leaves out the others. The work waits for the
   * `wanted` ones, and will probably use the rest.
   */
  readonly readTogether: (known: KnownStats, wanted: ReadonlySet<string>) => Promise<KnownStats>;
  /** Called when a kept refusal is used, because no member reports it again. */
  readonly onRefused: (path: string) => void;
}

type Want = 'stat' | 'data' | 'acl';

/** The other parts were read after `stat`. So they are all current if the znode still has that Stat. */
interface Entry {
  version: number;
  /** Null if the znode does not exist. */
  readonly stat: WalkedZnode | null;
  data?: WalkedZnode;
  acl?: WalkedZnode;
  names?: readonly string[] | 'NOAUTH';
}

const changingFields = ['czxid', 'mzxid', 'pzxid', 'version', 'cversion', 'aversion'] as const;

export const isSameStat = (one: Stat | null, other: Stat): boolean =>
  changingFields.every((field) => one?.[field] === other[field]);

/** Quota counters change without a new Stat, and a hidden Stat proves nothing. */
function isSame(path: string, { stat: node }: Entry, now: Stat | null): boolean {
  if (isSystem(path)) return false;
  if (node === null || now === null) return node === now;
  return isSameStat(node.stat, now);
}

/** Returns null unless the options ask for single znodes as they are. */
function wantOf({ depth, data = false, acl = false, ...others }: SourceWalkOptions): Want | null {
  if (depth !== 0 || (data && acl) || Object.keys(others).length > 0) return null;
  return data ? 'data' : acl ? 'acl' : 'stat';
}

const bytesOf = (entry: Entry | undefined): number => entry?.data?.data?.byteLength ?? 0;

export class KeptZnodes {
  private readonly entries = new Map<string, Entry>();
  private valueBytes = 0;
  private session = '';
  /** The paths that the last pass of each kind used, in order. */
  private readonly passes = new Map<string, Set<string>>();
  private used = new Set<string>();
  /** The paths that this pass will probably use. */
  private expected = new Set<string>();
  /** The expected paths that have not been compared at this version. */
  private ahead: { readonly version: number; readonly paths: Iterator<string, undefined> } | null = null;
  /** The paths that wait for the next comparison. */
  private batch: { readonly paths: Set<string>; readonly done: Promise<void> } | null = null;
  private readonly enqueue = oneAtATime();

  /** `isKept` is false for paths that must always be read. */
  constructor(private readonly isKept: (path: string) => boolean = () => true) {}

  /** Passes of the same kind read mostly the same znodes. */
  beginPass(kind: string): void {
    this.expected = this.passes.get(kind) ?? new Set();
    this.ahead = null;
    this.used = new Set();
    this.passes.set(kind, this.used);
  }

  /** Records paths that the work took from a cache of its own. */
  noteUse(paths: readonly string[]): void {
    for (const path of paths) if (this.entries.has(path)) this.used.add(path);
  }

  /** Forgets the znodes that no kind of pass used last time. */
  sweep(): void {
    const passes = [...this.passes.values()];
    for (const path of this.entries.keys())
      if (!this.isKept(path) || !passes.some((used) => used.has(path))) this.forget(path);
  }

  private forget(path: string): void {
    this.valueBytes -= bytesOf(this.entries.get(path));
    this.entries.delete(path);
  }

  /** Returns a source that gives the same results as `at.tree`, with fewer requests. */
  over(at: VersionedTree): TreeSource {
    if (at.session !== this.session) for (const path of this.entries.keys()) this.forget(path);
    this.session = at.session;
    const { tree } = at;
    return {
      origin: tree.origin,
      walk: (roots, options) => {
        const want = wantOf(options);
        return want === null ? tree.walk(roots, options) : this.znodes(at, roots, want, options);
      },
      children: (path) => this.children(at, path),
      close: () => tree.close(),
    };
  }

  private current({ version }: VersionedTree, path: string): Entry | undefined {
    const entry = this.entries.get(path);
    return entry?.version === version && this.isKept(path) ? entry : undefined;
  }

  private async *znodes(at: VersionedTree, paths: readonly string[], want: Want, options: SourceWalkOptions) {
    await this.compare(at, paths);
    const nodes: WalkedZnode[] = [];
    const unknown = new Map<string, Entry | undefined>();
    for (const path of paths) {
      this.expected.delete(path);
      const entry = this.current(at, path);
      const node = entry?.stat === null ? null : entry?.[want];
      if (node === undefined) unknown.set(path, entry);
      else if (node !== null) nodes.push(node);
      if (node?.stat === null || node?.readable === false) at.onRefused(path);
    }
    const found = new Map<string, WalkedZnode>();
    for await (const part of at.tree.walk([...unknown.keys()], options))
      for (const node of part) found.set(node.path, node);
    for (const [path, before] of unknown) {
      const node = found.get(path);
      if (node !== undefined) nodes.push(node);
      if (want !== 'acl') this.keep(at, path, node ?? null, want);
      else if (before?.stat?.stat === null) before.acl = node;
    }
    this.noteUse(paths);
    if (nodes.length > 0) yield nodes;
  }

  private keep(at: VersionedTree, path: string, node: WalkedZnode | null, want: Want): void {
    if (!this.isKept(path) || at.session !== this.session) return;
    let entry = this.entries.get(path);
    if (entry === undefined || node?.stat === null || !isSame(path, entry, node?.stat ?? null)) {
      this.forget(path);
      if (this.entries.size >= entriesMax) return;
      entry = { version: at.version, stat: node && { ...node, data: null, readable: true } };
      this.entries.set(path, entry);
      // This Stat was read after the refusal, and may belong to another ACL.
      if (node?.readable === false && node.stat !== null) return;
    }
    entry.version = at.version;
    const bytes = node?.data?.byteLength ?? 0;
    if (node === null || want !== 'data' || entry.data !== undefined) return;
    if (this.valueBytes + bytes > valueBytesMax) return;
    entry.data = { ...node, data: node.data && detachedBytes(node.data) };
    this.valueBytes += bytes;
  }

  private async children(at: VersionedTree, path: string): Promise<readonly string[] | null> {
    await this.compare(at, [path]);
    this.noteUse([path]);
    const entry = this.current(at, path);
    if (entry?.stat === null) return null;
    if (entry?.names === 'NOAUTH') {
      at.onRefused(path);
      throw new KeeperError('NOAUTH', { path });
    }
    if (entry?.names !== undefined) return entry.names;
    try {
      const names = await at.tree.children(path);
      if (entry !== undefined && names !== null) entry.names = names;
      return names;
    } catch (error) {
      if (entry !== undefined && isKeeperError(error, 'NOAUTH')) entry.names = 'NOAUTH';
      throw error;
    }
  }

  private isInDoubt(at: VersionedTree, path: string): boolean {
    const entry = this.entries.get(path);
    return entry !== undefined && entry.version !== at.version && entry.stat?.stat !== null;
  }

  /** Concurrent reads share a comparison, and wait for an earlier one that may settle their znodes too. */
  private async compare(at: VersionedTree, paths: readonly string[]): Promise<void> {
    const doubted = paths.filter((path) => this.isInDoubt(at, path));
    if (doubted.length === 0) return;
    if (this.batch === null) {
      const waiting = new Set<string>();
      const done = this.enqueue(async () => {
        await new Promise((resolve) => setImmediate(resolve));
        this.batch = null;
        await this.compareNow(at, waiting);
      });
      this.batch = { paths: waiting, done };
    }
    for (const path of doubted) this.batch.paths.add(path);
    await this.batch.done;
  }

  private async compareNow(at: VersionedTree, waiting: ReadonlySet<string>): Promise<void> {
    const doubted = new Map<string, Entry>();
    const add = (path: string): void => {
      if (this.isInDoubt(at, path) && this.isKept(path)) doubted.set(path, this.entries.get(path)!);
    };
    for (const path of waiting) add(path);
    if (doubted.size === 0) return;
    if (this.ahead?.version !== at.version)
      this.ahead = { version: at.version, paths: this.expected.values() };
    while (doubted.size < comparedMax) {
      const { value: path } = this.ahead.paths.next();
      if (path === undefined) break;
      add(path);
    }
    const known = new Map([...doubted].map(([path, { stat }]) => [path, stat?.stat ?? null]));
    for (const [path, stat] of await at.readTogether(known, waiting)) {
      const entry = doubted.get(path)!;
      if (isSame(path, entry, stat)) entry.version = at.version;
      else if (this.entries.get(path) === entry) {
        this.forget(path);
        if (stat !== null && entry.stat !== null && !isSystem(path))
          this.keep(at, path, { ...entry.stat, stat }, 'stat');
      }
    }
  }
}
