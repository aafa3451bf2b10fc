import { inflateRawSync } from 'node:zlib';
import { z } from 'zod';
import type { Secret } from '@/lib/config/secret';
import { keyIdOf, type StoredArchive } from './series';
import { archivedAccess, archiveStateName, type ArchivedAccess } from './state';
import type { ArchiveStore } from './store';
import { chunksOf, webStreamOf } from './web-streams';

/** Reads who could take over from the start of a stored archive. A zip library would need the whole file on the disk. */

/** Enough for about 50,000 users and tokens. */
const startBytes = 1_048_576;
const stateBytesMax = 16 * 1_048_576;
/** The offsets in the local header of a zip file. */
const nameLengthAt = 26;
const extraLengthAt = 28;
const nameAt = 30;

async function decryptedStart(chunks: AsyncIterable<Buffer>, key: Secret): Promise<Buffer> {
  // The package is large, and only a console on standby needs it.
  const { Decrypter } = await import('age-encryption');
  const decrypter = new Decrypter();
  decrypter.addIdentity(key.reveal());
  const start: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunksOf(await decrypter.decrypt(webStreamOf(chunks)))) {
    start.push(chunk);
    if ((bytes += chunk.length) >= startBytes) break;
  }
  return Buffer.concat(start);
}

/** Returns undefined for an archive of 0.7.0 or earlier. */
function accessIn(zip: Buffer): ArchivedAccess | undefined {
  const nameEnd = nameAt + zip.readUInt16LE(nameLengthAt);
  if (zip.toString('utf8', nameAt, nameEnd) !== archiveStateName) return undefined;
  const compressed = zip.subarray(nameEnd + zip.readUInt16LE(extraLengthAt));
  const text = inflateRawSync(compressed, { maxOutputLength: stateBytesMax }).toString();
  return z.object({ access: archivedAccess.optional() }).parse(JSON.parse(text)).access;
}

/** Rejects with a sentence for users. */
export async function readArchivedAccess(
  store: ArchiveStore,
  { name, keyId }: StoredArchive,
  keys: readonly Secret[],
): Promise<ArchivedAccess> {
  const key = keys.find((one) => keyIdOf(one) === keyId);
  if (key === undefined) throw new Error(`The archive ${name} was encrypted with another key.`);
  let reason = 'It is damaged.';
  async function* source(): AsyncGenerator<Buffer> {
    try {
      yield* store.read(name);
    } catch (error) {
      reason = (error as Error).message.replace(/\.?$/, '.');
      throw error;
    }
  }
  await using reading = source();
  let access: ArchivedAccess | undefined;
  try {
    access = accessIn(await decryptedStart(reading, key));
  } catch {
    // The library's own error can quote the key.
    throw new Error(`The archive ${name} cannot be read. ${reason}`);
  }
  if (access === undefined) throw new Error(`An earlier release saved the archive ${name}.`);
  return access;
}
