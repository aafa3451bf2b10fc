import { BinaryReader, FileEndsEarly } from './binary-reader';
import type { Key } from './encryption';
import type { Principal } from './principal';

/** The tickets of a cache file, as `kinit` writes it (versions 3 and 4). */

export interface Credential {
  readonly client: Principal;
  readonly service: Principal;
  readonly key: Key;
  /** Seconds since 1970. */
  readonly startTime: number;
  readonly endTime: number;
  readonly renewTill: number | null;
  readonly flags: number;
  readonly ticket: Buffer;
}

export interface TicketCache {
  readonly principal: Principal;
  readonly credentials: readonly Credential[];
}

/** Entries in this realm are metadata of the library that wrote the file. */
const metadataRealm = 'X-CACHECONF:';

function readPrincipal(reader: BinaryReader): Principal {
  reader.number(4);
  const count = reader.number(4);
  const realm = reader.data(4).toString('utf8');
  if (count > 100) throw new FileEndsEarly();
  return { names: Array.from({ length: count }, () => reader.data(4).toString('utf8')), realm };
}

/** Skips a list of addresses or authorization data. */
function skipList(reader: BinaryReader): void {
  for (let left = reader.number(4); left > 0; left -= 1) {
    reader.number(2);
    reader.data(4);
  }
}

function readCredential(reader: BinaryReader, isOld: boolean): Credential {
  const client = readPrincipal(reader);
  const service = readPrincipal(reader);
  const type = reader.number(2);
  if (isOld) reader.number(2);
  const key = { type, value: Buffer.from(reader.data(4)) };
  const authTime = reader.number(4);
  const startTime = reader.number(4) || authTime;
  const endTime = reader.number(4);
  const renewTill = reader.number(4) || null;
  reader.number(1);
  const flags = reader.number(4);
  skipList(reader);
  skipList(reader);
  const ticket = Buffer.from(reader.data(4));
  reader.data(4);
  return { client, service, key, startTime, endTime, renewTill, flags, ticket };
}

/** Returns the cache, or an error message. */
export function readTicketCache(bytes: Buffer): TicketCache | string {
  if (bytes.length < 2) return 'it is empty';
  const reader = new BinaryReader(bytes);
  const version = reader.number(2);
  if (version !== 0x0504 && version !== 0x0503) return 'it is not a ticket cache';
  try {
    if (version === 0x0504) reader.data(2);
    const principal = readPrincipal(reader);
    const credentials: Credential[] = [];
    while (reader.left > 0) credentials.push(readCredential(reader, version === 0x0503));
    return { principal, credentials: credentials.filter(({ service }) => service.realm !== metadataRealm) };
  } catch (error) {
    if (error instanceof FileEndsEarly) return 'it is cut off or damaged';
    throw error;
  }
}
