import { fileURLToPath } from 'node:url';
import type { KerberosLogin } from '@/lib/sasl/kerberos/login';
import type { Login } from '@/lib/sasl/digest-md5';
import { JaasSyntaxError, parseJaas, type JaasModule } from '@/lib/sasl/jaas-file';
import { isKerberosModule, JaasValueError, kerberosLoginOf, optionsOf } from '@/lib/sasl/jaas-modules';
import type { LoginConfig } from '@/server/config/ensemble-config';
import { readForeignFile } from '@/lib/store/files/text-file';
import { CredentialsError } from './credentials-error';

/**
 * Reads a section of a JAAS file (`-Djava.security.auth.login.config`). Like Apache's server, it takes users and
 * passwords from the options of any login module, such as Kafka's PlainLoginModule. No module's code runs.
 */

/** The prefix of options that define a user. The value is the password. */
const userPrefix = 'user_';

export const fipsPasswordMessage =
  'fips-mode=true rules out DIGEST-MD5: log in by Kerberos, or set fips-mode=false.';

type Options = ReadonlyMap<string, string>;

/** Java also accepts a URL, and a leading equals sign, which means "use only this file". */
function pathOf(file: string): string {
  const named = file.replace(/^=/, '');
  return /^file:/i.test(named) ? fileURLToPath(named) : named;
}

function readSections(file: string): ReadonlyMap<string, readonly JaasModule[]> {
  const name = `java.security.auth.login.config=${file}`;
  let text: string;
  try {
    text = readForeignFile(pathOf(file));
  } catch (error) {
    throw new CredentialsError(`${name} cannot be read: ${(error as Error).message}.`);
  }
  try {
    return parseJaas(text);
  } catch (error) {
    if (!(error instanceof JaasSyntaxError)) throw error;
    throw new CredentialsError(`${name} cannot be read: ${error.message}.`);
  }
}

function expanded(module: JaasModule, { file, properties }: LoginConfig): Options {
  try {
    return optionsOf(module, properties);
  } catch (error) {
    if (!(error instanceof JaasValueError)) throw error;
    throw new CredentialsError(`${file}: ${error.message}`);
  }
}

type Section =
  | { readonly kind: 'digest'; readonly modules: readonly Options[] }
  | { readonly kind: 'kerberos'; readonly login: KerberosLogin };

/** As in Java, a section uses Kerberos if any of its modules does, and an empty section counts as missing (null). */
function findSection(config: LoginConfig, section: string): Section | null {
  const modules = readSections(config.file).get(section) ?? [];
  if (modules.length === 0) return null;
  const kerberos = modules.find(({ name }) => isKerberosModule(name));
  if (kerberos === undefined) return { kind: 'digest', modules: modules.map((one) => expanded(one, config)) };
  const krb5Conf = config.properties.get('java.security.krb5.conf') ?? null;
  const login = kerberosLoginOf(expanded(kerberos, config), krb5Conf);
  if ('fault' in login) throw new CredentialsError(`${config.file}: section ${section} ${login.fault}.`);
  return { kind: 'kerberos', login };
}

/** The accepted logins: passwords by user, or any Kerberos ticket for this server. */
export type AcceptedLogins = ReadonlyMap<string, string> | KerberosLogin;

/** Returns null if the section does not exist. Throws a CredentialsError. */
export function findAccepted(config: LoginConfig, section: string): AcceptedLogins | null {
  const found = findSection(config, section);
  if (found === null) return null;
  if (found.kind === 'kerberos') return found.login;
  const users = found.modules
    .flatMap((options) => [...options])
    .filter(([name]) => name.startsWith(userPrefix));
  return new Map(users.map(([name, password]) => [name.slice(userPrefix.length), password]));
}

/** Like `findAccepted`, but the section must exist. */
export function acceptedLogins(config: LoginConfig, section: string): AcceptedLogins {
  const found = findAccepted(config, section);
  if (found === null) throw new CredentialsError(`${config.file} has no section ${section}.`);
  return found;
}

/** Returns the login for outgoing connections. Throws a CredentialsError. */
export function loginOf(config: LoginConfig, section: string): Login | KerberosLogin {
  const found = findSection(config, section);
  if (found === null) throw new CredentialsError(`${config.file} has no section ${section}.`);
  if (found.kind === 'kerberos') return found.login;
  const options = found.modules.find((one) => one.has('username'));
  const username = options?.get('username');
  const password = options?.get('password');
  if (username !== undefined && password !== undefined) return { username, password };
  throw new CredentialsError(`${config.file}: section ${section} needs username="…" and password="…".`);
}
