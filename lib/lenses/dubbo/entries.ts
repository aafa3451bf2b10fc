import { joinPath } from '@/lib/protocol/path';

/** Providers, consumers and rules are encoded URLs in the names of znodes. */

export interface Entry {
  readonly path: string;
  readonly protocol: string;
  readonly address: string;
  readonly parameters: Pick<URLSearchParams, 'get' | 'has'>;
}

export function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Parses a name such as `dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.shop.Stock%3Fversion%3D1`. */
export function entryOf(parent: string, name: string): Entry | null {
  const match = /^([\w+.-]+):\/\/([^/?]*)[^?]*(?:\?(.*))?$/s.exec(decoded(name));
  if (match === null) return null;
  return {
    path: joinPath(parent, name),
    protocol: match[1]!,
    address: match[2]!,
    parameters: new URLSearchParams(match[3] ?? ''),
  };
}

/** The parameters that the lens uses. */
const keptNames = [
  'application',
  'version',
  'group',
  'weight',
  'protocol',
  'ext.protocol',
  'enabled',
  'disabled',
  'timestamp',
  'rule',
  'force',
].flatMap((name) => [name, `default.${name}`]);

/** A part of a string keeps the whole one in memory. */
const copyOf = (text: string): string => JSON.parse(JSON.stringify(text)) as string;

class KeptParameters {
  /** Names and values in turn. */
  private readonly pairs: readonly string[];

  constructor(all: Entry['parameters']) {
    this.pairs = keptNames.filter((name) => all.has(name)).flatMap((name) => [name, copyOf(all.get(name)!)]);
  }

  get(name: string): string | null {
    for (let at = 0; at < this.pairs.length; at += 2) if (this.pairs[at] === name) return this.pairs[at + 1]!;
    return null;
  }

  has(name: string): boolean {
    return this.get(name) !== null;
  }
}

/** Drops the parameters that the lens does not use. They would take most of a large registry's memory. */
export const compact = ({ path, protocol, address, parameters }: Entry): Entry => ({
  path,
  protocol,
  address: copyOf(address),
  parameters: new KeptParameters(parameters),
});

/** Before 2.7, the defaults of an application have the prefix `default.`. */
export const parameterOf = ({ parameters }: Entry, name: string): string =>
  parameters.get(name) || parameters.get(`default.${name}`) || '';

export const isEnabled = (entry: Entry): boolean =>
  parameterOf(entry, 'enabled') !== 'false' && parameterOf(entry, 'disabled') !== 'true';

/** One port can serve further protocols. */
const protocolsOf = (provider: Entry): string[] =>
  [provider.protocol, ...parameterOf(provider, 'ext.protocol').split(',')].filter((name) => name !== '');

/** As in UrlUtils.isMatch and RegistryDirectory.toInvokers. A consumer can list several groups and protocols. */
export function serves(provider: Entry, consumer: Entry): boolean {
  const accepts = (name: string, value: string): boolean => {
    const wanted = parameterOf(consumer, name);
    return wanted === '*' || wanted.split(',').some((one) => one.trim() === value);
  };
  return (
    isEnabled(provider) &&
    accepts('version', parameterOf(provider, 'version')) &&
    accepts('group', parameterOf(provider, 'group')) &&
    (parameterOf(consumer, 'protocol') === '' ||
      protocolsOf(provider).some((one) => accepts('protocol', one)))
  );
}

/** In the form of the URL, which needs no translation: `version=1.0 group=eu`. */
export function variantOf(entry: Entry, withProtocol: boolean): string {
  const protocol = entry.protocol === 'consumer' ? parameterOf(entry, 'protocol') : protocolsOf(entry).join();
  return [
    `version=${parameterOf(entry, 'version') || '""'}`,
    `group=${parameterOf(entry, 'group') || '""'}`,
    ...(withProtocol ? [`protocol=${protocol}`] : []),
    ...(isEnabled(entry) ? [] : ['enabled=false']),
  ].join(' ');
}
