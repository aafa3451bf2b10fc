import { homedir } from 'node:os';
import { z } from 'zod';
import { foreignText, type FileDecoder } from '@/lib/base/file-text';
import { cacheFileOf, splitCacheName } from '@/lib/sasl/kerberos/cache-names';
import { KerberosError } from '@/lib/sasl/kerberos/error';
import { keytabSecret, type KerberosLogin } from '@/lib/sasl/kerberos/login';
import { formatPrincipal } from '@/lib/sasl/kerberos/principal';
import type { ServiceNaming } from '@/lib/sasl/kerberos/service-names';
import { loadKrb5Conf, loadTicketCache } from '@/lib/sasl/kerberos/sources';
import { JaasSyntaxError, parseJaas } from '@/lib/sasl/jaas-file';
import { isKerberosModule, JaasValueError, kerberosLoginOf, optionsOf } from '@/lib/sasl/jaas-modules';
import { filePath } from './fields';
import { isSameSetting } from './same-setting';

/** `kerberos:` of a cluster in the configuration file: the console's credentials and the members' service names. */

const principal = z.string().min(1).max(1000);

export const kerberosEntry = z
  .strictObject({
    principal: principal.optional(),
    keytab: filePath.optional(),
    /** True selects the default cache of the user who runs the console. */
    ticketCache: z.union([z.literal(true), filePath]).optional(),
    jaas: filePath.optional(),
    section: z.string().min(1).max(255).default('Client'),
    krb5Conf: filePath.optional(),
    service: z
      .string()
      .regex(/^[^/@\s]+$/, { error: 'must be the first part of a principal, such as zookeeper' })
      .max(255)
      .default('zookeeper'),
    serverPrincipal: principal.optional(),
    realm: z.string().min(1).max(255).optional(),
    canonicalize: z.boolean().optional(),
  })
  .refine(
    (entry) => [entry.keytab, entry.ticketCache, entry.jaas].filter((one) => one !== undefined).length === 1,
    {
      error: 'must have one of keytab, ticketCache and jaas',
    },
  );
export type KerberosEntry = z.output<typeof kerberosEntry>;

export interface KerberosSettings {
  /** The full principal. Members may map it to a shorter name. */
  readonly principal: string;
  readonly login: KerberosLogin;
  readonly naming: ServiceNaming;
}

interface Paths {
  readonly absolutePath: (path: string) => string;
  readonly readText: (path: string, decode?: FileDecoder) => string;
  /** Called for each file that the login needs, before it is read. */
  readonly onFile?: (path: string) => void;
}

function loginOf(entry: KerberosEntry, { absolutePath, readText }: Paths): KerberosLogin | string {
  const krb5Conf = entry.krb5Conf === undefined ? null : absolutePath(entry.krb5Conf);
  const named = entry.principal ?? null;
  if (entry.keytab !== undefined)
    return { principal: named, secret: { kind: 'keytab', path: absolutePath(entry.keytab) }, krb5Conf };
  if (entry.jaas === undefined) {
    const name = entry.ticketCache === true ? null : entry.ticketCache!;
    const path = name === null || splitCacheName(name)[0] !== null ? name : absolutePath(name);
    return { principal: named, secret: { kind: 'cache', path }, krb5Conf };
  }
  const { jaas, section } = entry;
  const module = parseJaas(readText(jaas, foreignText)).get(section)?.[0];
  if (module === undefined) return `${jaas} has no section ${section}`;
  if (!isKerberosModule(module.name))
    return `section ${section} of ${jaas} logs in by ${module.name}; for a password, set sasl instead`;
  const login = kerberosLoginOf(optionsOf(module, new Map([['user.home', homedir()]])), krb5Conf);
  if ('fault' in login) return `section ${section} of ${jaas} ${login.fault}`;
  return named === null ? login : { ...login, principal: named };
}

/** A ticket cache may be missing for now, but a missing keytab is an error: the console could never log in. */
function principalOf(
  { principal: named, secret, krb5Conf }: KerberosLogin,
  lastKnown: string | null,
): string {
  if (secret.kind === 'keytab') {
    const { defaultRealm } = loadKrb5Conf(krb5Conf);
    return formatPrincipal(keytabSecret(secret.path, named, defaultRealm).principal);
  }
  try {
    return formatPrincipal(
      loadTicketCache(cacheFileOf({ name: secret.path, principal: named, krb5Conf })).principal,
    );
  } catch (error) {
    if (error instanceof KerberosError) return lastKnown ?? named ?? 'the ticket cache';
    throw error;
  }
}

/** Returns the settings, or an error message. `last` keeps them the same while a ticket cache is being replaced. */
export function kerberosSettingsOf(
  entry: KerberosEntry,
  paths: Paths,
  last: KerberosSettings | null = null,
): KerberosSettings | string {
  const { service, serverPrincipal = null, realm = null, canonicalize = null } = entry;
  try {
    for (const path of [entry.jaas, entry.krb5Conf]) if (path !== undefined) paths.onFile?.(path);
    const login = loginOf(entry, paths);
    if (typeof login === 'string') return login;
    if (login.secret.kind === 'keytab') paths.onFile?.(login.secret.path);
    const naming = { service, principal: serverPrincipal, realm, canonicalize };
    const lastKnown = last !== null && isSameSetting(last.login, login) ? last.principal : null;
    return { principal: principalOf(login, lastKnown), login, naming };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (error instanceof JaasSyntaxError || error instanceof JaasValueError)
      return `${entry.jaas}: ${message}`;
    if (error instanceof KerberosError) return message;
    if (code !== undefined) return `${entry.jaas} cannot be read (${code})`;
    throw error;
  }
}
