/** Reads znode names that are percent-encoded URLs, as Dubbo's providers, consumers, routers and configurators are. */

export interface UrlName {
  /** The protocol, the host and the port. */
  readonly address: string;
  /** The text before `@`, or an empty string. */
  readonly user: string;
  /** The path without its leading slash. In Dubbo, it names the service. */
  readonly resource: string;
  /** In the stored order. A key can occur more than once. */
  readonly parameters: readonly (readonly [key: string, value: string])[];
}

const encodedUrl = /^[a-z][a-z\d+.-]*%3A%2F%2F/i;
const urlParts = /^([^:]+:\/\/)(?:([^/?]*)@)?([^/?]*)\/?([^?]*)\?(.+)$/s;

/** Returns null unless the name is a URL with parameters. */
export function urlOfName(name: string): UrlName | null {
  if (!encodedUrl.test(name)) return null;
  // Java's URLEncoder writes a space as a plus sign.
  const parts = urlParts.exec(percentDecoded(name.replaceAll('+', ' ')) ?? '');
  if (parts === null) return null;
  const [, protocol = '', user = '', host = '', resource = '', query = ''] = parts;
  const parameters = query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [key = '', ...value] = pair.split('=');
      return [key, value.join('=')] as const;
    });
  return { address: protocol + host, user, resource, parameters };
}

/** Returns null if the text is not valid percent-encoded UTF-8. */
export function percentDecoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

const javaClass = /^(\w+\.)+[A-Z][\w$]*$/;

/** Returns the address, followed by the parameters that usually differ between the URLs of one address. */
export function urlSummary({ address, resource, parameters }: UrlName): string {
  const valueOf = (wanted: string) => parameters.find(([key]) => key === wanted)?.[1] ?? '';
  // Dubbo's parent znodes already name the service.
  const isService = resource === '' || resource === valueOf('interface') || javaClass.test(resource);
  // Consumers and rules have no port.
  const owner = /:\d+$/.test(address) ? [] : [valueOf('name') || valueOf('application')];
  return [isService ? address : `${address}/${resource}`, ...owner, valueOf('group'), valueOf('version')]
    .filter((part) => part !== '')
    .join(' ');
}

/** The parameters that decide who gets a call come first, then those that people look for when a call fails. */
const leadingKeys = [
  'version',
  'group',
  'weight',
  'dubbo.tag',
  'application',
  'enabled',
  'disabled',
  'rule',
  'force',
  'priority',
  'timeout',
  'retries',
  'loadbalance',
  'cluster',
  'serialization',
  'prefer.serialization',
  'interface',
  'methods',
  'release',
  'revision',
  'timestamp',
];

/** Dubbo 2.6 prefixes a provider's defaults with `default.`. The other parameters keep their stored order. */
export function byImportance(parameters: UrlName['parameters']): UrlName['parameters'] {
  const placeOf = (key: string): number => {
    const at = leadingKeys.indexOf(key.replace(/^default\./, ''));
    return at < 0 ? leadingKeys.length : at;
  };
  return [...parameters].sort(([one], [other]) => placeOf(one) - placeOf(other));
}
