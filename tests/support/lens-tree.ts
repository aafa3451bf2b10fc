import { lenses } from '@/lib/lenses/all';
import { findRoots, type LensRoot } from '@/lib/lenses/find-roots';
import type { Finding, Report, Znode } from '@/lib/lenses/lens';
import { Reading, type LensSource } from '@/lib/lenses/reading';
import { Unread } from '@/lib/lenses/unread';
import { ZxidTimes } from '@/lib/lenses/zxid-times';
import { readReport, type ReadReport } from '@/lib/lenses/read-report';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath, pathError } from '@/lib/protocol/path';
import { readValue } from '@/lib/data/values/read';

/** An in-memory tree that lenses read like a cluster. It records their requests. */

const startOfTest = Date.UTC(2026, 0, 15, 12);
export const minutesAgo = (minutes: number): number => startOfTest - minutes * 60_000;

export interface Planted {
  readonly data?: string | Uint8Array | object | null;
  /** The session that owns it. */
  readonly owner?: bigint;
  /** When it was created and changed. */
  readonly at?: number;
  /** The number of extra children to report in addition to those in the tree, to simulate a list that is too long to read. */
  readonly more?: number;
  /** The number of sequential creates so far. */
  readonly cversion?: number;
  /** Its ACL hides its value, its Stat and its list of children. */
  readonly isHidden?: boolean;
  readonly isMasked?: boolean;
}
export type Tree = Readonly<Record<string, Planted | string | Uint8Array | null>>;

interface Kept {
  readonly data: Uint8Array;
  readonly planted: Planted;
  readonly stat: Stat;
}

const encoder = new TextEncoder();

function bytesOf(data: Planted['data']): Uint8Array {
  if (data === undefined || data === null) return new Uint8Array(0);
  if (typeof data === 'string') return encoder.encode(data);
  return data instanceof Uint8Array ? data : encoder.encode(JSON.stringify(data));
}

const isValue = (one: Tree[string]): one is string | Uint8Array | null =>
  one === null || typeof one === 'string' || one instanceof Uint8Array;

export class TreeLook implements LensSource {
  /** The distinct paths that were requested. */
  readonly asked = new Set<string>();
  readonly valuesAsked = new Set<string>();
  readonly followed: string[] = [];
  roots: readonly LensRoot[] = [];
  /** Sessions without a connection; all others have one. */
  gone: readonly bigint[] = [];
  private readonly kept = new Map<string, Kept>();
  private readonly lists = new Map<string, string[]>();
  private readonly moments = new ZxidTimes();

  constructor(
    tree: Tree,
    readonly now = startOfTest,
  ) {
    const all = new Map<string, Planted>([['/', {}]]);
    const add = (path: string): void => {
      if (all.has(path)) return;
      add(parentPath(path));
      all.set(path, {});
    };
    for (const [path, one] of Object.entries(tree)) {
      add(path);
      all.set(path, isValue(one) ? { data: one } : one);
    }
    for (const path of all.keys()) {
      if (path === '/') continue;
      const list = this.lists.get(parentPath(path)) ?? [];
      list.push(nodeName(path));
      this.lists.set(parentPath(path), list);
    }
    let zxid = 1n;
    for (const [path, planted] of all) {
      const data = bytesOf(planted.data);
      const numChildren = (this.lists.get(path)?.length ?? 0) + (planted.more ?? 0);
      const at = BigInt(planted.at ?? minutesAgo(60));
      zxid += 1n;
      this.kept.set(path, {
        data,
        planted,
        stat: {
          czxid: zxid,
          mzxid: zxid,
          pzxid: zxid,
          ctime: at,
          mtime: at,
          version: 0,
          cversion: planted.cversion ?? numChildren,
          aversion: 0,
          ephemeralOwner: planted.owner ?? 0n,
          dataLength: data.byteLength,
          numChildren,
        },
      });
    }
  }

  private find(path: string): Kept | null | Unread {
    if (pathError(path) !== null) throw new Error(`A lens asks for ${path}, which is not a valid path`);
    this.asked.add(path);
    const kept = this.kept.get(path) ?? null;
    return kept?.planted.isHidden === true ? new Unread(path, 'acl') : kept;
  }

  async znodes(paths: readonly string[]): Promise<(Znode | null | Unread)[]> {
    return paths.map((path) => {
      this.valuesAsked.add(path);
      const kept = this.find(path);
      if (kept === null || kept instanceof Unread) return kept;
      return kept.planted.isMasked === true
        ? new Unread(path, 'mask')
        : { path, data: kept.data, stat: kept.stat };
    });
  }

  async stats(paths: readonly string[]): Promise<(Stat | null | Unread)[]> {
    return paths.map((path) => {
      const kept = this.find(path);
      if (kept === null || kept instanceof Unread) return kept;
      this.moments.record(kept.stat);
      return kept.stat;
    });
  }

  async children(path: string): Promise<readonly string[] | Unread> {
    const kept = this.find(path);
    if (kept instanceof Unread) return kept;
    if (kept?.planted.more !== undefined) return new Unread(path, 'limit');
    return [...(this.lists.get(path) ?? [])].sort();
  }

  text = async ({ data, path }: Znode): Promise<string | null> => (await readValue(data, { path })).text;
  timeOfZxid = (zxid: bigint): number | null => this.moments.of(zxid, this.now);
  isConnected = (session: bigint): boolean | null => !this.gone.includes(session);
  follow = async (path: string): Promise<void> => void this.followed.push(path);
  rootsOf = (system: string): string[] =>
    this.roots.flatMap(({ lens, path }) => (lens.system === system ? path : []));
  yieldIfDue = async (): Promise<void> => undefined;
}

export interface Seen extends ReadReport {
  readonly system: string;
  readonly root: string;
}

/** All lens reports for a tree, as a cluster's page would show them. */
export async function seenIn(tree: Tree | TreeLook): Promise<Seen[]> {
  const look = tree instanceof TreeLook ? tree : new TreeLook(tree);
  const { roots } = await findRoots(look, lenses);
  look.roots = roots;
  const seen: Seen[] = [];
  for (const { lens, path } of roots) {
    const report = await readReport(lens, new Reading(look), path);
    if (report !== null) seen.push({ system: lens.system, root: path, ...report });
  }
  return seen;
}

/** The report of the only system in a tree. */
export async function onlySeen(tree: Tree | TreeLook): Promise<Seen> {
  const seen = await seenIn(tree);
  if (seen.length !== 1)
    throw new Error(`${seen.length} systems: ${seen.map(({ root }) => root).join(', ')}`);
  return seen[0]!;
}

export const factsOf = ({ facts }: Report): Record<string, string> =>
  Object.fromEntries(facts.map(({ name, value }) => [name, typeof value === 'string' ? value : value.en]));

export const sentences = ({ findings }: Report): string[] => findings.map(({ is }) => is.en);
export const findingOf = ({ findings }: Report, kind: string): Finding | undefined =>
  findings.find((finding) => finding.kind === kind);
/** The paths of a subtree, moved below another root. */
export const below = (root: string, tree: Tree): Tree =>
  Object.fromEntries(Object.entries(tree).map(([path, one]) => [joinPath(root, path.slice(1)), one]));
