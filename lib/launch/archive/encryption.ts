import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { Decrypter, Encrypter, identityToRecipient } from 'age-encryption';
import { chunksOf, webStreamOf } from '@/lib/archive/web-streams';
import type { Secret } from '@/lib/config/secret';
import { StartupError } from '../startup-error';
import { damaged } from './read';

/**
 * Encrypts archives in the format of age (age-encryption.org/v1), which authenticates each chunk and detects truncation.
 * It does not authenticate the sender, so the public key is enough to forge an archive. Without Zoodeck,
 * `age --decrypt --identity archive.key FILE` returns the zip file.
 */

export const encryptedStart = 'age-encryption.org/';

/** The library's own error would quote the key. */
const invalidKey = (): StartupError =>
  new StartupError('An archive key has a wrong checksum. Copy it again from where you keep it.');

export async function* encrypted(chunks: AsyncIterable<Uint8Array>, key: string): AsyncGenerator<Uint8Array> {
  const encrypter = new Encrypter();
  try {
    encrypter.addRecipient(await identityToRecipient(key));
  } catch {
    throw invalidKey();
  }
  yield* chunksOf(await encrypter.encrypt(webStreamOf(chunks)));
}

export interface Decryption {
  /** Names the archive in errors. */
  readonly label: string;
  readonly keys: readonly Secret[];
  /** True if one of the keys is known to be the archive's, so that a mismatch means damage. */
  readonly hasKey?: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** A failure to read the source or to write the file is thrown as it is, because it says nothing about the archive. */
export async function decryptTo(file: string, chunks: AsyncIterable<Buffer>, how: Decryption): Promise<void> {
  const { label, keys, hasKey = false, signal } = how;
  const decrypter = new Decrypter();
  try {
    for (const key of keys) decrypter.addIdentity(key.reveal());
  } catch {
    throw invalidKey();
  }
  const sourceErrors: unknown[] = [];
  async function* source(): AsyncGenerator<Buffer> {
    try {
      yield* chunks;
    } catch (error) {
      sourceErrors.push(error);
      throw error;
    }
  }
  await using reading = source();
  async function* plain(): AsyncGenerator<Uint8Array> {
    try {
      yield* chunksOf(await decrypter.decrypt(webStreamOf(reading)));
    } catch (error) {
      if (sourceErrors.length > 0) throw sourceErrors[0];
      if (!hasKey && /no identity matched/.test((error as Error).message))
        throw new StartupError(
          `The archive ${label} was encrypted with another key. Name that key with --key.`,
        );
      throw damaged(label, 'it is truncated, or was changed after it was encrypted');
    }
  }
  await pipeline(plain, createWriteStream(file, { flags: 'wx', mode: 0o600 }), { signal });
}
