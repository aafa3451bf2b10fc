import dns from 'node:dns/promises';
import type { Socket } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';

/**
 * Hostname verification (Apache's ZKTrustManager). The certificate must match the dialled host, the peer's address, or
 * the address's reverse DNS name, provided that this name resolves back to the address.
 */

export interface NameCheck {
  /** Null for an accepted connection. */
  readonly host: string | null;
  readonly allowReverseDnsLookup: boolean;
}

async function nameOf(address: string): Promise<string | null> {
  try {
    const { hostname } = await dns.lookupService(address, 0);
    const found = await dns.lookup(hostname, { all: true });
    return found.some((one) => one.address === address) ? hostname : null;
  } catch {
    return null;
  }
}

/** Returns an IPv4 address without the IPv6 prefix that a dual-stack socket adds. */
function addressOf(socket: Socket): string {
  return (socket.remoteAddress ?? '').replace(/^::ffff:(?=\d+\.)/, '');
}

/** Returns null if the certificate matches. Otherwise returns a phrase that follows "its certificate" in a message. */
export async function hostnameError(
  socket: Socket,
  certificate: PeerCertificate,
  check: NameCheck,
): Promise<string | null> {
  const address = addressOf(socket);
  const isNamed = (name: string): boolean => checkServerIdentity(name, certificate) === undefined;
  if (check.host !== null && isNamed(check.host)) return null;
  if (isNamed(address)) return null;
  const name = check.allowReverseDnsLookup ? await nameOf(address) : null;
  if (name !== null && isNamed(name)) return null;
  const wanted = [...new Set([check.host, address, name])].filter((one) => one !== null);
  return `names ${namesIn(certificate)}, not ${wanted.join(' or ')}`;
}

function namesIn(certificate: PeerCertificate): string {
  return certificate.subjectaltname ?? describeSubject(certificate);
}

/** Formats the subject, such as `CN=member`. The text is untrusted, so its length is limited. */
export function describeSubject(certificate: PeerCertificate): string {
  const { subject } = certificate as Partial<PeerCertificate>;
  const text = Object.entries(subject ?? {}).map(([key, value]) => `${key}=${String(value)}`);
  return text.join(', ').slice(0, 200);
}
