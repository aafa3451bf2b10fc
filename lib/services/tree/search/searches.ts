import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { searchNodesMax, searchResultsMax, type SearchResult, type SearchView } from '@/lib/api/searches';
import type { ClusterSettings } from '@/lib/config/settings';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { walk } from '@/lib/services/core/clusters/walk';
import { parseEach } from '@/lib/services/core/parser-pool/parse';
import { schemasByPath } from '../protobuf/schemas';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { matchOf, type SearchCriteria } from '@/lib/data/parser-process/match';

/** The limit across all clusters. */
const runningMax = 4;

class Search extends Run {
  protected readonly failed = { event: 'searchFailed', message: 'a search failed' };
  private readonly results: SearchResult[] = [];
  private read = 0;
  private unreadable = 0;
  private full = false;

  get view(): SearchView {
    const { id, path, state, read, unreadable, full, error } = this;
    return { id, path, state, read, unreadable, full, error, results: [...this.results] };
  }

  async search(wanted: SearchCriteria, { roots, sight }: VisibleSubtrees): Promise<void> {
    const { set, messageAt } = await schemasByPath(this.cluster);
    const shared = { wanted, set };
    await walk(this.cluster, roots, {
      sight,
      isMasked: new ValueGate(this.cluster).hides,
      nodesMax: searchNodesMax,
      wants: { data: wanted.places.includes('value') },
      cancelled: () => this.stopAsked || this.full,
      visit: async (nodes) => {
        this.read += nodes.length;
        const parsed = parseEach(
          'search',
          shared,
          nodes,
          ({ path, data }) => data && { path, data, message: messageAt(path) },
        );
        for await (const [{ path, stat, readable }, outcome] of parsed) {
          if (!readable || (outcome !== null && 'exceeded' in outcome)) this.unreadable += 1;
          const match =
            outcome !== null && 'value' in outcome ? outcome.value : await matchOf(wanted, path, null);
          if (match === null || this.full) continue;
          this.results.push({
            path,
            ...match,
            bytes: stat?.dataLength ?? 0,
            modifiedAt: Number(stat?.mtime ?? 0),
          });
          this.full = this.results.length >= searchResultsMax;
        }
      },
    });
  }
}

const searches = new Runner<Search>('searches', 20, 'This search has expired. Start it again.');

export async function startSearch(
  cluster: ClusterSettings,
  path: string,
  wanted: SearchCriteria,
): Promise<SearchView> {
  const seen = await visibleSubtrees(cluster, [path]);
  if (searches.running().length >= runningMax)
    throw new ApiError('TOO_MANY', `${runningMax} searches are running; wait for one, or stop it.`);
  const search = new Search(cluster, path);
  return searches.start(search, () => search.search(wanted, seen)).view;
}

export const readSearch = (cluster: ClusterSettings, id: string): SearchView =>
  searches.find(cluster, id).view;

export const stopSearch = (cluster: ClusterSettings, id: string): SearchView =>
  searches.stop(cluster, id).view;
