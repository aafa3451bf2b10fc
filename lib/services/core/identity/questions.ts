import 'server-only';
import type { IdentityQuestion } from '@/lib/api/managed-clusters';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { ensembleRegistry } from '../databases/ensembles';
import type { Ensemble } from './ensemble';
import { areRelated } from './evidence';
import { differInRules, protectionsOf } from './inherited-rules';

/** The doubts that only a person can settle. A doubt on which neither stored data nor a rule depends is not asked. */

function reasonOf({ evidence }: Ensemble, other: Ensemble): IdentityQuestion['reason'] {
  if (evidence === null) return 'noAnswer';
  return other.evidence !== null && areRelated(other.evidence, evidence) ? 'mayBeCopy' : 'noEvidence';
}

/** Keyed by the list of records, which each change replaces. */
const doubtful = new WeakMap<readonly Ensemble[], readonly Ensemble[]>();

export function identityQuestions(only?: string): IdentityQuestion[] {
  const { ensembles } = ensembleRegistry();
  if (!doubtful.has(ensembles))
    doubtful.set(
      ensembles,
      ensembles.filter(({ doubts }) => doubts.length > 0),
    );
  const { clusters, access } = consoleHost().settings;
  const isConfigured = ({ key }: Ensemble): boolean => clusters.some(({ id }) => id === key);
  const asking = doubtful.get(ensembles)!.filter((one) => (only ?? one.key) === one.key && isConfigured(one));
  return asking.flatMap((one) =>
    ensembles.flatMap((other): IdentityQuestion[] => {
      if (!one.doubts.includes(other.identity)) return [];
      const isInUse = isConfigured(other);
      const pausesWork = !isInUse && other.chroot === one.chroot;
      if (!pausesWork && !differInRules(protectionsOf(access), one, other)) return [];
      const connect = `${other.members.join(',')}${other.chroot}`;
      return [
        {
          cluster: one.key,
          ensemble: other.identity,
          id: other.id,
          connect,
          isInUse,
          pausesWork,
          reason: reasonOf(one, other),
        },
      ];
    }),
  );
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
