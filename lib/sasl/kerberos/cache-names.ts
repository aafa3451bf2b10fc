import { userInfo } from 'node:os';
import path from 'node:path';
import { KerberosError } from './error';
import { blockingFiles, type Files } from './files';
import { isSamePrincipal, parsePrincipal } from './principal';
import { loadKrb5Conf, loadTicketCache } from './sources';

/** Finds the file of a ticket cache, as `kinit` and `klist` do. */

interface CacheRequest {
  /** Such as `/tmp/cache` or `DIR:/run/caches`. Null selects the user's default cache. */
  readonly name: string | null;
  /** Selects a cache of a collection. */
  readonly principal: string | null;
  readonly krb5Conf: string | null;
}

const fileError = (message: string): KerberosError => new KerberosError(message, 'file');

/** Returns the type in upper case. A Windows drive letter is not a type. */
export function splitCacheName(name: string): readonly [type: string | null, rest: string] {
  const [, type, rest = name] = /^([A-Za-z]{2,}):(.*)$/.exec(name) ?? [];
  return [type?.toUpperCase() ?? null, rest];
}

function expandParameters(name: string): string {
  const uid = (): string => String(process.getuid?.() ?? 0);
  const parameters = new Map<string, () => string>([
    ['uid', uid],
    ['USERID', uid],
    ['euid', () => String(process.geteuid?.() ?? 0)],
    ['username', () => userInfo().username],
    ['TEMP', () => process.env.TMPDIR ?? '/tmp'],
    ['null', () => ''],
  ]);
  return name.replace(/%\{([^}]*)\}/g, (whole, parameter: string) => {
    try {
      return parameters.get(parameter)!();
    } catch {
      throw fileError(
        `default_ccache_name in krb5.conf has ${whole}, which cannot be expanded; set KRB5CCNAME`,
      );
    }
  });
}

/** Returns the name, and the setting that it comes from. */
function defaultName(krb5Conf: string | null, files: Files): readonly [name: string, origin: string] {
  if (process.env.KRB5CCNAME) return [process.env.KRB5CCNAME, ' (from KRB5CCNAME)'];
  const { defaultCacheName } = loadKrb5Conf(krb5Conf, process.env, files);
  return [
    expandParameters(defaultCacheName ?? '/tmp/krb5cc_%{uid}'),
    ' (from default_ccache_name in krb5.conf)',
  ];
}

function belongsTo(file: string, named: string, files: Files): boolean {
  try {
    const { principal } = loadTicketCache(file, files);
    const wanted = parsePrincipal(named, principal.realm);
    return wanted !== null && isSamePrincipal(principal, wanted);
  } catch {
    return false;
  }
}

/** The file `primary` names the cache that `kinit` or `kswitch` selected last. */
function primaryName(folder: string, files: Files): string {
  try {
    return files.read(path.join(folder, 'primary')).toString('utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 'tkt';
    throw error;
  }
}

function cacheInCollection(folder: string, principal: string | null, files: Files): string {
  try {
    const primary = path.join(/* turbopackIgnore: true */ folder, primaryName(folder, files));
    if (principal === null) return primary;
    const others = files.list(folder).filter((name) => name.startsWith('tkt'));
    const found = [primary, ...others.map((name) => path.join(folder, name))].find((file) =>
      belongsTo(file, principal, files),
    );
    if (found !== undefined) return found;
  } catch (error) {
    throw fileError(
      `the ticket caches in ${folder} cannot be read: ${(error as NodeJS.ErrnoException).code}`,
    );
  }
  throw fileError(`${folder} has no ticket cache of ${principal}; run kinit`);
}

/** Throws a KerberosError, also for a cache that is not a file. */
export function cacheFileOf(
  { name: given, principal, krb5Conf }: CacheRequest,
  files = blockingFiles,
): string {
  const [name, origin] = given === null ? defaultName(krb5Conf, files) : [given, ''];
  const [type, rest] = splitCacheName(name);
  if (type === null || type === 'FILE') return rest;
  if (type === 'DIR') return rest.startsWith(':') ? rest.slice(1) : cacheInCollection(rest, principal, files);
  throw fileError(
    `the ticket cache ${name}${origin} cannot be read: ${type} caches are not supported; set KRB5CCNAME=FILE:/path/to/cache for both kinit and this program, or use a keytab`,
  );
}
