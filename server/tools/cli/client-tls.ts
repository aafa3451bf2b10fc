import type { ConnectionTls } from '@/lib/client/tls';
import type { ServiceNaming } from '@/lib/sasl/kerberos/service-names';
import type { Login } from '@/lib/sasl/digest-md5';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { PropertiesError, propertyPairs } from '@/lib/base/properties';
import type { StoreConfig } from '@/server/config/ensemble-config';
import { flagsIn, propertiesOf } from '@/server/config/jvm-flags';
import { readPassword } from '@/server/config/password-file';
import { FileError } from '@/lib/command/file-names';
import { readInputText } from '@/lib/command/input-file';
import { zooCfgText } from '@/lib/store/files/text-file';
import { systemReason } from '@/lib/command/sentence';
import { CredentialsError } from '@/server/transport/credentials-error';
import { fipsPasswordMessage, loginOf } from '@/server/transport/jaas';
import { keyOptions, trusted } from '@/server/transport/tls-stores';
import { CommandError } from '@/lib/shell/words';

/**
 * The shell's TLS and SASL settings, in the properties of Apache's client, such as `zookeeper.client.secure=true`. As
 * with zkCli.sh, they come from a file (`-client-configuration`) or from -D flags in CLIENT_JVMFLAGS or JVMFLAGS.
 */

type Environment = Readonly<Record<string, string | undefined>>;

const prefix = 'zookeeper.';

function clientProperties(file: string | null, environment: Environment): Map<string, string> {
  const properties = propertiesOf(flagsIn(environment, 'CLIENT_JVMFLAGS', 'JVMFLAGS'));
  if (file === null) return properties;
  try {
    for (const [key, value] of propertyPairs(readInputText(file, zooCfgText)))
      properties.set(key, value.trim());
  } catch (error) {
    const line = error instanceof PropertiesError ? `line ${error.line ?? ''}: ` : '';
    throw new CommandError(`-client-configuration ${file} cannot be read: ${line}${systemReason(error)}`);
  }
  return properties;
}

/** Returns null if the store is not configured. Its real type is detected from its content. */
function storeOf(properties: ReadonlyMap<string, string>, name: string): StoreConfig | null {
  const of = (field: string): string => properties.get(`${prefix}ssl.${name}.${field}`) ?? '';
  const location = of('location');
  if (location === '') return null;
  const file = of('passwordPath');
  try {
    return { location, password: file === '' ? of('password') : readPassword(file), type: 'PEM' };
  } catch (error) {
    throw new FileError(file, 'read', error);
  }
}

/**
 * Returns the SASL login from the JAAS file's Client section, or the one that zookeeper.sasl.clientconfig names.
 * Returns null without a JAAS file, or with zookeeper.sasl.client=false. Throws a CredentialsError.
 */
export function clientSasl(file: string | null, environment: Environment): Login | KerberosClient | null {
  const properties = clientProperties(file, environment);
  const jaas = properties.get('java.security.auth.login.config');
  if (jaas === undefined || properties.get(`${prefix}sasl.client`)?.toLowerCase() === 'false') return null;
  const login = loginOf({ file: jaas, properties }, properties.get(`${prefix}sasl.clientconfig`) ?? 'Client');
  if ('secret' in login) return new KerberosClient(login, namingOf(properties));
  if (properties.get(`${prefix}fips-mode`)?.trim().toLowerCase() === 'true')
    throw new CredentialsError(`${prefix}${fipsPasswordMessage}`);
  return login;
}

/** Returns how the members' Kerberos principals are named. */
function namingOf(properties: ReadonlyMap<string, string>): ServiceNaming {
  const of = (name: string): string | null => properties.get(`${prefix}${name}`) ?? null;
  const canonicalize = of('sasl.client.canonicalize.hostname') ?? of('sasl.client.allowReverseDnsLookup');
  return {
    service: of('sasl.client.username') ?? 'zookeeper',
    principal: of('server.principal'),
    realm: of('server.realm'),
    canonicalize: canonicalize === null ? null : canonicalize.toLowerCase() === 'true',
  };
}

/** Null for a plain connection. Throws a CredentialsError. */
export function clientTls(file: string | null, environment: Environment): ConnectionTls | null {
  const properties = clientProperties(file, environment);
  if (properties.get(`${prefix}client.secure`)?.toLowerCase() !== 'true') return null;
  const own = storeOf(properties, 'client.keyStore');
  const common = storeOf(properties, 'keyStore');
  const authorities = storeOf(properties, 'trustStore');
  const options =
    own !== null ? keyOptions('ssl.', own, 'client.keyStore') : common && keyOptions('ssl.', common);
  return {
    ca: authorities === null ? null : trusted('ssl.', authorities).join('\n'),
    cert: options?.cert[0] ?? null,
    key: options?.key[0] ?? null,
    servername: null,
  };
}
