import { getCiphers } from 'node:tls';
import type { TlsPrefix, TlsVersion } from './ensemble-config';
import type { ConfigErrors } from './errors';

/** Maps Java's names of TLS versions and cipher suites, as used in zoo.cfg, to OpenSSL's. */

const versions: readonly TlsVersion[] = ['TLSv1.2', 'TLSv1.3'];

const listOf = (value: string): readonly string[] =>
  value
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/**
 * Returns the enabled versions, lowest first. As in Java, `protocol` includes older versions, so TLSv1.2 is an upper
 * limit between members. For clients, only `enabledProtocols` sets a limit, as in ZooKeeper 3.9 and later.
 */
export function tlsVersions(
  prefix: TlsPrefix,
  protocol: string | null,
  enabled: string | null,
  faults: ConfigErrors,
): readonly TlsVersion[] {
  const listed = listOf(enabled ?? '');
  if (listed.length > 0) return enabledVersions(`${prefix}enabledProtocols=${enabled}`, listed, faults);
  if (protocol === null || protocol === 'TLS' || protocol === 'TLSv1.3') return versions;
  const setting = `${prefix}protocol=${protocol}`;
  const usable = enabledVersions(setting, [protocol], faults);
  if (prefix === 'ssl.quorum.' || usable.length === versions.length) return usable;
  faults.warn(
    `${setting} does not prevent clients from using TLSv1.3; ssl.enabledProtocols=${protocol} does.`,
  );
  return versions;
}

/** Obsolete versions are dropped with only a warning, because Java does not enable them either. */
function enabledVersions(
  setting: string,
  names: readonly string[],
  faults: ConfigErrors,
): readonly TlsVersion[] {
  const old = names.filter((name) => !versions.some((version) => version === name));
  const usable = versions.filter((version) => names.includes(version));
  if (usable.length === 0) {
    faults.add(`${setting}: ${old.join(' and ')} is not supported; use ${versions.join(' or ')}.`);
    return versions;
  }
  if (old.length > 0)
    faults.warn(`${setting}: ${old.join(' and ')} is not supported; ${usable.join(' and ')} is.`);
  return usable;
}

/** `TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256` is `ECDHE-RSA-AES128-SHA256`; the names of TLS 1.3 are the same in both. */
function cipherName(javaName: string): string {
  return javaName
    .replace(/^(?:TLS|SSL)_(?:RSA_WITH_)?/, '')
    .replace('_WITH_', '_')
    .replace(/AES_(128|256)/, 'AES$1')
    .replace('_CBC', '')
    .replace(/(CHACHA20_POLY1305)_SHA256$/, '$1')
    .replaceAll('_', '-');
}

/** Returns null to let Node choose. */
export function tlsCiphers(
  prefix: TlsPrefix,
  names: string | null,
  faults: ConfigErrors,
): readonly string[] | null {
  const listed = listOf(names ?? '');
  if (listed.length === 0) return null;
  const known = new Set(getCiphers().map((name) => name.toUpperCase()));
  return listed.map((name) => {
    const usable = known.has(name.toUpperCase()) ? name : cipherName(name);
    if (!known.has(usable.toUpperCase()))
      faults.add(`${prefix}ciphersuites: ${name} is not known to this server's TLS.`);
    return usable;
  });
}

/** Disables a version for which no suite is listed, as Java does. TLS 1.3 has its own suites. */
export function versionsWithSuites(
  prefix: TlsPrefix,
  usable: readonly TlsVersion[],
  ciphers: readonly string[] | null,
  faults: ConfigErrors,
): readonly TlsVersion[] {
  if (ciphers === null) return usable;
  const left = usable.filter((version) =>
    ciphers.some((name) => name.startsWith('TLS_') === (version === 'TLSv1.3')),
  );
  if (left.length > 0) return left;
  faults.add(`${prefix}ciphersuites: none of these suites belongs to ${usable.join(' or ')}.`);
  return usable;
}
