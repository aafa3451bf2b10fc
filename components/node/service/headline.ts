import type { DubboService, ServiceDemand } from '@/lib/api/dubbo-service';
import { groupBy } from '@/lib/base/group-by';
import { anyone } from '@/lib/lenses/dubbo/matching';

/** Chooses the headline of the diagnosis above a Dubbo interface's providers, and the causes listed below it. Pure. */

/** `consumers` is null if the cause is not about registered consumers, as for the service key of a pasted error. */
export type Cause = Omit<ServiceDemand, 'consumers'> & { readonly consumers: number | null };

export interface Headline {
  readonly title:
    | 'none'
    | 'noneFor'
    | 'unserved'
    | 'matches'
    | 'provided'
    | 'unknown'
    | 'unknownFor'
    | 'unread'
    | 'unusable'
    | null;
  /** Whether a consumer has no provider. An interface without providers is not a problem while nobody needs it. */
  readonly isTrouble: boolean;
  /** True if the headline is about the service key in the URL, and false if it is about the registered consumers. */
  readonly isForKey: boolean;
  readonly causes: readonly Cause[];
  readonly hasMoreCauses: boolean;
}

const causesMax = 3;

/** Merges groups of consumers that would get the same explanation, such as those that differ only in their Dubbo release. */
function merged(demands: readonly ServiceDemand[]): Cause[] {
  const same = groupBy(demands, ({ verdict, reference }) => JSON.stringify([verdict, reference.providedBy]));
  return [...same.values()].map((own) => ({
    ...own[0]!,
    consumers: own.reduce((sum, { consumers }) => sum + consumers, 0),
    applications: [...new Set(own.flatMap(({ applications }) => applications))],
  }));
}

function forKey({ reference, verdict }: NonNullable<DubboService['asked']>): Headline {
  const { state, reason } = verdict;
  const isExplained = state === 'served' || ['none', 'unread'].includes(reason);
  const causes = isExplained ? [] : [{ reference, verdict, consumers: null, applications: [] }];
  const title =
    state === 'served'
      ? 'matches'
      : state === 'unserved'
        ? 'noneFor'
        : reason === 'unread'
          ? 'unread'
          : 'unknownFor';
  return { title, isTrouble: state === 'unserved', isForKey: true, causes, hasMoreCauses: false };
}

/**
 * Whether the registered consumers with this version and group contradict the verdict for the service key. They take
 * precedence, because their URLs have more fields than a key, such as the protocol or `provided-by`.
 */
function isOutweighed(
  { reference, verdict }: NonNullable<DubboService['asked']>,
  demands: readonly ServiceDemand[],
): boolean {
  const same = demands.filter(
    (one) => one.reference.version === reference.version && one.reference.group === reference.group,
  );
  const areUnserved = same.map((one) => one.verdict.state === 'unserved');
  if (verdict.state !== 'unserved') return areUnserved.includes(true);
  return reference.release === '' && same.length > 0 && !areUnserved.includes(true);
}

export function headlineOf(service: DubboService): Headline {
  const { asked, overall, totals, demands, providers, instances } = service;
  if (asked !== null && !isOutweighed(asked, demands)) return forKey(asked);
  const isTrouble = totals.unserved > 0;
  const shown = (title: Headline['title'], causes: readonly Cause[] = []): Headline => ({
    title,
    isTrouble,
    isForKey: false,
    causes: causes.slice(0, causesMax),
    hasMoreCauses: causes.length > causesMax,
  });
  const inState = (state: string): Cause[] =>
    merged(demands.filter(({ verdict }) => verdict.state === state));
  const lacksOnly = (reason: string): boolean => demands.every(({ verdict }) => verdict.reason === reason);
  if (overall.reason === 'none' && lacksOnly('none')) return shown('none');
  if (overall.reason === 'none' && lacksOnly('otherRegistry')) return shown('none', inState('unknown'));
  if (isTrouble) return shown('unserved', inState('unserved'));
  const doubts = inState('unknown').filter(({ verdict }) => verdict.reason !== 'unread');
  if (overall.reason === 'unread' || totals.unknown > doubts.reduce((sum, one) => sum + one.consumers!, 0))
    return shown('unread', doubts);
  // Disabled providers need no listed cause, because the table already marks them.
  if (overall.state === 'unserved' && service.consumers === 0)
    return shown(
      'unusable',
      overall.reason === 'disabled'
        ? []
        : [{ reference: anyone, verdict: overall, consumers: null, applications: [] }],
    );
  if (providers === 0 && instances.length > 0)
    return shown(
      'provided',
      doubts.filter(({ verdict }) => verdict.reason !== 'notStored'),
    );
  return doubts.length > 0 ? shown('unknown', doubts) : shown(null);
}
