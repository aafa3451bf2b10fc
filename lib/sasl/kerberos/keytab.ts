import { BinaryReader, FileEndsEarly } from './binary-reader';
import { findType, typeName, type Key } from './encryption';
import { formatPrincipal, isSamePrincipal, type Principal } from './principal';

/** The keys of a keytab file, as `ktutil`, `kadmin` and `ktpass` write them. */

export interface KeytabEntry {
  readonly principal: Principal;
  readonly keyVersion: number;
  readonly key: Key;
  /** Seconds since 1970. */
  readonly addedAt: number;
}

const fileVersion = 0x0502;

function readEntry(record: BinaryReader): KeytabEntry {
  const count = record.number(2);
  const realm = record.data(2).toString('utf8');
  const names = Array.from({ length: Math.min(count, 100) }, () => record.data(2).toString('utf8'));
  record.number(4);
  const addedAt = record.number(4);
  const shortVersion = record.number(1);
  const type = record.number(2);
  const value = Buffer.from(record.data(2));
  const longVersion = record.left >= 4 ? record.number(4) : 0;
  const keyVersion = longVersion === 0 ? shortVersion : longVersion;
  return { principal: { names, realm }, keyVersion, key: { type, value }, addedAt };
}

/** Returns the entries, or an error message. */
export function readKeytab(bytes: Buffer): KeytabEntry[] | string {
  if (bytes.length < 2) return 'it is empty';
  const reader = new BinaryReader(bytes);
  const version = reader.number(2);
  if (version !== fileVersion) return 'it is not a keytab';
  const entries: KeytabEntry[] = [];
  try {
    while (reader.left >= 4) {
      const length = reader.number(4) | 0;
      if (length === 0) break;
      // A negative length marks the hole left by a deleted entry.
      const record = reader.take(Math.abs(length));
      if (length > 0) entries.push(readEntry(new BinaryReader(record)));
    }
  } catch (error) {
    if (error instanceof FileEndsEarly) return 'it is cut off or damaged';
    throw error;
  }
  return entries;
}

/** Encodes a keytab like `ktutil`. */
export function keytabBytes(entries: readonly KeytabEntry[]): Buffer {
  const number = (value: number, bytes: 1 | 2 | 4): Buffer => {
    const buffer = Buffer.alloc(bytes);
    buffer.writeUIntBE(value, 0, bytes);
    return buffer;
  };
  const data = (value: Buffer | string): Buffer => {
    const content = Buffer.from(value as string, 'utf8');
    return Buffer.concat([number(content.length, 2), content]);
  };
  const records = entries.map(({ principal, key, keyVersion, addedAt }) =>
    Buffer.concat([
      number(principal.names.length, 2),
      data(principal.realm),
      ...principal.names.map(data),
      number(1, 4),
      number(addedAt, 4),
      number(keyVersion & 0xff, 1),
      number(key.type, 2),
      data(key.value),
      number(keyVersion, 4),
    ]),
  );
  return Buffer.concat([
    number(fileVersion, 2),
    ...records.flatMap((record) => [number(record.length, 4), record]),
  ]);
}

/** Returns the principal's newest key of each supported type, the highest version first. */
export function newestKeys(entries: readonly KeytabEntry[], principal: Principal): KeytabEntry[] {
  const own = entries.filter(
    (entry) => isSamePrincipal(entry.principal, principal) && findType(entry.key.type) !== undefined,
  );
  own.sort((one, other) => other.keyVersion - one.keyVersion);
  return own.filter((entry) => entry === own.find(({ key }) => key.type === entry.key.type));
}

export function principalsOf(entries: readonly KeytabEntry[]): string[] {
  return [...new Set(entries.map((entry) => formatPrincipal(entry.principal)))];
}

/** `version 3 (aes256-cts-hmac-sha1-96, aes128-cts-hmac-sha1-96)`. */
export function describeKeys(entries: readonly KeytabEntry[]): string {
  const byVersion = new Map<number, string[]>();
  for (const { keyVersion, key } of entries) byVersion.getOrInsert(keyVersion, []).push(typeName(key.type));
  return [...byVersion]
    .sort(([one], [other]) => one - other)
    .map(([version, types]) => `version ${version} (${types.join(', ')})`)
    .join(' and ');
}
