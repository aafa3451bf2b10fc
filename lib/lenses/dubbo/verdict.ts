import { matchedFields, type MatchedField, type VerdictReason } from '@/lib/api/applications/dubbo-verdicts';
import { nodeName } from '@/lib/protocol/path';
import type { Entry } from './entries';
import { hostAndPortOf } from './instance';
import {
  differingFields,
  emptyWildcards,
  instanceOfferOf,
  isDubbo2,
  listIn,
  offeredIn,
  offerOf,
  readsDefaults,
  type Offer,
  type Reference,
} from './matching';
import { blockingRoute } from './routes';
import type { Candidate } from './supply';

/**
 * Decides whether a reference has a provider. It says that there is none only if all that Dubbo would read was read, and
 * if nothing that ZooKeeper lacks could change that.
 */

export interface ServiceProviders {
  readonly name: string;
  readonly providers: readonly Entry[];
  readonly candidates: readonly Candidate[];
  readonly routers: readonly Entry[];
  readonly overrides: readonly Entry[];
  /** Its providers of both kinds were read. */
  readonly isRead: boolean;
}

export interface FieldMismatch {
  readonly field: MatchedField;
  readonly asked: string;
  /** The values of the providers that come closest. */
  readonly offered: readonly string[];
  /** Providers that differ in another field have further values. */
  readonly hasOthers: boolean;
}

export interface ReferenceVerdict {
  readonly reason: VerdictReason;
  /** The addresses that the reason is about: those that match, may match, or are in the way. */
  readonly addresses: readonly string[];
  /** The applications of those that register by application. */
  readonly applications: readonly string[];
  readonly differences: readonly FieldMismatch[];
  /** The consumer's release ignores the `default.version` or `default.group` of a provider. */
  readonly ignoresDefaults: boolean;
  readonly route: Entry | null;
}

interface Option {
  readonly address: string;
  /** As the consumer reads it, and as the provider means it. */
  readonly offer: Offer;
  readonly actual: Offer;
  readonly candidate: Candidate | null;
  readonly differing: readonly MatchedField[];
}

/** Without stored metadata, the providers of the same process show what an instance offers. */
export function offersOf({ instance, twins }: Candidate, name: string): readonly Offer[] {
  if (instance.services !== null) return instance.services.get(name) ?? [];
  if (twins.length > 0) return twins.map(instanceOfferOf);
  const { protocols } = instance;
  return [{ level: 'application', version: null, group: null, classifier: '', protocols, isEnabled: true }];
}

export const hasRevision = ({ instance }: Candidate): boolean => instance.revision !== '';

/** Releases before 3.2 may ignore a registry's group when they look for instances. */
const ignoresGroup = ({ release }: Reference): boolean => /^3\.[01]\./.test(release);

const isInReach = (reference: Reference, { instance }: Candidate): boolean =>
  ignoresGroup(reference) ? nodeName(instance.folder) === 'services' : !instance.isElsewhere;

function optionsOf(
  reference: Reference,
  { name, providers }: ServiceProviders,
  candidates: readonly Candidate[],
): Option[] {
  const option = (address: string, offer: Offer, candidate: Candidate | null, actual = offer): Option => ({
    address,
    offer,
    actual,
    candidate,
    differing: differingFields(reference, offer),
  });
  return [
    ...providers.map((one) =>
      option(
        hostAndPortOf(one),
        offerOf(one, readsDefaults(reference)),
        null,
        readsDefaults(reference) ? undefined : offerOf(one),
      ),
    ),
    ...candidates.flatMap((one) =>
      offersOf(one, name).map((offer) => option(one.twins[0]?.address ?? one.instance.address, offer, one)),
    ),
  ];
}

function differencesOf(reference: Reference, options: readonly Option[]): FieldMismatch[] {
  const least = options.reduce((fewest, { differing }) => Math.min(fewest, differing.length), Infinity);
  const closest = options.filter(({ differing }) => differing.length === least);
  return matchedFields.flatMap((field) => {
    const own = closest.filter(({ differing }) => differing.includes(field));
    const offered = [...new Set(own.flatMap(({ offer }) => offeredIn(offer, field) ?? []))].sort();
    const hasOthers = options.some(({ offer }) =>
      offeredIn(offer, field)?.some((one) => !offered.includes(one)),
    );
    return own.length === 0 ? [] : [{ field, asked: reference[field], offered, hasOthers }];
  });
}

function verdict(
  reason: VerdictReason,
  about: readonly Pick<Option, 'address' | 'candidate'>[],
): ReferenceVerdict {
  return {
    reason,
    addresses: [...new Set(about.map(({ address }) => address))],
    applications: [...new Set(about.flatMap(({ candidate }) => candidate?.instance.application ?? []))],
    differences: [],
    ignoresDefaults: false,
    route: null,
  };
}

function compared(
  reason: VerdictReason,
  reference: Reference,
  options: readonly Option[],
  shown = options,
): ReferenceVerdict {
  const ignoresDefaults = options.some(
    ({ offer, actual }) => offer.version !== actual.version || offer.group !== actual.group,
  );
  return { ...verdict(reason, options), differences: differencesOf(reference, shown), ignoresDefaults };
}

const verdictOn = (reason: VerdictReason, candidates: readonly Candidate[]): ReferenceVerdict =>
  verdict(
    reason,
    candidates.map((candidate) => ({ address: candidate.instance.address, candidate })),
  );

/** For a reference with at least one provider that matches, or may match. */
function served(
  reference: Reference,
  available: ServiceProviders,
  matches: readonly Option[],
): ReferenceVerdict {
  const all = verdict('route', matches);
  const route = available.isRead ? blockingRoute(reference, available.routers, all.addresses) : null;
  if (route !== null) return { ...all, route };
  const loose = matches.map((one) => ({
    ...one,
    offer: one.actual,
    differing: [...emptyWildcards(reference, one.actual), ...differingFields(reference, one.actual)],
  }));
  if (loose.every(({ differing }) => differing.length > 0))
    return compared('mayReject', reference, matches, loose);
  const direct = matches.filter(({ candidate }) => candidate === null);
  if (direct.length > 0) return verdict('byInterface', direct);
  const near = matches.filter(({ candidate }) => isInReach(reference, candidate!));
  if (near.length === 0) return verdict('otherFolder', matches);
  const known = near.filter(({ offer }) => offer.version !== null);
  return known.length > 0 ? verdict('byApplication', known) : verdict('notStored', near);
}

export function judge(reference: Reference, available: ServiceProviders): ReferenceVerdict {
  const named = listIn(reference.providedBy);
  const own = available.candidates.filter(({ isForeign }) => !isForeign || ignoresGroup(reference));
  const reached = own.filter(({ instance, isMapped }) =>
    named.length > 0 ? named.includes(instance.application) : isMapped,
  );
  const usable = reached.filter(hasRevision);
  const all = optionsOf(reference, available, usable);
  const visible = all.filter(({ candidate }) => candidate === null || !isDubbo2(reference));
  const fits = ({ differing, offer }: Option): boolean => differing.length === 0 && offer.isEnabled;
  const matches = visible.filter(fits);
  if (matches.length > 0) return served(reference, available, matches);
  if (!available.isRead) return verdict('unread', []);
  const disabled = visible.filter(({ differing }) => differing.length === 0);
  const mayBeEnabled = available.overrides.some(({ parameters }) => parameters.get('disabled') === 'false');
  if (disabled.length > 0) return verdict(mayBeEnabled ? 'overridden' : 'disabled', disabled);
  const hidden = all.filter((one) => fits(one) && one.candidate!.twins.length === 0);
  if (hidden.length > 0) return verdict('level', hidden);
  if (all.length > 0) return compared('mismatch', reference, visible.length > 0 ? visible : all);
  if (usable.length > 0) return verdictOn('notExported', usable);
  if (reached.length > 0) return verdictOn('revision', reached);
  const unreached = own.filter(hasRevision);
  return unreached.length === 0
    ? verdict('none', [])
    : verdictOn(isDubbo2(reference) ? 'level' : named.length > 0 ? 'providedBy' : 'mapping', unreached);
}
