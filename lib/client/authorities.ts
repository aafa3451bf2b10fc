import fs from 'node:fs';
import tls from 'node:tls';

/**
 * The system's CA bundles, trusted in addition to Node's own. They are read from the paths that Linux distributions and
 * macOS use.
 */

const bundles = [
  process.env.SSL_CERT_FILE ?? '',
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

const certificate = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

let known: readonly string[] | null = null;

/** The certificates of the first file that can be read. */
function read(files: readonly string[]): string[] {
  for (const file of files) {
    if (file === '') continue;
    try {
      return fs.readFileSync(file, 'latin1').match(certificate) ?? [];
    } catch {
      // Try the next file.
    }
  }
  return [];
}

/** Returns the trusted CA certificates as PEM texts, without duplicates. They are read once per process. */
export function systemAuthorities(): readonly string[] {
  if (known === null) {
    // Node adds NODE_EXTRA_CA_CERTS only if a connection has no `ca` option.
    const extra = read([process.env.NODE_EXTRA_CA_CERTS ?? '']);
    const all = [...tls.rootCertificates, ...extra, ...read(bundles)];
    known = [...new Set(all.map((text) => text.replace(/\r/g, '').trim()))];
  }
  return known;
}

/**
 * Returns the TLS options that trust exactly these certificates. As in Java and curl, each one is a trust anchor, even
 * an intermediate CA or a peer's own certificate. Node's default requires a self-signed root.
 */
export function trustOptions(certificates: readonly string[] = systemAuthorities()): {
  ca: string[];
  allowPartialTrustChain: true;
} {
  return { ca: [...certificates], allowPartialTrustChain: true };
}
