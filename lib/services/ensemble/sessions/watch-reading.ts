import 'server-only';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import type { WatchCounts } from '@/lib/api/watches';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import {
  parseWchc,
  parseWchp,
  parseWchs,
  type WatchCount,
  watchCountFromJson,
  type WatchedPaths,
  watchesByPathFromJson,
} from '@/lib/services/core/command-output/watches';
import { queryMember, type MemberQuery } from '@/lib/services/core/probes/query-member';
import { clusterReading, type SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { currentCoverage } from './current-coverage';

/** Reads the watches of all members, by path and by session, only on request. Counting them is cheap. */

const countQuery: MemberQuery<WatchCount | null> = {
  words: [{ word: 'wchs', read: parseWchs }],
  admin: { command: 'watch_summary', read: watchCountFromJson },
};
/** wchp is preferred, because it lists each path once, whereas wchc repeats it for every session. */
const watchesQuery: MemberQuery<WatchedPaths> = {
  words: [
    { word: 'wchp', read: parseWchp },
    { word: 'wchc', read: parseWchc },
  ],
  admin: { command: 'watches_by_path', read: watchesByPathFromJson },
};

export interface WatchReading {
  readonly at: number;
  readonly sources: readonly ReadingSource[];
  readonly coverage: Coverage;
  /** Unsigned ids by server-side path. */
  readonly byPath: ReadonlyMap<string, readonly bigint[]>;
  readonly bySession: ReadonlyMap<bigint, readonly string[]>;
  readonly watches: number;
}

function joined(answers: readonly WatchedPaths[]): Pick<WatchReading, 'byPath' | 'bySession' | 'watches'> {
  const byPath = new Map<string, bigint[]>();
  const bySession = new Map<bigint, string[]>();
  let watches = 0;
  for (const answer of answers) {
    for (const [path, sessions] of answer) {
      const watchers = byPath.get(path) ?? [];
      byPath.set(path, watchers);
      for (const session of sessions) {
        watchers.push(session);
        watches += 1;
        const paths = bySession.get(session);
        if (paths === undefined) bySession.set(session, [path]);
        else paths.push(path);
      }
    }
  }
  return { byPath, bySession, watches };
}

async function readWatches(cluster: ClusterSettings): Promise<WatchReading> {
  const at = clock.now();
  const results = await Promise.all(
    cluster.members.map((member) => queryMember(cluster, member, watchesQuery)),
  );
  const answers = results.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const coverage = await currentCoverage(cluster, results, (answer) => [...answer.values()].flat());
  return { at, sources: results.map(({ source }) => source), coverage, ...joined(answers) };
}

async function readCounts(cluster: ClusterSettings): Promise<WatchCounts> {
  const at = clock.now();
  const results = await Promise.all(
    cluster.members.map((member) => queryMember(cluster, member, countQuery)),
  );
  const sum = (field: keyof WatchCount) =>
    results.reduce((total, { answer }) => total + (answer === null ? 0 : answer[field]), 0);
  const sources = results.map(({ source }) => source);
  const coverage = await currentCoverage(cluster, results, () => []);
  return { at, sources, coverage, sessions: sum('sessions'), paths: sum('paths'), watches: sum('watches') };
}

export function clusterWatchReading(cluster: ClusterSettings): SharedReading<WatchReading> {
  return clusterReading('watches', cluster, () => readWatches(cluster));
}

export function clusterWatchCounts(cluster: ClusterSettings): SharedReading<WatchCounts> {
  return clusterReading('watchCounts', cluster, () => readCounts(cluster));
}
