import { entryOf } from './entries';
import { hostAndPortOf } from './instance';
import { isInForce } from './rules';

/** Finds the rules that may replace a provider's registered weight, or disable it. It does not evaluate them. */

export interface Override {
  readonly path: string;
  /** The provider that the rule names, or null if it may apply to any. */
  readonly address: string | null;
  /** Such as `weight=5`. Empty if the rule cannot be read. */
  readonly settings: string;
}

const settingNames = ['weight', 'disabled'];
const settingLine = /(?:^|[\s{,])['"]?(weight|disabled)['"]?:[ \t]*['"]?(\w{1,20})/g;
const settingsMax = 4;

const isOneProvider = (address: string): boolean =>
  /^[^*]+:[1-9]\d*$/.test(address) && !address.startsWith('0.0.0.0:');

/** A child of `configurators`. Without a port, its host is that of a consumer (AbstractConfigurator.java). */
export function overrideOfName(parent: string, name: string): Override | null {
  const rule = entryOf(parent, name);
  if (rule === null || !['override', 'absent'].includes(rule.protocol)) return null;
  const { parameters, path } = rule;
  const settings = settingNames.flatMap((one) =>
    parameters.has(one) ? [`${one}=${parameters.get(one)!.slice(0, 20)}`] : [],
  );
  if (settings.length === 0 || parameters.get('enabled') === 'false') return null;
  const address = hostAndPortOf(rule);
  return { path, address: isOneProvider(address) ? address : null, settings: settings.join(' ') };
}

/** The configuration centre names a rule `[group*]interface[:version[:group]].configurators`, or after an application. */
export function isRuleFor(name: string, service: string, applications: ReadonlySet<string>): boolean {
  const key = /^(.+)\.configurators$/.exec(name)?.[1];
  return key !== undefined && (applications.has(key) || key.split(/[*:]/).includes(service));
}

/** Splits a rule at the entries of its outermost list, which is `configs`. */
function configsOf(text: string): string[] {
  const indent = /^configs:[ \t]*\r?\n\s*?^( *)- /m.exec(text)?.[1];
  return indent === undefined ? [text] : text.split(`\n${indent}- `);
}

const addressList = /(?:^|[\s{,])addresses:(?: *\[([^\]]*)\]|((?: *\r?\n *- +\S+)+))/;

/** Returns the providers that one entry names, or null for any. On the consumer's side, its addresses are consumers. */
function addressesOf(config: string): (string | null)[] {
  const [, inLine, below] = addressList.exec(config) ?? [];
  const addresses = (inLine ?? below ?? '').split(/[\s,'"]+/).filter((one) => one !== '' && one !== '-');
  const isNamed = addresses.length > 0 && addresses.every(isOneProvider);
  return isNamed && /\bside: *['"]?provider/.test(config) ? addresses : [null];
}

/** A rule of the configuration centre, once for each provider that it names. `text` is null if it cannot be read. */
export function overridesOfValue(path: string, text: string | null): Override[] {
  if (text === null) return [{ path, address: null, settings: '' }];
  if (!isInForce(text)) return [];
  return configsOf(text.replace(/(^|\s)#.*/g, '')).flatMap((config) => {
    const found = new Set(config.matchAll(settingLine).map(([, name, value]) => `${name}=${value}`));
    const settings = [...found].slice(0, settingsMax).join(' ') + (found.size > settingsMax ? ' …' : '');
    return found.size === 0 ? [] : addressesOf(config).map((address) => ({ path, address, settings }));
  });
}
