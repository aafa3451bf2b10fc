import { copiedValue } from './copied-line';
import { jdbcConnection } from './jdbc-address';

/**
 * Converts connection strings copied from other programs to ZooKeeper's `host:port,host:port/chroot`:
 *
 *   zk://a:2181,b:2181/mesos                      Mesos; also with `user:password@`
 *   zookeeper://a:2181?backup=b:2181,c:2181       Dubbo
 *   zk:a:2181,b:2181/pulsar                       Pulsar
 *   zk+hierarchical://a:2181;b:2181/ledgers       BookKeeper
 *   a,b,c:2181:/hbase                             HBase; the port applies to all hosts
 *   jdbc:solr://a:2181/solr?collection=books      Solr; also Phoenix, Drill and Hive
 *   zookeeper.connect=a:2181/kafka                a line of a settings file, also with a colon
 *   zkCli.sh -server a:2181                       a command-line option
 *   ["a:2181", "b:2181"]                          a list in JSON, Python or YAML
 */

export interface CopiedConnection {
  /** In ZooKeeper's form, and without a password. */
  readonly text: string;
  /** Why the input cannot be used as it is, for example because of a password. The message has no final period. */
  readonly fault: string | null;
}

/** Full-width punctuation from Chinese keyboards. */
const fullWidth: Readonly<Record<string, string>> = { '：': ':', '，': ',', '、': ',', '；': ';', '。': '.' };
const beforeChroot = /^(?:[^/]*\/\/)?[^/]*/;
/** Must not match `zookeeper:2181`, which is a host and its port. */
const scheme =
  /^(?:metadata-store:)?(?:zk|zookeeper|tcp)(?:\+[a-z]+)?:(?:\/\/|(?=(?:\[[^\]]+\]|[^:,;/\s]+):\d))/i;
const otherScheme = /^(?:jdbc:[\w+]+:(?:\/\/)?|[a-z][\w+.-]*:\/\/)/i;
/** Its hosts are not members, so they are not suggested. */
const databaseScheme = /^jdbc:(?!hive2|solr|drill|phoenix)/i;
/** Members followed by a chroot, which may contain an @. */
const membersAndChroot =
  /^(?:\[[^\]]+\]|[\w.-]+)(?::\d{1,5})?(?:[\s,;]+(?:\[[^\]]+\]|[\w.-]+)(?::\d{1,5})?)*:?\//;
/** Some users repeat the scheme before each member. */
const repeatedScheme = /([,;\s])(?:zk|zookeeper|tcp):\/\//gi;
const clusterKey = /^([^/[]+):(\d{1,5}):(?=\/|$)/;
const passwordSetting = /^(?:user(?:name)?|password)$/i;

/** Returns the `user:password@` prefix, or an empty string. */
function credentialOf(text: string): string {
  const end = text.lastIndexOf('@');
  const before = text.slice(0, Math.max(0, end));
  return end < 0 || membersAndChroot.test(before) ? '' : text.slice(0, end + 1);
}

interface Setting {
  readonly name: string;
  readonly value: string;
}

interface Address {
  readonly text: string;
  readonly settings: readonly Setting[];
}

const settingsIn = (query: string): Setting[] =>
  query.split('&').map((part) => {
    const [name = '', ...value] = part.split('=').map(unescaped);
    return { name, value: value.join('=') };
  });

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Splits off the query, in which Dubbo lists its other members. A chroot may also contain a question mark. */
function addressOf(text: string, hasScheme: boolean): Address {
  const mark = text.search(/\?[\w.-]+=/);
  const slash = text.indexOf('/');
  if (mark < 0 || (!hasScheme && slash >= 0 && slash < mark)) return { text, settings: [] };
  const settings = settingsIn(text.slice(mark + 1));
  const [, members = '', path = ''] = /^([^/]*)(.*)$/s.exec(text.slice(0, mark))!;
  const all = [members, ...settings.flatMap(({ name, value }) => (name === 'backup' ? [value] : []))].join(
    ',',
  );
  // Dubbo's registry service name is not a znode.
  return { text: all + (path.endsWith('.RegistryService') ? '' : path), settings };
}

const withSharedPort = (text: string): string =>
  text.replace(clusterKey, (_, hosts: string, port: string) =>
    hosts
      .split(/[\s,;]+/)
      .map((host) => (host.includes(':') ? host : `${host}:${port}`))
      .join(','),
  );

const secretFault = 'set the user and password as credentials, not here';

export function copiedConnection(given: string, isPasted = false): CopiedConnection {
  if (isPasted && /--(?:bootstrap-server|broker-list)\b/.test(given) && !given.includes('--zookeeper'))
    return { text: '', fault: 'this names Kafka brokers; use zookeeper.connect from their configuration' };
  const { value, isOpenEnded } = copiedValue(given, isPasted);
  const converted = inOwnForm(
    value.replace(beforeChroot, (hosts) => hosts.replace(/[：，、；。]/g, (mark) => fullWidth[mark]!)),
  );
  const beforeWords = isOpenEnded
    ? /^[^/]*\/\S*(?=\s+(?![\w.-]+:\d)\S)/.exec(converted.text)?.[0]
    : undefined;
  if (beforeWords === undefined || converted.fault !== null) return converted;
  return { text: beforeWords, fault: 'a chroot with spaces needs quotes around the address' };
}

function inOwnForm(line: string): CopiedConnection {
  const jdbc = jdbcConnection(line);
  if (jdbc !== null && credentialOf(jdbc) === '')
    return { text: jdbc, fault: /password=/i.test(line) ? secretFault : null };
  const known = scheme.exec(line)?.[0] ?? '';
  const other = known === '' ? (otherScheme.exec(line)?.[0] ?? '') : '';
  const otherFault = `${other} is not a ZooKeeper address`;
  if (databaseScheme.test(other)) return { text: '', fault: otherFault };
  const after = line.slice(known.length + other.length);
  const rest = known === '' ? after : after.replace(repeatedScheme, '$1');
  const credential = credentialOf(rest);
  const { text, settings } = addressOf(rest.slice(credential.length), known !== '');
  const isSecret = credential !== '' || settings.some(({ name }) => passwordSetting.test(name));
  const plain = withSharedPort(text);
  if (isSecret) return { text: plain, fault: secretFault };
  if (other === '') return { text: plain, fault: null };
  // The rest is a database name or a page, not a chroot.
  return { text: plain.replace(/[/?].*$/s, ''), fault: otherFault };
}

/** Returns a text that is safe to show in messages. */
export function withoutPassword(given: string): string {
  const { text, fault } = copiedConnection(given);
  return fault === null ? given : text;
}
