import { fileURLToPath } from 'node:url';
import type { KerberosLogin } from '@/lib/sasl/kerberos/login';
import type { Login } from '@/lib/sasl/digest-md5';
import { JaasSyntaxError, parseJaas, type JaasModule } from '@/lib/sasl/jaas-file';
import { isKerberosModule, JaasValueError, kerberosLoginOf, optionsOf } from '@/lib/sasl/jaas-modules';
import type { LoginConfig } from '@/server/config/ensemble-config';
import { readTextFile } from '@/lib/store/files/text-file';
import { CredentialsError } from './credentials-error';

/**
 * What Apache's DigestLoginModule and Java's Krb5LoginModule take from a JAAS file (`-Djava.security.auth.login.config`).
 * Sections of others may stand beside it and are passed over.
 */

const digestModule = 'org.apache.zookeeper.server.auth.DigestLoginModule';
/** Prefix of the options that name a user; the value is the password. */
const userPrefix = 'user_';

/** Why there is no login with a password. */
export const passwordFault =
  'fips-mode=true rules out DIGEST-MD5: log in by Kerberos, or set fips-mode=false.';

type Options = ReadonlyMap<string, string>;

/** Java also takes a URL, and an equals sign in front where no other file is to count. */
function pathOf(file: string): string {
  const named = file.replace(/^=/, '');
  return /^file:/i.test(named) ? fileURLToPath(named) : named;
}

function readSections(file: string): ReadonlyMap<string, readonly JaasModule[]> {
  const name = `java.security.auth.login.config=${file}`;
  let text: string;
  try {
    text = readTextFile(pathOf(file));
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

/** By its first module; null where there is no such section. */
function findSection(config: LoginConfig, section: string): Section | null {
  const modules = readSections(config.file).get(section);
  if (modules === undefined) return null;
  const name = modules[0]?.name ?? '';
  if (name === digestModule) {
    const digests = modules.filter((one) => one.name === digestModule);
    return { kind: 'digest', modules: digests.map((one) => expanded(one, config)) };
  }
  if (isKerberosModule(name)) {
    const krb5Conf = config.properties.get('java.security.krb5.conf') ?? null;
    const login = kerberosLoginOf(expanded(modules[0]!, config), krb5Conf);
    if ('fault' in login) throw new CredentialsError(`${config.file}: section ${section} ${login.fault}.`);
    return { kind: 'kerberos', login };
  }
  throw new CredentialsError(
    `${config.file}: section ${section} asks for ${name || 'nothing'}, where ${digestModule} and Krb5LoginModule are served.`,
  );
}

/** Who may connect: passwords by user, or whoever has a ticket for this server. */
export type AcceptedLogins = ReadonlyMap<string, string> | KerberosLogin;

/** Null where there is no such section. Throws a CredentialsError. */
export function findAccepted(config: LoginConfig, section: string): AcceptedLogins | null {
  const found = findSection(config, section);
  if (found === null) return null;
  if (found.kind === 'kerberos') return found.login;
  const users = found.modules
    .flatMap((options) => [...options])
    .filter(([name]) => name.startsWith(userPrefix));
  if (users.length === 0)
    throw new CredentialsError(
      `${config.file}: section ${section} names no user, as in user_bob="password".`,
    );
  return new Map(users.map(([name, password]) => [name.slice(userPrefix.length), password]));
}

/** As `findAccepted`, of a section that must be there. */
export function acceptedLogins(config: LoginConfig, section: string): AcceptedLogins {
  const found = findAccepted(config, section);
  if (found === null) throw new CredentialsError(`${config.file} has no section ${section}.`);
  return found;
}

/** As whom to connect. Throws a CredentialsError. */
export function loginOf(config: LoginConfig, section: string): Login | KerberosLogin {
  const found = findSection(config, section);
  if (found === null) throw new CredentialsError(`${config.file} has no section ${section}.`);
  if (found.kind === 'kerberos') return found.login;
  const username = found.modules[0]?.get('username');
  const password = found.modules[0]?.get('password');
  if (username !== undefined && password !== undefined) return { username, password };
  throw new CredentialsError(`${config.file}: section ${section} needs username="…" and password="…".`);
}
