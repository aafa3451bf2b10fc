import { isPlaceholder } from '@/lib/base/placeholder';
import type { KerberosLogin } from './kerberos/login';
import type { JaasModule } from './jaas-file';
import { expandProperties, PropertyNotSet } from './property-expander';

/** An option of a JAAS login module has an unusable value. */

export class JaasValueError extends Error {
  override readonly name = 'JaasValueError';
}

type Options = ReadonlyMap<string, string>;

/**
 * Returns a module's options with system properties expanded. An unset property throws a JaasValueError, because its
 * placeholder would otherwise become a password that anyone can read in the file.
 */
export function optionsOf({ options }: JaasModule, properties: ReadonlyMap<string, string>): Options {
  const values = [...options].map(([key, { value, line }]): [string, string] => {
    const refuse = (why: string): never => {
      throw new JaasValueError(`line ${line}: ${why}`);
    };
    try {
      const text = expandProperties(value, properties);
      if (text === '' && value !== '') refuse(`${value} is empty, so ${key} has no value.`);
      if (text !== value && isPlaceholder(text)) refuse(`${value} expands to another placeholder.`);
      return [key, text];
    } catch (error) {
      if (!(error instanceof PropertyNotSet)) throw error;
      const { property } = error;
      return refuse(
        `${key} needs the system property ${property}, which is not set; add -D${property}=VALUE beside -Djava.security.auth.login.config.`,
      );
    }
  });
  return new Map(values);
}

/** Sun's and IBM's module. */
export const isKerberosModule = (name: string): boolean => /(^|\.)Krb5LoginModule$/.test(name);

const isTrue = (options: Options, ...names: readonly string[]): boolean =>
  names.some((name) => options.get(name)?.toLowerCase() === 'true');
const pathOf = (text: string): string => text.replace(/^(file|FILE):(\/\/(?=\/))?/, '');

/** Returns the login of a Krb5LoginModule: by keytab if it has one, otherwise by ticket cache. */
export function kerberosLoginOf(
  options: Options,
  krb5Conf: string | null,
): KerberosLogin | { readonly fault: string } {
  const principal = options.get('principal') ?? null;
  const named = options.get('keyTab') ?? options.get('useKeytab');
  const usesKeytab = isTrue(options, 'useKeyTab') || options.has('useKeytab');
  if (usesKeytab && !/^(true|false)$/i.test(named ?? 'true'))
    return { principal, secret: { kind: 'keytab', path: pathOf(named!) }, krb5Conf };
  if (usesKeytab) return { principal, secret: { kind: 'keytab', path: '/etc/krb5.keytab' }, krb5Conf };
  if (!isTrue(options, 'useTicketCache', 'useDefaultCcache'))
    return { fault: 'needs useKeyTab=true with keyTab="FILE", or useTicketCache=true' };
  const cache = options.get('ticketCache');
  return { principal, secret: { kind: 'cache', path: cache === undefined ? null : pathOf(cache) }, krb5Conf };
}
