import type { ClusterPermissions } from '@/lib/access/roles';
import { seesSources, type Viewer } from '@/lib/access/viewer';
import type { Problem } from '@/lib/api/problems';
import { isSystem } from '@/lib/api/applications/systems';
import { localize } from '@/lib/i18n/localize';
import { mayAccessBackup } from '@/lib/services/bulk/backups/access';
import { reasoningWithin } from './evidence/evidence';
import { ruleOf } from './problem-rules';
import { systemProblemWithin } from './shown-systems';

/** Filters problems for a user with partial access. Znodes and clients need permission; member metrics do not. Pure. */

/** Whether a user sees all znodes and all clients of the cluster. */
export const seesAllProblems = (reach: ClusterPermissions): boolean =>
  reach.hasAll('read') && reach.hasAll('clients');

/** Earlier releases stored no sources, so their problems may name any cluster. */
const seesAllSources = ({ sources }: Problem, viewer: Viewer): boolean =>
  sources === undefined ? viewer.readsAll : seesSources(viewer, sources);

/** Removes the count of similar problems, because it includes hidden ones. */
function withoutOthers(problem: Problem): Problem {
  const { words } = problem;
  return words?.['others'] === undefined ? problem : { ...problem, words: { ...words, others: 'no' } };
}

/** The reason can name any znode, also one outside the problem's subtree. */
function uncheckedWithin(problem: Problem, reach: ClusterPermissions): Problem {
  const { unchecked } = problem;
  if (unchecked === undefined || reach.hasAll('read')) return problem;
  return { ...problem, unchecked: { since: unchecked.since, why: localize('whyUnchecked.withheld') } };
}

/** Removes hidden znodes and clients from a problem. Returns null if the whole problem is hidden. */
export function problemWithin(whole: Problem, viewer: Viewer): Problem | null {
  const { reach } = viewer;
  const problem = uncheckedWithin(reasoningWithin(whole, reach), reach);
  const { kind, words, origin, sources } = problem;
  // Earlier releases stored one problem for a whole system, without a target.
  if (isSystem(kind) && problem.target !== undefined) return systemProblemWithin(problem, viewer);
  // The console's own problems name no znode and no client. `consoleProblemWithin` decides who sees them.
  const { reveals, redact } = ruleOf(kind) ?? {};
  const { place = null, client = null } = origin ?? {};
  const isSubtreeSeen = (): boolean => reach.below('read', place?.path ?? '/');
  if (reveals === 'subtreeAndSources' && sources !== undefined && !isSubtreeSeen()) return null;
  if (reveals === 'sources' || reveals === 'subtreeAndSources')
    return seesAllSources(problem, viewer) ? problem : null;
  if (reveals === 'backups' && !mayAccessBackup(reach, sources?.map(({ path }) => path ?? '/') ?? null))
    return null;
  if (seesAllProblems(reach)) return problem;
  const isPlaceSeen = place !== null && reach.at('read', place.path);
  const isClientSeen = reach.hasAll('clients') || (place !== null && reach.at('clients', place.path));
  if (reveals === 'clients') {
    // A deadlock names a znode for each of its clients.
    const paths = words?.['paths']?.split(', ') ?? [];
    return isClientSeen && paths.every((path) => reach.at('clients', path)) ? withoutOthers(problem) : null;
  }
  if (reveals === 'subtree' && !isSubtreeSeen()) return null;
  if (reveals === 'znode' && !(place === null ? reach.hasAll('read') : isPlaceSeen)) return null;
  const left = { place: isPlaceSeen ? place : null, client: isClientSeen ? client : null };
  const shown = origin === undefined ? withoutOthers(problem) : { ...withoutOthers(problem), origin: left };
  return redact?.(shown, { place: isPlaceSeen, client: isClientSeen }) ?? shown;
}
