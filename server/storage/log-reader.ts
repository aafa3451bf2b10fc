import { fileHeaderBytes, txnHeaderBytes } from '@/lib/protocol/txn';
import { adler32 } from './adler32';
import type { Disk } from './disk';
import { recoveryAdvice, StorageError } from './errors';
import { FileWindow, readFile, type FileWork } from './file-window';
import { heldFile } from './held-files';
import { entryHeadBytes, entryMarker, logHeader, zxidOffsetInPayload } from './log-format';

/**
 * Reads one log file, and decides whether an unreadable tail is a torn write or damage.
 *
 * A batch is acknowledged only after all its bytes, including each entry's marker 'B', are on disk, in space that was
 * zero before. So an entry was certainly never acknowledged if only zeros (or the end of the file) follow from its
 * marker's position on. Such a torn tail is dropped silently, as in Apache. In the newest file, an entry may also
 * belong to the batch that was being written when the power failed. Its sectors reach the disk in any order, so some
 * are still zero while later ones are written (see `isTornBatch`). Anything else that is unreadable (a wrong checksum
 * with a marker, an invalid length, bytes after a small gap of zeros) could be an acknowledged write that the disk
 * lost, and hides the entries after it. The server then refuses to start, and names the file and offset. Apache also
 * rejects wrong checksums, but silently ends a file at a wrong marker or a gap.
 *
 * Apache's learners log the transactions received before UPTODATE twice in one file (Learner.syncWithLeader). Apache
 * replays both copies. This reader skips the second, which has the same result.
 */

/** A server handles other events between two reads, so this limits how long it parses at a time. */
const windowBytes = 64 << 10;
/** The unit that a disk writes atomically. */
const sectorBytes = 512;
/** Larger than one batch (see log-writer). It limits how far back an entry can be considered torn. */
const tornBytesMax = 8 << 20;
/** A checksum is never zero, so an entry that begins with this many zeros was not written. */
const unwrittenZeros = 8;

export interface LogEnd {
  readonly entries: number;
  /** The number of entries skipped as duplicates of earlier ones in the file. */
  readonly repeats: number;
  /** The offset at which the next entry would begin. */
  readonly offset: number;
  /** Whether part of an entry, written but never acknowledged, follows `offset`. */
  readonly isTorn: boolean;
  /** The tail only looks torn (see `isTornBatch`), so the bytes after `offset` are worth keeping for inspection. */
  readonly isGuess: boolean;
}

/** Gets an entry's payload, which is valid only during the call, and its end offset. */
export type EntryVisitor = (payload: Buffer, zxid: bigint, endOffset: number) => void;

/**
 * Calls `visit` for each entry. Throws a StorageError if the file is damaged. `isNewest` means that no later file
 * exists, so the tail may be an unacknowledged batch.
 */
export function readLogOn(disk: Disk, file: string, visit: EntryVisitor, isNewest: boolean): Promise<LogEnd> {
  return readFile(disk, file, logReading(file, visit, isNewest));
}

export function* logReading(file: string, visit: EntryVisitor, isLast: boolean): FileWork<LogEnd> {
  const isNewest = isLast && heldFile(file)?.isAppended !== true;
  const window = new FileWindow(file, windowBytes, yield 'size');
  const header = yield* readHeader(window, isNewest);
  if (header === 'whole') return yield* readGrowingEntries(window, visit, isNewest);
  const isTorn = header === 'torn';
  return { entries: 0, repeats: 0, offset: isTorn ? 0 : fileHeaderBytes, isTorn, isGuess: isTorn };
}

/** Returns 'missing' if the file was created but never written, and 'torn' if its first batch is incomplete. */
function* readHeader(window: FileWindow, isNewest: boolean): FileWork<'whole' | 'missing' | 'torn'> {
  const expected = logHeader();
  const at = yield* window.ensure(0, fileHeaderBytes);
  if (at === 0 && window.bytes.compare(expected, 0, 4, 0, 4) === 0) return 'whole';
  const written = (yield* window.lastNonZeroFrom(0)) + 1;
  if (written <= fileHeaderBytes && (yield* window.seek(0, written)) === 0) {
    if (window.bytes.compare(expected, 0, written, 0, written) === 0) return 'missing';
  }
  if (isNewest && (yield* isTornBatch(window, 0, fileHeaderBytes))) return 'torn';
  throw new StorageError(`${window.file} is not a transaction log: it does not begin with "ZKLG".`, {
    exception: magicException(window.file),
  });
}

/** Apache's exception for a file that is not a transaction log. */
export const magicException = (file: string): string =>
  `IOException: Transaction log: ${file} has invalid magic number`;

interface Position {
  readonly offset: number;
  readonly entries: number;
  readonly repeats: number;
  readonly isNewest: boolean;
}

/** The entries that have been read. */
interface Progress {
  entries: number;
  repeats: number;
  newest: bigint | null;
}

class DamagedEntry extends StorageError {
  offset = 0;
}

/**
 * A log that is not held, such as a recorder's, may grow between two reads, which looks like damage. Damage is reported
 * only for bytes behind the entry, and a writer appends in order. So the second reading has the entry's whole head, the
 * third has the whole entry, and only that one counts.
 */
function* readGrowingEntries(window: FileWindow, visit: EntryVisitor, isNewest: boolean): FileWork<LogEnd> {
  const progress: Progress = { entries: 0, repeats: 0, newest: null };
  let rereadAt = -1;
  let readings = 0;
  for (let at = fileHeaderBytes; ; at = 0)
    try {
      return yield* readEntries(window, at, progress, visit, isNewest);
    } catch (error) {
      if (!isNewest || !(error instanceof DamagedEntry)) throw error;
      readings = error.offset === rereadAt ? readings + 1 : 1;
      if (readings === 3) throw error;
      rereadAt = error.offset;
      yield* window.seek(rereadAt, entryHeadBytes);
    }
}

/** `from` is an index in the window. */
function* readEntries(
  window: FileWindow,
  from: number,
  progress: Progress,
  visit: EntryVisitor,
  isNewest: boolean,
): FileWork<LogEnd> {
  let at = from;
  for (;;) {
    const head = window.has(at, entryHeadBytes) ? at : yield* window.ensure(at, entryHeadBytes);
    const { entries, repeats, newest } = progress;
    const position: Position = { offset: window.base + Math.max(head, 0), entries, repeats, isNewest };
    if (head < 0) return yield* endOfLog(window, position, window.base + window.filled);
    at = head;
    const crc = window.bytes.readBigInt64BE(at);
    const length = window.bytes.readInt32BE(at + 8);
    if (length < 0)
      return yield* unreadable(window, position, position.offset + entryHeadBytes, `its length is ${length}`);
    const markerOffset = position.offset + entryHeadBytes + length;
    if (length === 0) return yield* endOfLog(window, position, markerOffset);
    const entryBytes = entryHeadBytes + length + 1;
    const start = window.has(at, entryBytes) ? at : yield* window.ensure(at, entryBytes);
    if (start < 0) return yield* endOfLog(window, position, markerOffset);
    at = start;
    const end = at + entryHeadBytes + length;
    if (window.bytes[end] !== entryMarker) return yield* endOfLog(window, position, markerOffset);
    const summed = BigInt(adler32(window.bytes, at + entryHeadBytes, end));
    if (summed !== crc) {
      if (isNewest && (yield* isTornChecksum(window, position.offset, crc, summed)))
        return { entries, repeats, offset: position.offset, isTorn: true, isGuess: true };
      return yield* unreadable(window, position, markerOffset, wrongChecksum);
    }
    if (length < txnHeaderBytes)
      throw damage(window.file, position.offset, `${length} bytes are too few for a transaction`);
    const zxid = window.bytes.readBigInt64BE(at + entryHeadBytes + zxidOffsetInPayload);
    if (newest !== null && zxid <= newest) {
      progress.repeats += 1;
    } else {
      progress.newest = zxid;
      visit(window.bytes.subarray(at + entryHeadBytes, end), zxid, markerOffset + 1);
    }
    progress.entries += 1;
    at = end + 1;
  }
}

/** Handles an incomplete entry. The end is clean or torn if only zeros follow from `markerOffset` on. */
function* endOfLog(window: FileWindow, position: Position, markerOffset: number): FileWork<LogEnd> {
  const { offset, entries, repeats } = position;
  const stray = yield* window.nonZeroFrom(markerOffset);
  if (stray >= 0) {
    const what = `it is incomplete, yet more bytes follow at offset ${stray}`;
    return yield* unreadable(window, position, markerOffset, what);
  }
  const isTorn = (yield* window.nonZeroFrom(offset)) >= 0;
  if (isTorn && (yield* hasCorruptLength(window, offset))) {
    throw damage(window.file, offset, 'its length is wrong, but the rest of it is intact');
  }
  return { entries, repeats, offset, isTorn, isGuess: false };
}

/** Handles an unreadable entry: either a batch in the newest file that a power loss tore, or damage. */
function* unreadable(
  window: FileWindow,
  position: Position,
  markerOffset: number,
  what: string,
): FileWork<LogEnd> {
  const { offset, entries, repeats, isNewest } = position;
  if (!isNewest || !(yield* isTornBatch(window, offset, markerOffset)))
    throw damage(window.file, offset, what);
  return { entries, repeats, offset, isTorn: true, isGuess: true };
}

/**
 * Whether the entry between `offset` and `markerOffset` has a whole sector that is still zero, and the data after it
 * fits into one batch. A flipped bit or an overwritten sector does not match this pattern.
 */
function* isTornBatch(window: FileWindow, offset: number, markerOffset: number): FileWork<boolean> {
  const length = (yield* window.lastNonZeroFrom(offset)) + 1 - offset;
  if (length > tornBytesMax || (yield* window.seek(offset, length)) < 0) return false;
  const zeros = Buffer.alloc(sectorBytes);
  const stop = Math.min(markerOffset + 1 - offset, length);
  for (let from = 0; from < stop;) {
    const to = from + sectorBytes - ((offset + from) % sectorBytes);
    const end = Math.min(to, length);
    const isUnwritten = zeros.compare(window.bytes, from, end, 0, end - from) === 0;
    if (isUnwritten && to - from >= (from === 0 ? unwrittenZeros : sectorBytes)) return true;
    from = to;
  }
  return false;
}

/** Whether the checksum at `offset` crosses a sector boundary, and only its first part is still zero. */
function* isTornChecksum(
  window: FileWindow,
  offset: number,
  stored: bigint,
  summed: bigint,
): FileWork<boolean> {
  const before = sectorBytes - (offset % sectorBytes);
  if (before >= unwrittenZeros || stored !== BigInt.asUintN(8 * (unwrittenZeros - before), summed))
    return false;
  return (yield* window.lastNonZeroFrom(offset)) - offset < tornBytesMax;
}

/**
 * Whether the bytes after the entry's head form a complete entry of another length, with a marker and a matching
 * checksum. If so, the entry was written in full and the disk corrupted its length.
 */
function* hasCorruptLength(window: FileWindow, offset: number): FileWork<boolean> {
  const end = (yield* window.lastNonZeroFrom(offset)) + 1;
  const available = end - offset;
  if (available <= entryHeadBytes || (yield* window.seek(offset, available)) < 0) return false;
  const { bytes } = window;
  const crc = bytes.readBigInt64BE(0);
  let summed = 1;
  for (let from = entryHeadBytes; ;) {
    const marker = bytes.indexOf(entryMarker, from);
    if (marker < 0 || marker >= available) return false;
    summed = adler32(bytes, from, marker, summed);
    if (BigInt(summed) === crc) return true;
    summed = adler32(bytes, marker, marker + 1, summed);
    from = marker + 1;
  }
}

const wrongChecksum = 'its checksum does not match its bytes';

/** It advises no command that cuts the file: a server may append acknowledged writes before someone runs it. */
function damage(file: string, offset: number, what: string): StorageError {
  const error = new DamagedEntry(
    `${file} is damaged: the entry at offset ${offset} cannot be read (${what}), and it may have been acknowledged. A server that still runs has the data in memory, so back it up before you stop it. A member can get the data from the others. ${recoveryAdvice}`,
    { exception: what === wrongChecksum ? 'IOException: CRC check failed' : undefined },
  );
  return Object.assign(error, { offset });
}
