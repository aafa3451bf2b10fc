import {
  createCipheriv,
  createDecipheriv,
  createHash,
  hkdfSync,
  randomBytes,
  scrypt,
  timingSafeEqual,
  type ScryptOptions,
} from 'node:crypto';

/** Each attempt takes about 50 ms and 16 MiB. */
const cost: ScryptOptions = { N: 16_384, r: 8, p: 1, maxmem: 64 * 1_048_576 };
const keyBytes = 32;

function deriveKey(password: string, salt: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    scrypt(password.normalize('NFC'), salt, keyBytes, cost, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}

/** `scrypt$salt$key`, both as base64. */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(16);
  const key = await deriveKey(password, salt);
  return `scrypt$${salt.toString('base64')}$${key.toString('base64')}`;
}

/** An unknown user's password is hashed too, so that the response time does not reveal which names exist. */
const dummySalt = Buffer.alloc(16);

export async function isPassword(password: string, stored: string | null): Promise<boolean> {
  const [, salt, key] = stored?.split('$') ?? [];
  const found = await deriveKey(password, salt === undefined ? dummySalt : Buffer.from(salt, 'base64'));
  return key !== undefined && timingSafeEqual(found, Buffer.from(key, 'base64'));
}

/** Lets secret scanners recognize leaked tokens. */
export const tokenPrefix = 'zdk_';

export function newToken(): string {
  return `${tokenPrefix}${randomBytes(32).toString('base64url')}`;
}

export function newLoginId(): string {
  return randomBytes(32).toString('base64url');
}

/** Only for random secrets, which need no salt. */
export function hashOf(secret: string): string {
  return createHash('sha256').update(secret).digest('hex');
}

const sealKey = (secret: string) => Buffer.from(hkdfSync('sha256', secret, '', 'seal', 32));

/** Encrypts `text` with a key derived from a random secret. The secret's stored hash cannot decrypt it. */
export function encryptWithSecret(text: string, secret: string): Buffer {
  const iv = randomBytes(12);
  const cipher = createCipheriv('aes-256-gcm', sealKey(secret), iv);
  const bytes = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()]);
  return Buffer.concat([iv, cipher.getAuthTag(), bytes]);
}

export function decryptWithSecret(bytes: Uint8Array, secret: string): string {
  const decipher = createDecipheriv('aes-256-gcm', sealKey(secret), bytes.subarray(0, 12));
  decipher.setAuthTag(bytes.subarray(12, 28));
  return Buffer.concat([decipher.update(bytes.subarray(28)), decipher.final()]).toString('utf8');
}
