import type { VerdictReason } from '@/lib/api/applications/dubbo-verdicts';
import { dayMs } from '@/lib/base/duration';
import { isEnabled, parameterOf, type Entry } from './entries';
import type { Reference } from './matching';
import { anyKey, type Owners, type Ownership, type UnmetReference } from './ownership';
import type { Demand, Interface } from './read-interface';
import { hasRevision } from './verdict';

/**
 * Follows which application provides each interface. A provider's znode names it, and disappears with the provider, so
 * the lens remembers it. An interface keeps its application, or its lack of one, until it has a provider again. Pure.
 */

/** An application unregisters its interfaces one by one when it stops. */
const shutdownMs = 30_000;
/** A shorter outage sends no alert, as when providers and consumers are shut down together. */
const missedMinMs = 15_000;
const none = new Map<string, never>();

/** Dubbo's own notation, as in its errors: `gray/com.shop.Stock:1.0.0`. */
export const keyOf = (name: string, { group, version }: Pick<Reference, 'group' | 'version'>): string =>
  `${group && `${group}/`}${name}${version && `:${version}`}`;

const unmetReasons: readonly VerdictReason[] = ['none', 'mismatch', 'disabled', 'notExported'];

/** Leaves out the consumers for which a provider exists, but is out of reach. */
export const unmetDemands = ({ demands }: Interface): Demand[] =>
  demands.filter(({ verdict }) => unmetReasons.includes(verdict.reason));

const distinct = (names: readonly string[]): string[] => [...new Set(names)].filter(Boolean).sort();
const applicationOf = (provider: Entry): string => parameterOf(provider, 'application');

interface Provided extends Pick<Ownership, 'applications' | 'offers'> {
  readonly enabled: readonly string[];
}

/** A list of providers stays the same array until it changes. */
const provided = new WeakMap<readonly Entry[], Provided>();

function providedOf({ name, providers }: Interface): Provided {
  const known = provided.get(providers);
  if (known !== undefined) return known;
  const byKey = Map.groupBy(providers, (one) =>
    keyOf(name, { group: parameterOf(one, 'group'), version: parameterOf(one, 'version') }),
  );
  const own = {
    applications: distinct(providers.map(applicationOf)),
    enabled: distinct(providers.filter(isEnabled).map(applicationOf)),
    offers: new Map([...byKey].map(([key, same]) => [key, distinct(same.map(applicationOf))])),
  };
  provided.set(providers, own);
  return own;
}

/** An instance without a revision exports nothing yet, but its process runs. */
const runningIn = (one: Interface): string[] => [
  ...providedOf(one).enabled,
  ...one.candidates
    .filter(({ isForeign, twins }) => !isForeign && (twins.length === 0 || twins.some(isEnabled)))
    .map(({ instance }) => instance.application),
];

type Naming = Pick<Ownership, 'applications' | 'namedIn'>;

function namingOf(one: Interface, before: Ownership | undefined): Naming {
  const { applications } = providedOf(one);
  if (applications.length > 0) return { applications, namedIn: one.znode };
  const declared = one.declared.find((own) => own.applications.length === 1);
  const instances = one.candidates.filter((own) => own.isMapped && !own.isForeign && hasRevision(own));
  const mapped = distinct(instances.map(({ instance }) => instance.application));
  // While an application stops, its instance may outlast its providers.
  if (mapped.some((name) => before?.applications.includes(name) !== true))
    return { applications: mapped, namedIn: one.mapping };
  if (before !== undefined && before.applications.length + before.unmet.size > 0) return before;
  return { applications: declared?.applications ?? [], namedIn: declared?.path ?? one.znode };
}

/** Returns the applications whose outage leaves these consumers without a provider. */
export function stoppedOwnersOf(
  name: string,
  { reference, verdict: { reason } }: Demand,
  { applications, offers }: Pick<Ownership, 'applications' | 'offers'>,
  running: ReadonlySet<string>,
): string[] {
  if (reason === 'notExported') return [];
  const offering = offers.get(keyOf(name, reference)) ?? offers.get(anyKey);
  return (offering ?? (reason === 'mismatch' ? [] : applications)).filter((one) => !running.has(one));
}

function unmetOf(
  one: Interface,
  own: Pick<Ownership, 'applications' | 'offers' | 'seenAt'>,
  before: Ownership['unmet'],
  running: ReadonlySet<string>,
): Ownership['unmet'] {
  const entries = unmetDemands(one).flatMap((demand): [string, UnmetReference][] => {
    const key = keyOf(one.name, demand.reference);
    const { reason } = demand.verdict;
    const earlier = before.get(key);
    const isStopped = stoppedOwnersOf(one.name, demand, own, running).length > 0;
    if (earlier?.isLasting === true && (isStopped || reason === 'none')) return [[key, earlier]];
    if (isStopped) return [];
    const since = earlier?.since ?? own.seenAt;
    const isMismatch = reason === 'mismatch';
    const isLasting = own.seenAt - since >= shutdownMs || (isMismatch && !own.offers.has(key));
    const subject = reason === 'none' && own.applications.length === 0 ? one.name : key;
    return [[key, { subject, tone: isMismatch ? 'warn' : 'danger', since, isLasting }]];
  });
  return entries.length === 0 ? none : new Map(entries);
}

/** An earlier offer is kept while it can still explain a missing provider. */
function offersOf(
  one: Interface,
  before: Ownership['offers'],
  running: ReadonlySet<string>,
): Ownership['offers'] {
  const { offers } = providedOf(one);
  const wanted = new Set(unmetDemands(one).map(({ reference }) => keyOf(one.name, reference)));
  const kept = [...before].filter(
    ([key, names]) => !offers.has(key) && (wanted.has(key) || names.some((name) => !running.has(name))),
  );
  return kept.length === 0 ? offers : new Map([...kept, ...offers]);
}

/** An outage does not end because its consumers stop too. It is remembered for a day, like a vanished service. */
function missedOf(
  interfaces: readonly Interface[],
  { interfaces: all, running }: Omit<Owners, 'missed'>,
  before: Owners['missed'],
  now: number,
): Owners['missed'] {
  const missed = new Map(
    [...before].filter(
      ([name, { from, to }]) => !running.has(name) && to - from >= missedMinMs && now - to < dayMs,
    ),
  );
  for (const one of interfaces)
    for (const demand of unmetDemands(one))
      for (const name of stoppedOwnersOf(one.name, demand, all.get(one.name)!, running))
        missed.set(name, { from: before.get(name)?.from ?? now, to: now });
  return missed;
}

export function followOwners(
  interfaces: readonly Interface[],
  earlier: Owners | undefined,
  now: number,
): Owners {
  const running = new Set(interfaces.flatMap(runningIn));
  // An interface that is missing now may only be unread.
  const all = new Map([...(earlier?.interfaces ?? [])].filter(([, { seenAt }]) => now - seenAt < dayMs));
  for (const one of interfaces) {
    const before = earlier?.interfaces.get(one.name);
    const { applications, namedIn } = namingOf(one, before);
    const own = { applications, offers: offersOf(one, before?.offers ?? none, running), seenAt: now };
    const isUnread = one.isPartial && unmetDemands(one).length === 0;
    const unmet = isUnread ? (before?.unmet ?? none) : unmetOf(one, own, before?.unmet ?? none, running);
    all.set(one.name, { ...own, path: one.znode, namedIn, unmet });
  }
  const owners = { interfaces: all, running };
  return { ...owners, missed: missedOf(interfaces, owners, earlier?.missed ?? none, now) };
}

/** Returns the interfaces of each application. */
export function interfacesByApplication({ interfaces }: Owners): Map<string, Ownership[]> {
  const pairs = [...interfaces.values()].flatMap((one) =>
    distinct([...one.applications, ...[...one.offers.values()].flat()]).map((name) => ({ name, one })),
  );
  const groups = Map.groupBy(pairs, ({ name }) => name);
  return new Map([...groups].map(([name, own]) => [name, own.map(({ one }) => one)]));
}
