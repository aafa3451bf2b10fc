import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { searchResultsMax, type SearchResult, type SearchView } from '@/lib/api/searches';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeOrigin, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { maskedPathHints, ValueGate } from '@/lib/services/core/redaction/gate';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { openTree } from '@/lib/services/core/trees/source';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import { schemasByPath } from '../protobuf/schemas';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { Matcher, type Match, type SearchCriteria } from '@/lib/data/parser-process/match';

/** The limit across all clusters. */
const runningMax = 4;
/** The bytes of values after which a search lets other requests run, if it is time. */
const sliceBytes = 262_144;

class Search extends Run {
  protected readonly failed = { event: 'searchFailed', message: 'a search failed' };
  private readonly results: SearchResult[] = [];
  private read = 0;
  private unreadable = 0;
  private expected: number | null = null;
  private full = false;
  private origin: TreeOrigin = { source: 'members', zxid: null };

  get view(): SearchView {
    const { id, path, state, read, unreadable, expected, full, error, origin } = this;
    return {
      id,
      path,
      state,
      read,
      unreadable,
      expected,
      full,
      error,
      results: [...this.results],
      ...origin,
    };
  }

  async open(): Promise<TreeSource> {
    const tree = await openTree(this.cluster, () => this.stopAsked);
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

  private add({ path, stat }: WalkedZnode, match: Match | null | undefined): void {
    if (!match || this.full) return;
    this.results.push({ path, ...match, bytes: stat?.dataLength ?? 0, modifiedAt: Number(stat?.mtime ?? 0) });
    this.full = this.results.length >= searchResultsMax;
  }

  async search(tree: TreeSource, wanted: SearchCriteria, { roots, sight }: VisibleSubtrees): Promise<void> {
    // The total would reveal the size of what the user cannot see. The search does not depend on it.
    if (sight.isWhole) this.count(tree).catch(() => undefined);
    const { set, messageAt, hints } = await schemasByPath(this.cluster);
    const shared = { wanted, set };
    const matcher = new Matcher(wanted);
    const { text, matchCase, places } = wanted;
    const data = places.includes('value');
    // Masked values must be counted the same whether or not they match, and messages are decoded by their path.
    const kept = data ? [...maskedPathHints(this.cluster), ...hints] : [];
    const filter = {
      text,
      matchCase,
      inName: places.includes('name'),
      inPath: places.includes('path'),
      kept,
    };
    const options = { sight, isMasked: new ValueGate(this.cluster).hides, data, filter };
    const slice = new TimeSlice();
    let bytes = 0;
    for await (const nodes of tree.walk(roots, options)) {
      const encoded: WalkedZnode[] = [];
      for (const node of nodes) {
        const { path, data, alike = 0 } = node;
        this.read += 1 + alike;
        if (!node.readable) this.unreadable += 1 + alike;
        const match = data !== null && messageAt(path) !== null ? undefined : matcher.simple(path, data);
        if (match === undefined) encoded.push(node);
        else this.add(node, match);
        bytes += data?.length ?? 0;
        if (bytes < sliceBytes) continue;
        bytes = 0;
        await slice.yieldIfDue();
      }
      const inputOf = ({ path, data }: WalkedZnode) => ({ path, data: data!, message: messageAt(path) });
      for await (const [node, outcome] of parseEach('search', shared, encoded, inputOf)) {
        const isParsed = outcome !== null && 'value' in outcome;
        if (!isParsed && node.readable) this.unreadable += 1;
        this.add(node, isParsed ? outcome.value : matcher.simple(node.path, null));
        if (this.stopAsked) break;
      }
      if (this.stopAsked || this.full) break;
    }
  }
}

const searches = new Runner<Search>('searches', 20, 'This search has expired. Start it again.');

export async function startSearch(
  cluster: ClusterSettings,
  path: string,
  wanted: SearchCriteria,
): Promise<SearchView> {
  const seen = await visibleSubtrees(cluster, [path]);
  const search = new Search(cluster, path);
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
