import { matchedFields, type MatchedField } from '@/lib/api/applications/dubbo-verdicts';
import { entryOf, isEnabled, parameterOf, type Entry } from './entries';

/** Compares what a consumer asks for with what a provider offers, as Dubbo does. tests/lenses/long/dubbo-calls checks it. */

/** Empty fields are unset. */
export interface Reference extends Readonly<Record<MatchedField, string>> {
  /** The consumer's version of Dubbo. Empty if it is unknown. */
  readonly release: string;
  /** The applications that the consumer names instead of using the mapping, separated by commas. */
  readonly providedBy: string;
}

export interface Offer {
  readonly level: 'interface' | 'application';
  /** Null if ZooKeeper does not store it. */
  readonly version: string | null;
  readonly group: string | null;
  readonly classifier: string;
  readonly protocols: readonly string[] | null;
  readonly isEnabled: boolean;
}

/** Stands for no consumer, and accepts every provider. */
export const anyone: Reference = {
  version: '*',
  group: '*',
  classifier: '',
  protocol: '',
  release: '',
  providedBy: '',
};

/** Releases before 2.7 have no `release`. */
const releaseOf = ({ parameters }: Entry): string =>
  parameters.get('release') ?? (parameters.get('dubbo')?.startsWith('2.') === true ? '2.6' : '');

export const referenceOf = (consumer: Entry): Reference => ({
  version: parameterOf(consumer, 'version'),
  group: parameterOf(consumer, 'group'),
  classifier: parameterOf(consumer, 'classifier'),
  protocol: parameterOf(consumer, 'protocol'),
  release: releaseOf(consumer),
  providedBy: parameterOf(consumer, 'provided-by'),
});

/** A shaded jar reports its application's version as the release, so not every `2.` counts. */
export const isDubbo2 = ({ release }: Reference): boolean => /^2\.[4-7](?:\.|$)/.test(release);
export const readsDefaults = ({ release }: Reference): boolean => !/^2\.7\.[678](?!\d)/.test(release);

export const listIn = (text: string): string[] =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter((one) => one !== '');

export function offerOf(provider: Entry, withDefaults = true): Offer {
  const own = (name: string): string =>
    withDefaults ? parameterOf(provider, name) : (provider.parameters.get(name) ?? '');
  return {
    level: 'interface',
    version: own('version'),
    group: own('group'),
    classifier: own('classifier'),
    protocols: [provider.protocol],
    isEnabled: isEnabled(provider),
  };
}

/** One port can serve further protocols, but only consumers that discover by application use them. */
export const instanceOfferOf = (provider: Entry): Offer => ({
  ...offerOf(provider),
  level: 'application',
  protocols: [provider.protocol, ...listIn(parameterOf(provider, 'ext.protocol'))],
});

export const offeredIn = (offer: Offer, field: MatchedField): readonly string[] | null =>
  field === 'protocol' ? offer.protocols : offer[field] === null ? null : [offer[field]];

function accepts(reference: Reference, field: MatchedField, offered: string, level: Offer['level']): boolean {
  const asked = reference[field];
  if (asked === offered) return true;
  const isListed = asked.split(',').some((one) => one.trim() === offered);
  switch (field) {
    case 'version':
      return asked === '*' || (isListed && level === 'application');
    case 'group':
      return asked === '*' || isListed;
    case 'classifier':
      return asked === '' || asked === '*' || !isDubbo2(reference);
    case 'protocol':
      return asked === '' || isListed;
  }
}

/** Returns the fields that are known to differ. */
export const differingFields = (reference: Reference, offer: Offer): MatchedField[] =>
  matchedFields.filter(
    (field) => offeredIn(offer, field)?.some((one) => accepts(reference, field, one, offer.level)) === false,
  );

/** Returns the fields in which a match rests on `*` for an unset value. The call then carries the `*` to the provider. */
export const emptyWildcards = (reference: Reference, offer: Offer): MatchedField[] =>
  (isDubbo2(reference) ? (['version', 'group'] as const) : (['version'] as const)).filter(
    (field) => reference !== anyone && reference[field] === '*' && offer[field] === '',
  );

/** `name` is that of a provider's znode. */
export function wouldMatch(reference: Reference, name: string): boolean {
  const provider = entryOf('/', name);
  return provider !== null && differingFields(reference, offerOf(provider)).length === 0;
}
