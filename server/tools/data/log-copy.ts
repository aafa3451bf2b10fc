import fs from 'node:fs';
import path from 'node:path';
import { fileHeaderBytes, txnHeaderBytes } from '@/lib/protocol/txn';
import { formatZxid } from '@/lib/protocol/zxid';
import { syncFolderNow } from '@/lib/store/files/durable-file';
import { adler32 } from '@/server/storage/adler32';
import { BlockingFile } from '@/server/storage/blocking';
import { diskError, StorageError } from '@/server/storage/errors';
import { lockFolder } from '@/server/storage/lock';
import { entryHeadBytes, entryMarker, logHeader, zxidOffsetInPayload } from '@/server/storage/log-format';
import type { LineOutput } from '@/lib/command/output';

/**
 * `zkData repair` copies a log with corrected checksums (Apache's TxnLogToolkit -r). `zkData chop` copies it up to a
 * transaction (LogChopper). The original is never modified. It is renamed only on request, and only while no server
 * uses its folder.
 */

const windowBytes = 1 << 20;

export interface CopyOptions {
  /** The new file, which must not exist. Null puts it next to the original. */
  readonly out: string | null;
  /** Whether the copy replaces the original, which is kept under a name that no server reads. */
  readonly isInPlace: boolean;
}

interface Entry {
  readonly zxid: bigint;
  readonly offset: number;
  /** The header, payload and marker. A view that is valid only until the next entry. */
  readonly bytes: Buffer;
  readonly isValid: boolean;
}

/** Yields the entries up to the end, the zero padding or an incomplete entry, which is reported to `printError`. */
function* entriesOf(file: string, printError: (sentence: string) => void): Generator<Entry> {
  const open = new BlockingFile(file);
  try {
    const window = open.window(windowBytes);
    let at = open.ensure(window, 0, fileHeaderBytes);
    if (at < 0 || window.bytes.compare(logHeader(), 0, 4, 0, 4) !== 0)
      throw new StorageError(`${file} is not a transaction log: it does not begin with "ZKLG".`);
    at += fileHeaderBytes;
    for (;;) {
      at = open.ensure(window, at, entryHeadBytes);
      if (at < 0) return;
      const offset = window.base + at;
      const length = window.bytes.readInt32BE(at + 8);
      if (length === 0) return;
      const whole = length < txnHeaderBytes ? -1 : open.ensure(window, at, entryHeadBytes + length + 1);
      if (whole < 0 || window.bytes[whole + entryHeadBytes + length] !== entryMarker)
        return printError(`${file}: the entry at offset ${offset} is incomplete; the copy ends before it.`);
      at = whole;
      const bytes = window.bytes.subarray(at, at + entryHeadBytes + length + 1);
      const sum = BigInt(adler32(bytes, entryHeadBytes, entryHeadBytes + length));
      const isValid = bytes.readBigInt64BE(0) === sum;
      yield { zxid: bytes.readBigInt64BE(entryHeadBytes + zxidOffsetInPayload), offset, bytes, isValid };
      at += bytes.length;
    }
  } finally {
    open.close();
  }
}

class NewLog {
  private readonly fd: number;
  private readonly pending: Buffer[] = [logHeader()];
  private pendingBytes = fileHeaderBytes;

  constructor(readonly file: string) {
    try {
      this.fd = fs.openSync(file, 'wx');
    } catch (error) {
      throw diskError('Creating', file, error);
    }
  }

  add(entry: Buffer): void {
    this.pending.push(Buffer.from(entry));
    this.pendingBytes += entry.length;
    if (this.pendingBytes >= windowBytes) this.flush();
  }

  private flush(): void {
    const bytes = Buffer.concat(this.pending.splice(0));
    this.pendingBytes = 0;
    for (let from = 0; from < bytes.length;) from += fs.writeSync(this.fd, bytes, from);
  }

  finish(): void {
    this.flush();
    fs.fsyncSync(this.fd);
  }

  close(): void {
    fs.closeSync(this.fd);
  }
}

function replace(file: string, copied: string, kept: string): void {
  fs.renameSync(file, kept);
  try {
    fs.renameSync(copied, file);
  } catch (error) {
    fs.renameSync(kept, file);
    throw error;
  }
}

/** Writes the copy with `fill`, and returns its name. Returns null if `fill` returns false. Only a success leaves a file. */
function copy(
  file: string,
  suffix: string,
  options: CopyOptions,
  fill: (into: NewLog) => boolean,
): string | null {
  const lock = options.isInPlace ? lockFolder(path.dirname(path.resolve(file)), () => {}) : null;
  try {
    const kept = path.join(path.dirname(file), `before-${suffix}.${path.basename(file)}`);
    if (options.isInPlace && fs.existsSync(kept))
      throw new StorageError(`${kept} already exists, and ${file} would be renamed to it; move it away.`);
    const into = new NewLog(options.out ?? `${file}.${suffix}`);
    let written: string | null = null;
    try {
      try {
        if (!fill(into)) return null;
        into.finish();
      } finally {
        into.close();
      }
      if (options.isInPlace) replace(file, into.file, kept);
      written = options.isInPlace ? file : into.file;
    } finally {
      if (written === null) fs.rmSync(into.file, { force: true });
    }
    syncFolderNow(path.dirname(written));
    return written;
  } finally {
    lock?.release();
  }
}

/** Copies every complete entry with a recomputed checksum. Corrupt data can no longer be detected afterwards. */
export function repairLog(
  file: string,
  options: CopyOptions,
  out: LineOutput,
  printError: (sentence: string) => void,
): void {
  let entries = 0;
  let repairedCount = 0;
  const written = copy(file, 'repaired', options, (into) => {
    for (const { zxid, offset, bytes, isValid } of entriesOf(file, printError)) {
      entries += 1;
      if (!isValid) {
        repairedCount += 1;
        bytes.writeBigInt64BE(BigInt(adler32(bytes, entryHeadBytes, bytes.length - 1)), 0);
        out.line(`The checksum of transaction ${formatZxid(zxid)} at offset ${offset} is repaired.`);
      }
      into.add(bytes);
    }
    return true;
  });
  out.line(`${written}: ${entries} transactions, ${repairedCount} checksums repaired.`);
}

/** Copies the log up to and including `last`. Returns false and writes nothing if that zxid is not found. */
export function chopLog(
  file: string,
  last: bigint,
  options: CopyOptions,
  out: LineOutput,
  printError: (sentence: string) => void,
): boolean {
  let entries = 0;
  const written = copy(file, 'chopped', options, (into) => {
    for (const { zxid, offset, bytes, isValid } of entriesOf(file, printError)) {
      if (!isValid)
        throw new StorageError(
          `${file} is damaged: the checksum of transaction ${formatZxid(zxid)} at offset ${offset} does not match. Choose an earlier zxid, or repair the log first.`,
        );
      entries += 1;
      into.add(bytes);
      if (zxid === last) return true;
    }
    return false;
  });
  if (written !== null) out.line(`${written}: ${entries} transactions up to ${formatZxid(last)}.`);
  else printError(`${file} holds no transaction ${formatZxid(last)}: nothing is written.`);
  return written !== null;
}
