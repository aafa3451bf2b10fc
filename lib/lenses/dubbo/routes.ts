import { decoded, isEnabled, parameterOf, type Entry } from './entries';
import { differingFields, offerOf, type Reference } from './matching';

/** The conditions in an interface's `routers` that leave a consumer without a provider. No other rule is evaluated. */

export const conditionOf = (rule: Entry): string => decoded(parameterOf(rule, 'rule'));

/** As ConditionRouter.java: a condition that allows no provider, or a forced one whose hosts have none. */
function blocksAll(rule: Entry, addresses: readonly string[]): boolean {
  const text = conditionOf(rule).replace(/(?:consumer|provider)\./g, '');
  const [when = '', then] = text.split('=>').map((part) => part.trim());
  const isForAll = ['', 'true'].includes(when) && ['', '0.0.0.0'].includes(rule.address);
  if (!isEnabled(rule) || then === undefined || !isForAll) return false;
  if (then === '' || then === 'false') return true;
  const hosts = /^host\s*=\s*([\w.,\s-]+)$/.exec(then)?.[1]?.split(',');
  return (
    parameterOf(rule, 'force') === 'true' &&
    hosts?.some((host) => addresses.some((address) => address.startsWith(`${host.trim()}:`))) === false
  );
}

/** A consumer receives a rule only if its version and group match, as for a provider. Dubbo 3 ignores `routers`. */
const appliesTo = (reference: Reference, rule: Entry): boolean =>
  !reference.release.startsWith('3.') &&
  differingFields(reference, { ...offerOf(rule), protocols: null }).length === 0;

export const blockingRoute = (
  reference: Reference,
  routers: readonly Entry[],
  addresses: readonly string[],
): Entry | null => routers.find((rule) => appliesTo(reference, rule) && blocksAll(rule, addresses)) ?? null;
