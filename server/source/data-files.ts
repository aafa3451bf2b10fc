import path from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { isGzip } from '@/lib/data/backup/text-lines';
import { logMagic, snapshotMagic } from '@/lib/protocol/txn';
import { listNames, readAt, statOf } from '@/server/storage/blocking';
import type { DataFile } from '@/server/storage/files';
import { snappyMagic } from '@/server/storage/snappy';
import { SourceError } from './source';

/** Lists a folder's snapshots and logs, including those that someone has renamed or compressed. */

/** Inflating this much cannot exhaust the memory. */
const headBytes = 16_384;

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'it does not exist',
  ENOTDIR: 'it does not exist',
  EACCES: 'permission denied',
};

export function reading<Result>(file: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    const { code = '', message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    throw new SourceError(`${file} cannot be read: ${reasons[code] ?? message}.`, { cause: error });
  }
}

export function headOf(file: string): Buffer {
  const head = Buffer.alloc(headBytes);
  const read = () => readAt(file, head, 0);
  return head.subarray(0, reading(file, read));
}

/** A folder that cannot be read must not look like a lost one. */
export function namesIn(folder: string): readonly string[] {
  return reading(folder, () => {
    try {
      return listNames(folder);
    } catch (error) {
      if (/^(ENOENT|ENOTDIR)$/.test((error as NodeJS.ErrnoException).code ?? '')) return [];
      throw error;
    }
  });
}

export const isSnappy = (head: Buffer): boolean => head.subarray(0, snappyMagic.length).equals(snappyMagic);
export const isTar = (head: Buffer): boolean => head.toString('latin1', 257, 262) === 'ustar';
export const beginsWith = (head: Buffer, magic: number): boolean =>
  head.length >= 4 && head.readInt32BE(0) === magic;

/** Inflates as much as it can, because the file may be damaged soon after its start. */
export function inflated(head: Buffer): Buffer {
  for (let length = head.length; length > 0; length >>= 1) {
    try {
      return gunzipSync(head.subarray(0, length), { finishFlush: constants.Z_SYNC_FLUSH });
    } catch {
      // Try less.
    }
  }
  return Buffer.alloc(0);
}

/** The commands that write a file's content to standard output. */
export const unpackers = {
  gz: ['gzip', '-dc'],
  tar: ['tar', '-xOf'],
  tgz: ['tar', '-xzOf'],
  bz2: ['bzip2', '-dc'],
  xz: ['xz', '-dc'],
  zst: ['zstd', '-qdc'],
  lz4: ['lz4', '-dc'],
  zip: ['unzip', '-p'],
} as const;

const signatures = { bz2: '425a68', xz: 'fd377a585a00', zst: '28b52ffd', lz4: '04224d18', zip: '504b0304' };

export interface FoundFile extends DataFile {
  readonly kind: 'log' | 'snapshot';
  /** `blank` is empty, zeros or text under a name that no server writes, and so has no data. */
  readonly format: 'plain' | 'snappy' | keyof typeof unpackers | 'unknown' | 'blank';
  /** Every server reads it, if it is in the right folder. */
  readonly isRegular: boolean;
  readonly hasPrefix: boolean;
}

export const magicOf = ({ kind }: Pick<FoundFile, 'kind'>): number =>
  kind === 'log' ? logMagic : snapshotMagic;

/** Whether it can be read without being unpacked. */
export const isLoadable = ({ kind, format }: Pick<FoundFile, 'kind' | 'format'>): boolean =>
  format === 'plain' || (kind === 'snapshot' && (format === 'gz' || format === 'snappy'));

const isBlank = (head: Buffer): boolean => /^(\0*|[\t-\r -~\x80-\xff]*)$/.test(head.toString('latin1'));

function formatOf(head: Buffer, magic: number): FoundFile['format'] {
  if (beginsWith(head, magic)) return 'plain';
  if (isSnappy(head)) return 'snappy';
  if (isTar(head)) return 'tar';
  if (isGzip(head)) {
    const content = inflated(head);
    if (beginsWith(content, magic)) return 'gz';
    return isTar(content) ? 'tgz' : content.length > 0 && isBlank(content) ? 'blank' : 'unknown';
  }
  const start = head.toString('hex', 0, 6);
  const known = Object.entries(signatures).find(([, signature]) => start.startsWith(signature));
  return (known?.[0] as keyof typeof signatures | undefined) ?? (isBlank(head) ? 'blank' : 'unknown');
}

const namePattern = /^(.*[ ._-])?(log|snapshot)\.([0-9a-f]{1,16})([^0-9a-z].*)?$/is;
/** Servers and zkData write these themselves. */
const leftoverPattern = /^(\.|torn\.|before-\w+\.)/;

function foundFile(folder: string, name: string): FoundFile[] {
  const [, prefix, word, hex, suffix = ''] = namePattern.exec(name) ?? [];
  if (hex === undefined || leftoverPattern.test(name)) return [];
  const kind = word!.toLowerCase() as FoundFile['kind'];
  const zxid = BigInt.asIntN(64, BigInt(`0x${hex}`));
  const file = { path: path.join(folder, name), zxid, kind, hasPrefix: prefix !== undefined };
  const named = (suffix.toLowerCase().slice(1) || 'plain') as FoundFile['format'];
  const isNamedRight =
    !file.hasPrefix && (suffix === '' || (kind === 'snapshot' && /^\.(gz|snappy)$/i.test(suffix)));
  const format = formatOrNull(file);
  if (format === null && !isNamedRight) return [];
  // The loader reports damage, and files that cannot be opened.
  if (isNamedRight && [null, named, 'unknown', 'blank'].includes(format))
    return [{ ...file, format: named, isRegular: true }];
  return [{ ...file, format: format!, isRegular: false }];
}

/** Returns null for a folder, and for a file that a running server has just purged. */
function formatOrNull(file: Pick<FoundFile, 'path' | 'kind'>): FoundFile['format'] | null {
  try {
    return statOf(file.path).isFile() ? formatOf(headOf(file.path), magicOf(file)) : null;
  } catch (error) {
    const { code } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    return code === 'ENOENT' ? null : 'unknown';
  }
}

export const byZxid = (a: DataFile, b: DataFile): number => (a.zxid < b.zxid ? -1 : a.zxid > b.zxid ? 1 : 0);

/** Oldest first. A missing folder has none. */
export const dataFilesIn = (folder: string): FoundFile[] =>
  namesIn(folder)
    .flatMap((name) => foundFile(folder, name))
    .sort(byZxid);

export const hasNamesOf = (folder: string, kind: FoundFile['kind']): boolean =>
  namesIn(folder).some((name) => {
    const [, prefix, word] = namePattern.exec(name) ?? [];
    return prefix === undefined && word?.toLowerCase() === kind;
  });
