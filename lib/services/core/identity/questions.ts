import 'server-only';
import type { IdentityQuestion } from '@/lib/api/managed-clusters';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import { ensembleRegistry } from '../databases/ensembles';
import { familiesOf } from '../assignment/doubts';
import type { Ensemble } from '../assignment/ensemble';
import { areRelated } from '../assignment/evidence';
import { differInRules, protectionsOf, wouldInherit } from '../assignment/inherited-rules';

/** The doubts that only a person can settle. A doubt on which neither stored data nor a rule depends is not asked. */

function reasonOf({ evidence }: Ensemble, other: Ensemble): IdentityQuestion['reason'] {
  if (evidence === null) return 'noAnswer';
  return other.evidence !== null && areRelated(other.evidence, evidence) ? 'mayBeCopy' : 'noEvidence';
}

interface Doubt extends Pick<IdentityQuestion, 'pausesWork' | 'sharesRules'> {
  readonly one: Ensemble;
  readonly other: Ensemble;
}

/** One answer settles the rules of two ensembles. Stored data returns to each cluster separately. */
function oncePerEnsemble(doubts: readonly Doubt[]): Doubt[] {
  const pairs = Map.groupBy(doubts, ({ one, other }) => familiesOf(one, other));
  return [...pairs.values()].flatMap((ofPair) => {
    const pausing = Map.groupBy(
      ofPair.filter(({ pausesWork }) => pausesWork),
      ({ one }) => one.key,
    );
    const groups = pausing.size > 0 ? [...pausing.values()] : [ofPair];
    return groups.map((group) => group.find(({ one, other }) => one.id === other.id) ?? group[0]!);
  });
}

function findQuestions(
  { clusters, access, disabledClusters = [] }: ConsoleSettings,
  ensembles: readonly Ensemble[],
): IdentityQuestion[] {
  const ids = new Set(clusters.map(({ id }) => id));
  const rules = protectionsOf(access);
  const byIdentity = new Map(ensembles.map((one) => [one.identity, one]));
  const families = Map.groupBy(ensembles, ({ family }) => family);
  const inherits = (heir: Ensemble, { family }: Ensemble): boolean =>
    heir.family !== family && families.get(family)!.some((one) => differInRules(rules, heir, one));
  const guards = (source: Ensemble, { family }: Ensemble): boolean =>
    source.family !== family && families.get(family)!.some((heir) => wouldInherit(rules, heir, source));
  const doubts: Doubt[] = [];
  for (const holder of ensembles)
    for (const doubted of [...holder.doubts, ...holder.lookalikes].flatMap(
      (one) => byIdentity.get(one) ?? [],
    )) {
      // The question goes to the entry that has never answered, and not to each healthy one that has its rules.
      if (doubted.evidence === null && ids.has(doubted.key) && holder.evidence !== null) {
        const isInUse = families.get(holder.family)!.some(({ key }) => ids.has(key));
        if (isInUse && guards(doubted, holder))
          doubts.push({ one: doubted, other: holder, pausesWork: false, sharesRules: true });
        continue;
      }
      const [one, other] = ids.has(holder.key) ? [holder, doubted] : [doubted, holder];
      if (!ids.has(one.key)) continue;
      const isDisabled = disabledClusters.some(({ cluster }) => cluster.id === other.key);
      const pausesWork = !ids.has(other.key) && !isDisabled && other.chroot === one.chroot;
      const sharesRules = inherits(one, other) || inherits(other, one);
      if (sharesRules || (pausesWork && one.doubts.includes(other.identity)))
        doubts.push({ one, other, pausesWork, sharesRules });
    }
  return oncePerEnsemble(doubts).map(({ one, other, pausesWork, sharesRules }) => {
    const active = families
      .get(other.family)!
      .filter(({ key }) => ids.has(key) && other.family !== one.family);
    const isKnown = other.id === one.id || ids.has(other.key);
    const shown = isKnown
      ? other
      : (active.find(({ chroot }) => chroot === one.chroot) ?? active[0] ?? other);
    return {
      cluster: one.key,
      ensemble: (pausesWork ? other : shown).identity,
      id: shown.id,
      connect: `${shown.members.join(',')}${shown.chroot}`,
      isInUse: ids.has(shown.key),
      pausesWork,
      sharesRules,
      reason: reasonOf(one, other),
    };
  });
}

/** Keyed by the list of records, which each change replaces. Every diagnosis reads it. */
const found = new WeakMap<
  readonly Ensemble[],
  { settings: ConsoleSettings; questions: IdentityQuestion[] }
>();

export function identityQuestions(only?: string): IdentityQuestion[] {
  const { ensembles } = ensembleRegistry();
  const { settings } = consoleHost();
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
  const questions = identityQuestions(id);
  const asked = firstAsked(id);
  const first = questions.find(({ pausesWork }) => pausesWork) ?? questions[0];
  asked.at = first === undefined ? null : (asked.at ?? now);
  return first === undefined
    ? null
    : { since: asked.at!, reason: first.reason, pausesWork: first.pausesWork };
}
