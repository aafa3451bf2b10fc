import 'server-only';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import type { ClusterSettings } from '@/lib/config/settings';
import { whyListMissing, type ClientList } from './origins/client-lists';
import type { originFinders } from './origins/find-origin';
import { ruleOf } from './problem-rules';

/** The Load page explains the gaps of its own lists. */
const listByFinder: Readonly<Record<keyof typeof originFinders, ClientList | null>> = {
  storm: 'watches',
  connections: 'connections',
  watches: 'watches',
  growingWatches: 'watches',
  ephemerals: 'ephemerals',
  queue: 'connections',
  tree: 'connections',
  load: null,
};

/** Their detectors name the client, without a finder. */
const namedByDetector: readonly ProblemKind[] = [
  'heavyReads',
  'passingSessions',
  'breakingConnections',
  'expiringSessions',
];

function listOf(kind: ProblemKind): ClientList | null {
  const finder = ruleOf(kind)?.origin;
  if (finder !== undefined) return listByFinder[finder];
  return namedByDetector.includes(kind) ? 'connections' : null;
}

/** Adds why the problem names no client, if a limit or the members' settings prevent that. */
export function withUnnamedClient(cluster: ClusterSettings, problem: Problem): Problem {
  const list = problem.origin?.client ? null : listOf(problem.kind);
  const whyNoClient = list && whyListMissing(cluster, list);
  return whyNoClient === null ? problem : { ...problem, whyNoClient };
}
