import { createECDH, randomBytes } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { authorityAlgorithms, certificateAlgorithms } from './algorithms';
import { type Certificate, readCertificate } from './certificate';
import type { Hop } from './hop';
import type { KnownKey } from './known-hosts';
import { isSignedBy } from './signatures';
import { keyTypeOf, SshReader, sshStrings, uint32 } from './ssh-encoding';
import { matchesWildcard } from './wildcard';

/**
 * Trusts a host key through `@cert-authority`. ssh2 cannot negotiate host certificates, so a separate connection starts a
 * key exchange and reads the certificate, as ssh-keyscan does. That connection needs no trust: the CA's signature
 * vouches for the key, and the login then proves that the host has it.
 */

const messages = { kexInit: 20, exchangeInit: 30, exchangeReply: 31 } as const;
const bytesMax = 256 * 1024;

const ecdhKey = (curve: string) => (): Buffer => createECDH(curve).generateKeys();
const exchanges: ReadonlyMap<string, () => Buffer> = new Map([
  ['curve25519-sha256', () => randomBytes(32)],
  ['curve25519-sha256@libssh.org', () => randomBytes(32)],
  ['ecdh-sha2-nistp256', ecdhKey('prime256v1')],
  ['ecdh-sha2-nistp384', ecdhKey('secp384r1')],
  ['ecdh-sha2-nistp521', ecdhKey('secp521r1')],
]);

function packetOf(type: number, ...parts: Buffer[]): Buffer {
  const payload = Buffer.concat([Buffer.from([type]), ...parts]);
  const padding = 4 + ((8 - ((payload.length + 9) % 8)) % 8);
  return sshStrings(Buffer.concat([Buffer.from([padding]), payload, Buffer.alloc(padding)]));
}

/** Yields the packets after the host's greeting, each from its type on. */
async function* packetsOf(stream: Duplex): AsyncGenerator<Buffer> {
  let bytes = Buffer.alloc(0);
  let isGreeted = false;
  for await (const chunk of stream) {
    bytes = Buffer.concat([bytes, chunk as Buffer]);
    if (bytes.length > bytesMax) return;
    if (!isGreeted) {
      const greeting = /^SSH-[^\n]*\n/m.exec(bytes.toString('latin1'));
      if (greeting === null) continue;
      bytes = bytes.subarray(greeting.index + greeting[0].length);
      isGreeted = true;
    }
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readUInt32BE()) {
      const end = 4 + bytes.readUInt32BE();
      yield bytes.subarray(5, end);
      bytes = bytes.subarray(end);
    }
  }
}

async function fetchCertificate(stream: Duplex, algorithms: readonly string[]): Promise<Certificate> {
  stream.write('SSH-2.0-Zoodeck\r\n');
  for await (const packet of packetsOf(stream)) {
    if (packet[0] === messages.exchangeReply) return readCertificate(new SshReader(packet, 1).string());
    if (packet[0] !== messages.kexInit) continue;
    const reader = new SshReader(packet, 17);
    const [methods = '', hostKeys = '', ...others] = Array.from({ length: 10 }, () => reader.text());
    const algorithm = algorithms.find((name) => hostKeys.split(',').includes(name));
    if (algorithm === undefined) throw new Error('the host has no certificate');
    const method = methods.split(',').find((name) => exchanges.has(name));
    if (method === undefined) throw new Error('the host offers no elliptic-curve key exchange');
    const lists = sshStrings(method, algorithm, ...others);
    stream.write(packetOf(messages.kexInit, randomBytes(16), lists, Buffer.alloc(1), uint32(0)));
    stream.write(packetOf(messages.exchangeInit, sshStrings(exchanges.get(method)!())));
  }
  throw new Error('the host sent no certificate');
}

/** Returns why the certificate does not prove the host's key, or null. */
function certificateFault(hop: Hop, certificate: Certificate): string | null {
  const { authority, principals, signature } = certificate;
  const now = Date.now() / 1000;
  const algorithm = keyTypeOf(signature);
  if (!isSignedBy(authority, certificate.signed, signature)) return 'has an invalid signature';
  if (!authorityAlgorithms(hop).includes(algorithm))
    return `is signed with ${algorithm}, which CASignatureAlgorithms does not allow`;
  if (!certificate.isForHost) return 'is a user certificate';
  if (certificate.hasCriticalOptions) return 'has critical options';
  if (now < certificate.validFrom) return 'is not valid yet';
  if (now >= certificate.validUntil) return 'has expired';
  if (principals.length > 0 && !principals.some((name) => matchesWildcard(name, hop.bareName)))
    return `is not for ${hop.bareName}`;
  return null;
}

/** Returns the key that a trusted CA certifies, a revoked one, or why there is none. It closes the stream. */
export async function certifiedKey(
  hop: Hop,
  known: readonly KnownKey[],
  stream: Duplex,
): Promise<KnownKey | string> {
  const authorities = known.filter(({ kind }) => kind === 'authority');
  const unused = (why: string): string =>
    `@cert-authority at ${authorities[0]!.place} does not apply: ${why}`;
  try {
    const certificate = await fetchCertificate(stream, certificateAlgorithms(hop));
    const isIssuer = ({ key }: KnownKey): boolean => key.equals(certificate.authority);
    const issuer = known.find((one) => one.kind === 'revoked' && isIssuer(one)) ?? authorities.find(isIssuer);
    if (issuer === undefined) return unused('the host certificate is from another CA');
    const fault = certificateFault(hop, certificate);
    if (fault !== null) return unused(`the host certificate ${fault}`);
    const { key } = certificate;
    return {
      kind: issuer.kind === 'revoked' ? 'revoked' : 'certified',
      type: keyTypeOf(key),
      key,
      place: issuer.place,
    };
  } catch (error) {
    return unused((error as Error).message);
  } finally {
    stream.destroy();
  }
}
