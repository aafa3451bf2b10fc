import { createPublicKey, type KeyObject, sign, verify, type webcrypto } from 'node:crypto';
import { keyTypeOf, mpint, SshReader, sshStrings } from './ssh-encoding';

/** Converts between SSH's keys and signatures, and those of Node (RFC 4253, 5656, 8332 and 8709). */

const hashes: ReadonlyMap<string, string | null> = new Map([
  ['ssh-ed25519', null],
  ['ecdsa-sha2-nistp256', 'sha256'],
  ['ecdsa-sha2-nistp384', 'sha384'],
  ['ecdsa-sha2-nistp521', 'sha512'],
  ['rsa-sha2-256', 'sha256'],
  ['rsa-sha2-512', 'sha512'],
  ['ssh-rsa', 'sha1'],
  ['ssh-dss', 'sha1'],
]);

/** Returns the type of the keys that make such signatures. */
export const keyTypeFor = (algorithm: string): string => algorithm.replace(/^rsa-.*/, 'ssh-rsa');

export function sshPublicKeyOf(key: KeyObject): Buffer {
  const { kty, crv = '', e, n, x, y } = createPublicKey(key).export({ format: 'jwk' });
  const bytes = (text = ''): Buffer => Buffer.from(text, 'base64url');
  if (kty === 'RSA') return sshStrings('ssh-rsa', mpint(bytes(e)), mpint(bytes(n)));
  if (crv === 'Ed25519') return sshStrings('ssh-ed25519', bytes(x));
  if (!crv.startsWith('P-')) throw new Error(`SSH does not support keys of the type ${crv}`);
  const curve = `nistp${crv.slice(2)}`;
  return sshStrings(`ecdsa-sha2-${curve}`, curve, Buffer.concat([Buffer.from([4]), bytes(x), bytes(y)]));
}

export function nodePublicKeyOf(key: Buffer): KeyObject {
  const reader = new SshReader(key);
  const type = reader.text();
  const text = (bytes: Buffer): string => bytes.toString('base64url');
  let jwk: webcrypto.JsonWebKey;
  if (type === 'ssh-rsa') jwk = { kty: 'RSA', e: text(reader.string()), n: text(reader.string()) };
  else if (type === 'ssh-ed25519') jwk = { kty: 'OKP', crv: 'Ed25519', x: text(reader.string()) };
  else if (type.startsWith('ecdsa-')) {
    const crv = reader.text().replace('nistp', 'P-');
    const point = reader.string().subarray(1);
    const half = point.length / 2;
    jwk = { kty: 'EC', crv, x: text(point.subarray(0, half)), y: text(point.subarray(half)) };
  } else throw new Error(`keys of the type ${type} are not supported`);
  return createPublicKey({ key: jwk, format: 'jwk' });
}

export function sshSignature(key: KeyObject, algorithm: string, data: Buffer): Buffer {
  const raw = sign(hashes.get(algorithm), data, { key, dsaEncoding: 'ieee-p1363' });
  if (!algorithm.startsWith('ecdsa-')) return sshStrings(algorithm, raw);
  const half = raw.length / 2;
  return sshStrings(algorithm, sshStrings(mpint(raw.subarray(0, half)), mpint(raw.subarray(half))));
}

export function isSignedBy(signer: Buffer, data: Buffer, signature: Buffer): boolean {
  const key = nodePublicKeyOf(signer);
  const reader = new SshReader(signature);
  const algorithm = reader.text();
  if (!hashes.has(algorithm) || keyTypeFor(algorithm) !== keyTypeOf(signer)) return false;
  let raw = reader.string();
  if (algorithm.startsWith('ecdsa-')) {
    const size = Math.ceil(Number(algorithm.slice(-3)) / 8);
    const numbers = new SshReader(raw);
    const next = (): Buffer => Buffer.concat([Buffer.alloc(size), numbers.string()]).subarray(-size);
    raw = Buffer.concat([next(), next()]);
  }
  return verify(hashes.get(algorithm), data, { key, dsaEncoding: 'ieee-p1363' }, raw);
}
