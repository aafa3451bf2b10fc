import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  pbkdf2Sync,
  randomBytes,
  timingSafeEqual,
} from 'node:crypto';

/**
 * The AES encryption types: RFC 3962 (SHA-1) and RFC 8009 (SHA-2). Broken types such as RC4 and DES are not supported.
 * Each key usage has a number, from which the encryption and checksum keys are derived.
 */

export interface Key {
  readonly type: number;
  readonly value: Buffer;
}

export interface EncryptionType {
  readonly id: number;
  readonly name: string;
  readonly keyBytes: number;
  readonly macBytes: number;
  /** The id of the matching checksum type. */
  readonly checksum: number;
  /** The hash of the derivation and the checksums. */
  readonly hash: 'sha1' | 'sha256' | 'sha384';
  /** The default PBKDF2 iteration count. */
  readonly rounds: number;
}

/** In order of preference, as in MIT Kerberos. */
export const encryptionTypes: readonly EncryptionType[] = [
  {
    id: 18,
    name: 'aes256-cts-hmac-sha1-96',
    keyBytes: 32,
    macBytes: 12,
    checksum: 16,
    hash: 'sha1',
    rounds: 4096,
  },
  {
    id: 17,
    name: 'aes128-cts-hmac-sha1-96',
    keyBytes: 16,
    macBytes: 12,
    checksum: 15,
    hash: 'sha1',
    rounds: 4096,
  },
  {
    id: 20,
    name: 'aes256-cts-hmac-sha384-192',
    keyBytes: 32,
    macBytes: 24,
    checksum: 20,
    hash: 'sha384',
    rounds: 32_768,
  },
  {
    id: 19,
    name: 'aes128-cts-hmac-sha256-128',
    keyBytes: 16,
    macBytes: 16,
    checksum: 19,
    hash: 'sha256',
    rounds: 32_768,
  },
];

const otherNames: Readonly<Record<number, string>> = {
  1: 'des-cbc-crc',
  3: 'des-cbc-md5',
  16: 'des3-cbc-sha1',
  23: 'arcfour-hmac (RC4)',
  24: 'arcfour-hmac-exp (RC4)',
  25: 'camellia128-cts-cmac',
  26: 'camellia256-cts-cmac',
};

export const findType = (id: number): EncryptionType | undefined =>
  encryptionTypes.find((type) => type.id === id);

export const typeName = (id: number): string => findType(id)?.name ?? otherNames[id] ?? `type ${id}`;

export class EncryptionError extends Error {
  override readonly name = 'EncryptionError';
}

function typeOf({ type, value }: Key): EncryptionType {
  const found = findType(type);
  if (found === undefined) throw new EncryptionError(`${typeName(type)} is not supported`);
  if (value.length !== found.keyBytes)
    throw new EncryptionError(`a key of ${found.name} has ${value.length} bytes`);
  return found;
}

const blockBytes = 16;
const zeroIv = Buffer.alloc(blockBytes);
const cipherOf = (key: Buffer, mode: 'cbc' | 'ecb'): string => `aes-${key.length * 8}-${mode}`;

// --- AES with ciphertext stealing ---------------------------------------------------------------------------------

/** CBC with the last two blocks swapped, so that the output is as long as the input, which needs at least one block. */
export function encryptBlocks(key: Buffer, plain: Buffer): Buffer {
  const blocks = Math.ceil(plain.length / blockBytes);
  const cipher = createCipheriv(cipherOf(key, 'cbc'), key, zeroIv).setAutoPadding(false);
  const padded = Buffer.alloc(blocks * blockBytes);
  plain.copy(padded);
  const sealed = Buffer.concat([cipher.update(padded), cipher.final()]);
  if (blocks < 2) return sealed;
  const last = (blocks - 1) * blockBytes;
  const before = last - blockBytes;
  return Buffer.concat([
    sealed.subarray(0, before),
    sealed.subarray(last),
    sealed.subarray(before, before + plain.length - last),
  ]);
}

export function decryptBlocks(key: Buffer, sealed: Buffer): Buffer {
  if (sealed.length < blockBytes) throw new EncryptionError('an encrypted part is too short');
  const blocks = Math.ceil(sealed.length / blockBytes);
  const plain = (bytes: Buffer): Buffer => {
    const decipher = createDecipheriv(cipherOf(key, 'cbc'), key, zeroIv).setAutoPadding(false);
    return Buffer.concat([decipher.update(bytes), decipher.final()]);
  };
  if (blocks < 2) return plain(sealed);
  const last = (blocks - 1) * blockBytes;
  const before = last - blockBytes;
  const whole = sealed.subarray(before, last);
  const part = sealed.subarray(last);
  const decipher = createDecipheriv(cipherOf(key, 'ecb'), key, null).setAutoPadding(false);
  const mixed = Buffer.concat([decipher.update(whole), decipher.final()]);
  const restored = Buffer.concat([part, mixed.subarray(part.length)]);
  return plain(Buffer.concat([sealed.subarray(0, before), restored, whole])).subarray(0, sealed.length);
}

// --- derived keys -------------------------------------------------------------------------------------------------

const greatestCommonDivisor = (a: number, b: number): number =>
  b === 0 ? a : greatestCommonDivisor(b, a % b);

/** The n-fold function of RFC 3961, section 5.1. */
export function fold(input: Buffer, bytes: number): Buffer {
  const count = (input.length * bytes) / greatestCommonDivisor(input.length, bytes);
  const bits = input.length * 8;
  const sum = new Array<number>(bytes).fill(0);
  for (let at = 0; at < count; at += 1) {
    // Each copy is rotated right by 13 more bits than the previous one.
    const rotation = 13 * Math.floor(at / input.length);
    const first = ((((at % input.length) * 8 - rotation) % bits) + bits) % bits;
    let byte = 0;
    for (let bit = 0; bit < 8; bit += 1) {
      const from = (first + bit) % bits;
      byte = (byte << 1) | ((input[from >> 3]! >> (7 - (from & 7))) & 1);
    }
    sum[at % bytes]! += byte;
  }
  // Ones' complement addition: the carry wraps around.
  let carry = 0;
  do {
    for (let at = bytes - 1; at >= 0; at -= 1) {
      const value = sum[at]! + carry;
      sum[at] = value & 0xff;
      carry = value >> 8;
    }
  } while (carry > 0);
  return Buffer.from(sum);
}

function derive(type: EncryptionType, base: Buffer, constant: Buffer, bytes: number): Buffer {
  if (type.hash === 'sha1') {
    const blocks: Buffer[] = [];
    for (let block = fold(constant, blockBytes); blocks.length * blockBytes < bytes; blocks.push(block))
      block = encryptBlocks(base, block);
    return Buffer.concat(blocks).subarray(0, bytes);
  }
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes * 8);
  const text = [Buffer.of(0, 0, 0, 1), constant, Buffer.of(0), length];
  return createHmac(type.hash, base).update(Buffer.concat(text)).digest().subarray(0, bytes);
}

const purposes = { encryption: 0xaa, integrity: 0x55, checksum: 0x99 } as const;

export function derivedKey(key: Key, usage: number, purpose: keyof typeof purposes): Buffer {
  const type = typeOf(key);
  const constant = Buffer.alloc(5);
  constant.writeUInt32BE(usage);
  constant[4] = purposes[purpose];
  const isLong = type.hash === 'sha1' || purpose === 'encryption';
  return derive(type, key.value, constant, isLong ? type.keyBytes : type.macBytes);
}

/** `parameters` is the iteration count as the KDC sends it. */
export function keyOfPassword(
  id: number,
  password: string,
  salt: Buffer,
  parameters: Buffer | null = null,
): Key {
  const type = findType(id);
  if (type === undefined) throw new EncryptionError(`${typeName(id)} is not supported`);
  const rounds = parameters?.length === 4 ? parameters.readUInt32BE(0) : type.rounds;
  // A higher count would block this process.
  if (rounds < 1 || rounds > 1_000_000)
    throw new EncryptionError(`${rounds} rounds for a password are refused`);
  const salted = type.hash === 'sha1' ? salt : Buffer.concat([Buffer.from(`${type.name}\0`), salt]);
  const seed = pbkdf2Sync(password, salted, rounds, type.keyBytes, type.hash);
  return { type: id, value: derive(type, seed, Buffer.from('kerberos'), type.keyBytes) };
}

export const randomKey = (id: number): Key => ({ type: id, value: randomBytes(findType(id)!.keyBytes) });

// --- sealed texts and checksums -----------------------------------------------------------------------------------

const mac = ({ hash, macBytes }: EncryptionType, key: Buffer, ...parts: readonly Buffer[]): Buffer => {
  const hmac = createHmac(hash, key);
  for (const part of parts) hmac.update(part);
  return hmac.digest().subarray(0, macBytes);
};

/** `confounder` makes equal plaintexts encrypt differently. Only tests pass it. */
export function seal(
  key: Key,
  usage: number,
  plain: Buffer,
  confounder: Buffer = randomBytes(blockBytes),
): Buffer {
  const type = typeOf(key);
  const text = Buffer.concat([confounder, plain]);
  const sealed = encryptBlocks(derivedKey(key, usage, 'encryption'), text);
  const proof = derivedKey(key, usage, 'integrity');
  const sum = type.hash === 'sha1' ? mac(type, proof, text) : mac(type, proof, zeroIv, sealed);
  return Buffer.concat([sealed, sum]);
}

/** Returns null if the integrity check fails, because of a wrong key or tampering. */
export function unseal(key: Key, usage: number, sealed: Buffer): Buffer | null {
  const type = typeOf(key);
  const end = sealed.length - type.macBytes;
  if (end < blockBytes) return null;
  const body = sealed.subarray(0, end);
  const text = decryptBlocks(derivedKey(key, usage, 'encryption'), body);
  const proof = derivedKey(key, usage, 'integrity');
  const sum = type.hash === 'sha1' ? mac(type, proof, text) : mac(type, proof, zeroIv, body);
  return timingSafeEqual(sum, sealed.subarray(end)) ? text.subarray(blockBytes) : null;
}

export function checksum(key: Key, usage: number, ...parts: readonly Buffer[]): Buffer {
  return mac(typeOf(key), derivedKey(key, usage, 'checksum'), ...parts);
}

export function isChecksum(sum: Buffer, key: Key, usage: number, ...parts: readonly Buffer[]): boolean {
  const own = checksum(key, usage, ...parts);
  return own.length === sum.length && timingSafeEqual(own, sum);
}
