import type { ClusterPermissions } from '@/lib/access/roles';
import { seesSources, type Viewer } from '@/lib/access/viewer';
import type { Problem } from '@/lib/api/problems';
import { seesCheck } from '../checks/sources';
import { reasoningWithin } from './evidence';
import type { Facts } from './facts';
import { ruleOf } from './problem-rules';

/** Filters problems for a user with partial access. Znodes and clients need permission; member metrics do not. Pure. */

/** Whether a user sees all znodes and all clients of the cluster. */
export const seesAllProblems = (reach: ClusterPermissions): boolean =>
  reach.hasAll('read') && reach.hasAll('clients');

/**
 * Filters the facts before the diagnosis, so that the worst visible znode represents its kind, and not a hidden one.
 * Every field is listed explicitly, so a new fact does not compile until it is handled here.
 */
export function factsWithin(facts: Facts, viewer: Viewer): Facts {
  const { reach } = viewer;
  const seen = ({ path }: { readonly path: string }): boolean => reach.at('read', path);
  const { limits } = facts;
  const within: Required<Facts> = {
    // Everybody may see facts about members.
    now: facts.now,
    rows: facts.rows,
    trails: facts.trails,
    availability: facts.availability,
    // `problemWithin` removes zxids and log lines from the evidence.
    dataLoss: facts.dataLoss,
    logs: facts.logs,
    baselines: facts.baselines,
    restart: facts.restart,
    restarts: facts.restarts,
    failedLogin: facts.failedLogin,
    answerLimit: facts.answerLimit,
    host: facts.host,
    settings: facts.settings,
    folders: facts.folders,
    // Their load concerns everybody. `problemWithin` removes the client and the znode.
    clients: facts.clients,
    limits: {
      certificates: limits.certificates,
      quotasAt: limits.quotasAt,
      znodes: limits.znodes.filter(seen),
      quotas: limits.quotas.filter(seen),
    },
    locks: facts.locks.filter(({ path }) => reach.at('clients', path)),
    deadlocks: facts.deadlocks.filter(({ paths }) => paths.every((path) => reach.at('clients', path))),
    closed: facts.closed.filter(seen),
    queues: facts.queues.filter(seen),
    systems: facts.systems.filter(({ root }) => reach.below('read', root)),
    drifts: facts.drifts.filter(({ sources }) => seesSources(viewer, sources)),
    checks: facts.checks.filter(({ check }) => seesCheck(viewer, check)),
  };
  return within;
}

/** Earlier releases stored no sources, so their problems may name any cluster. */
const seesAllSources = ({ sources }: Problem, viewer: Viewer): boolean =>
  sources === undefined ? viewer.readsAll : seesSources(viewer, sources);

/** Removes the count of similar problems, because it includes hidden ones. */
function withoutOthers(problem: Problem): Problem {
  const { words } = problem;
  return words?.['others'] === undefined ? problem : { ...problem, words: { ...words, others: 'no' } };
}

/** Removes hidden znodes and clients from a problem. Returns null if the whole problem is hidden. */
export function problemWithin(whole: Problem, viewer: Viewer): Problem | null {
  const { reach } = viewer;
  const problem = reasoningWithin(whole, reach);
  const { kind, words, origin, sources } = problem;
  // The console's own problems name no znode and no client. `consoleProblemWithin` decides who sees them.
  const { reveals, redact } = ruleOf(kind) ?? {};
  const { place = null, client = null } = origin ?? {};
  const isSubtreeSeen = (): boolean => reach.below('read', place?.path ?? '/');
  if (reveals === 'subtreeAndSources' && sources !== undefined && !isSubtreeSeen()) return null;
  if (reveals === 'sources' || reveals === 'subtreeAndSources')
    return seesAllSources(problem, viewer) ? problem : null;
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
