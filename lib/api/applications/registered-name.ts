import { percentDecoded, urlOfName, urlSummary } from '@/lib/base/url-names';

/** Recognizes the znodes with which an instance of a service announces itself. Only the path is used: values may be masked. */

export interface RegisteredName {
  /** The address of the instance, or else its id. */
  readonly name: string;
  /** What distinguishes several registrations of one address, such as a version. */
  readonly variant: string;
}

/** Each pattern matches `parent/name`. */
const ephemeralRules: readonly (readonly [RegExp, string])[] = [
  // Solr, Pulsar, BookKeeper, Druid and Dubbo's instances.
  [/^[^/]*\/((?:[\w.-]+|\[[\da-f:]+\]):\d{2,5})(?:_solr)?$/i, '$1'],
  // HBase's servers.
  [/^[^/]*\/([\w.-]+),(\d{1,5}),\d{13}$/, '$1:$2'],
  // Spring Cloud's and Curator's instances.
  [/^[^/]*\/([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/i, '$1'],
  // Patroni's members. A sequence number would be a contender of an election.
  [/^members\/(?!.*\d{10}$)(.+)$/, '$1'],
];
const nameLengthMax = 300;

/** Returns null if the znode is not a registration. Dubbo's can also be persistent. */
export function registeredName(path: string, isEphemeral: boolean): RegisteredName | null {
  const [name = '', parent = '', above = ''] = path.split('/').slice(-3).reverse();
  const url = parent === 'providers' || parent === 'consumers' ? urlOfName(name) : null;
  if (url !== null) {
    const variant = urlSummary({ ...url, resource: '' }).slice(url.address.length + 1);
    return { name: url.address.replace(/^.*?:\/\//, ''), variant };
  }
  if (!isEphemeral || name.length > nameLengthMax) return null;
  if (above === 'brokers' && parent === 'ids' && /^\d+$/.test(name))
    return { name: `broker ${name}`, variant: '' };
  const end = `${parent}/${percentDecoded(name) ?? name}`;
  const rule = ephemeralRules.find(([pattern]) => pattern.test(end));
  return rule === undefined ? null : { name: end.replace(...rule), variant: '' };
}
