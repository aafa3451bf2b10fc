import 'server-only';
import { ApiError } from '@/lib/api/errors';
import {
  searchResultsMax,
  skippedPathsMax,
  type SearchResult,
  type SearchView,
  type ValuePreview,
} from '@/lib/api/searches';
import { longestWordOf } from '@/lib/base/matches-words';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeOrigin, TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { maskedPathHints, ValueGate } from '@/lib/services/core/redaction/gate';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { openTree } from '@/lib/services/core/trees/source';
import { valueFormatsOf } from '../browse/value-formats';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import type { Match, SearchCriteria } from '@/lib/data/parser-process/match';
import { BatchMatcher, requireValidPattern } from './batch-matcher';

/** The limit across all clusters. */
const runningMax = 4;
/** The previews of one search. Beyond this, each value lists only its first match. */
const previewsMax = 4_000;

/** A search with `readMax` also stops after this many bytes of values. */
const boundedBytesMax = 32 * 1_048_576;

class BoundReached extends Error {}

/** Returns a walk's `expect`. It throws before the members list more children than the search may read. */
function childrenBound(readMax: number): (path: string, children: number) => void {
  let listed = 0;
  return (_, children) => {
    listed += children;
    if (listed > readMax) throw new BoundReached();
  };
}

type BoundedCriteria = SearchCriteria & { readonly readMax?: number | undefined };

class Search extends Run {
  protected readonly failed = { event: 'searchFailed', message: 'a search failed' };
  private readonly results: SearchResult[] = [];
  private read = 0;
  private unreadable = 0;
  private masked = 0;
  private undecoded = 0;
  private readonly skipped: SearchView['skipped'] = { masked: [], unreadable: [], undecoded: [] };
  private readonly namedParents = new Set<string>();
  private previews = 0;
  private limited = false;
  private expected: number | null = null;
  private full = false;
  private origin: TreeOrigin = { source: 'members', zxid: null };

  constructor(
    cluster: ClusterSettings,
    path: string,
    private readonly pattern: SearchView['pattern'],
  ) {
    super(cluster, path);
  }

  get view(): SearchView {
    const { id, path, state, read, unreadable, masked, expected, full, limited, pattern, error, origin } =
      this;
    return {
      id,
      path,
      state,
      startedAt: this.startedAt,
      read,
      unreadable,
      masked,
      undecoded: this.undecoded,
      skipped: structuredClone(this.skipped),
      expected,
      full,
      limited,
      pattern,
      error,
      results: [...this.results],
      speed: this.speedAt(read, expected, origin),
      ...origin,
    };
  }

  async open(): Promise<TreeSource> {
    const tree = await openTree(this.cluster, () => this.isStopRequested);
    this.origin = tree.origin;
    return tree;
  }

  /** Members know the size of their whole tree. To count a subtree, they would have to go through all of it. */
  private async count(tree: TreeSource): Promise<void> {
    const { cluster, path } = this;
    if (tree.count !== undefined) this.expected = await tree.count(path);
    else if (path === '/' && cluster.chroot === '')
      this.expected = (await clusterSession(cluster).use().getAllChildrenNumber(path)).value + 1;
  }

  private previewOf({ path, stat }: WalkedZnode, { preview }: Match): ValuePreview | null {
    if (preview === undefined || stat === null) return null;
    const matches = preview.matches.slice(0, Math.max(1, previewsMax - this.previews));
    this.previews += matches.length;
    const isSystem = clusterSession(this.cluster).use().isSystem(path);
    const owner = isSystem ? 'system' : isEphemeral(stat.ephemeralOwner) ? 'ephemeral' : null;
    const kept = preview.kept ?? owner;
    return { count: preview.count, matches, version: stat.version, czxid: formatZxid(stat.czxid), kept };
  }

  private add(node: WalkedZnode, match: Match | null): void {
    if (match === null || match.places.length === 0 || this.full) return;
    const { path, stat } = node;
    const preview = this.previewOf(node, match);
    this.results.push({
      path,
      places: match.places,
      excerpt: match.excerpt,
      bytes: stat?.dataLength ?? 0,
      modifiedAt: Number(stat?.mtime ?? 0),
      ...(preview !== null && { preview }),
    });
    this.full = this.results.length >= searchResultsMax;
  }

  private skip(why: keyof SearchView['skipped'], path: string, count: number): void {
    this[why === 'undecoded' ? why : 'unreadable'] += count;
    if (why === 'masked') this.masked += 1;
    const paths = this.skipped[why];
    if (paths.length === skippedPathsMax) return;
    // The recorder lists further siblings only if they match, so their names would reveal unreadable values.
    const isFirstOnly = why === 'unreadable' && this.origin.source === 'recorder';
    if (isFirstOnly && this.namedParents.has(parentPath(path))) return;
    if (isFirstOnly) this.namedParents.add(parentPath(path));
    paths.push(path);
  }

  async search(tree: TreeSource, wanted: BoundedCriteria, seen: VisibleSubtrees): Promise<void> {
    // The total would reveal the size of what the user cannot see.
    const counted = seen.visibility.isWhole ? this.count(tree).catch(() => undefined) : null;
    // Reading a copy costs the members nothing.
    const readMax = tree.origin.source === 'members' ? (wanted.readMax ?? Infinity) : Infinity;
    if (readMax < Infinity) await counted;
    this.limited = (this.expected ?? 0) > readMax;
    if (this.limited) return;
    try {
      await this.walk(tree, wanted, seen, readMax);
    } catch (error) {
      if (!(error instanceof BoundReached)) throw error;
      this.limited = true;
    }
  }

  private async walk(
    tree: TreeSource,
    wanted: SearchCriteria,
    { roots, visibility }: VisibleSubtrees,
    readMax: number,
  ): Promise<void> {
    const { hints, ...formats } = await valueFormatsOf(this.cluster);
    const matcher = new BatchMatcher(wanted, formats);
    const { text, matchCase, places } = wanted;
    const data = places.includes('value');
    // Masked values must be counted the same whether or not they match, and messages are decoded by their path.
    const kept = data ? [...maskedPathHints(this.cluster), ...hints] : [];
    const filter = {
      text: wanted.words === true ? longestWordOf(text) : text,
      matchCase,
      inName: places.includes('name'),
      inPath: places.includes('path'),
      kept,
    };
    const gate = new ValueGate(this.cluster);
    // The recorder runs no patterns of users.
    const options = {
      visibility,
      isMasked: gate.hides,
      data,
      ...((wanted.syntax ?? 'text') === 'text' && { filter }),
    };
    const isBounded = readMax < Infinity;
    let bytes = 0;
    for await (const nodes of tree.walk(
      roots,
      isBounded ? { ...options, expect: childrenBound(readMax) } : options,
    )) {
      if (isBounded && (this.read >= readMax || bytes >= boundedBytesMax)) throw new BoundReached();
      for (const { path, readable, data: value, alike = 0 } of nodes) {
        bytes += value?.length ?? 0;
        this.read += 1 + alike;
        if (readable) continue;
        this.skip(data && (await gate.isMasked(path)) ? 'masked' : 'unreadable', path, 1 + alike);
      }
      for await (const { node, match, isUnparsed } of matcher.matchesOf(nodes)) {
        if ((isUnparsed ?? match?.isUnparsed) === true && node.readable)
          this.skip('unreadable', node.path, 1);
        if (match?.isUndecoded === true) this.skip('undecoded', node.path, 1);
        this.add(node, match);
        if (this.isStopRequested || this.full) break;
      }
      if (this.isStopRequested || this.full) break;
    }
  }
}

const searches = new Runner<Search>('searches', 20, 'This search has expired. Start it again.');

export async function startSearch(
  cluster: ClusterSettings,
  path: string,
  wanted: BoundedCriteria,
): Promise<SearchView> {
  const pattern = { text: wanted.text, syntax: wanted.syntax ?? 'text', matchCase: wanted.matchCase };
  requireValidPattern(pattern);
  const seen = await visibleSubtrees(cluster, [path]);
  const search = new Search(cluster, path, wanted.previews === true ? pattern : undefined);
  const tree = await search.open();
  if (searches.running().length >= runningMax) {
    tree.close();
    throw new ApiError('TOO_MANY', `${runningMax} searches are running; wait for one, or stop it.`);
  }
  return searches.start(search, () => search.search(tree, wanted, seen).finally(() => tree.close())).view;
}

export const readSearch = (cluster: ClusterSettings, id: string): SearchView =>
  searches.find(cluster, id).view;

export const stopSearch = (cluster: ClusterSettings, id: string): SearchView =>
  searches.stop(cluster, id).view;
