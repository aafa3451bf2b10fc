import 'server-only';
import type { IdentityQuestion } from '@/lib/api/managed-clusters';
import { groupBy } from '@/lib/base/group-by';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import { ensembleRegistry } from '../databases/ensembles';
import type { Ensemble } from '../assignment/ensemble';
import { areRelated } from '../assignment/evidence';
import { differInRules, protectionsOf } from '../assignment/inherited-rules';

/** The doubts that only a person can settle. A doubt on which neither stored data nor a rule depends is not asked. */

function reasonOf({ evidence }: Ensemble, other: Ensemble): IdentityQuestion['reason'] {
  if (evidence === null) return 'noAnswer';
  return other.evidence !== null && areRelated(other.evidence, evidence) ? 'mayBeCopy' : 'noEvidence';
}

function findQuestions(
  { clusters, access }: ConsoleSettings,
  ensembles: readonly Ensemble[],
): IdentityQuestion[] {
  const [ids, rules] = [new Set(clusters.map(({ id }) => id)), protectionsOf(access)];
  const byIdentity = new Map(ensembles.map((one) => [one.identity, one]));
  const families = groupBy(ensembles, ({ family }) => family);
  const inherits = (heir: Ensemble, { family }: Ensemble): boolean =>
    heir.family !== family && families.get(family)!.some((one) => differInRules(rules, heir, one));
  const questions = new Map<string, IdentityQuestion>();
  for (const holder of ensembles)
    for (const doubted of [...holder.doubts, ...holder.lookalikes].flatMap(
      (one) => byIdentity.get(one) ?? [],
    )) {
      const [one, other] = ids.has(holder.key) ? [holder, doubted] : [doubted, holder];
      const isInUse = ids.has(other.key);
      const pausesWork = !isInUse && other.chroot === one.chroot;
      const isPaused = pausesWork && one.doubts.includes(other.identity);
      if (!ids.has(one.key) || !(isPaused || inherits(one, other) || inherits(other, one))) continue;
      questions.set([one.identity, other.identity].sort().join(), {
        cluster: one.key,
        ensemble: other.identity,
        id: other.id,
        connect: `${other.members.join(',')}${other.chroot}`,
        isInUse,
        pausesWork,
        reason: reasonOf(one, other),
      });
    }
  return [...questions.values()];
}

/** Keyed by the list of records, which each change replaces. Every diagnosis reads it. */
const found = new WeakMap<
  readonly Ensemble[],
  { settings: ConsoleSettings; questions: IdentityQuestion[] }
>();

export function identityQuestions(only?: string): IdentityQuestion[] {
  const [{ ensembles }, { settings }] = [ensembleRegistry(), consoleHost()];
  if (found.get(ensembles)?.settings !== settings)
    found.set(ensembles, { settings, questions: findQuestions(settings, ensembles) });
  return found.get(ensembles)!.questions.filter(({ cluster }) => cluster === (only ?? cluster));
}

export interface OpenIdentity extends Pick<IdentityQuestion, 'reason' | 'pausesWork'> {
  readonly since: number;
}

const firstAsked = perCluster('identityAsked', (_: string) => ({ at: null as number | null }), 'forget');

/** Leaves out the other cluster, because not every viewer may know it. */
export function openIdentityOf({ id }: ClusterSettings, now: number): OpenIdentity | null {
  const [questions, asked] = [identityQuestions(id), firstAsked(id)];
  const first = questions.find(({ pausesWork }) => pausesWork) ?? questions[0];
  asked.at = first === undefined ? null : (asked.at ?? now);
  return first === undefined
    ? null
    : { since: asked.at!, reason: first.reason, pausesWork: first.pausesWork };
}
