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
  const isOne = /:[1-9]\d*$/.test(address) && !address.startsWith('0.0.0.0:');
  return { path, address: isOne ? address : null, settings: settings.join(' ') };
}

/** The configuration centre names a rule `[group*]interface[:version[:group]].configurators`, or after an application. */
export function isRuleFor(name: string, service: string, applications: ReadonlySet<string>): boolean {
  const key = /^(.+)\.configurators$/.exec(name)?.[1];
  return key !== undefined && (applications.has(key) || key.split(/[*:]/).includes(service));
}

/** A rule of the configuration centre. `text` is null if it cannot be read. */
export function overrideOfValue(path: string, text: string | null): Override | null {
  if (text === null) return { path, address: null, settings: '' };
  const lines = text.replace(/(^|\s)#.*/g, '');
  const settings = new Set([...lines.matchAll(settingLine)].map(([, name, value]) => `${name}=${value}`));
  if (settings.size === 0 || !isInForce(text)) return null;
  const shown = [...settings].slice(0, settingsMax).join(' ');
  return { path, address: null, settings: settings.size > settingsMax ? `${shown} …` : shown };
}
