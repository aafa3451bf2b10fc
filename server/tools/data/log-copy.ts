import fs from 'node:fs';
import path from 'node:path';
import { isStream } from '@/lib/command/file-names';
import { withInput, type InputFile } from '@/lib/command/input-file';
import { onInterrupt } from '@/lib/command/interrupt';
import { OutputFile } from '@/lib/command/output-file';
import { fileHeaderBytes, txnHeaderBytes } from '@/lib/protocol/txn';
import { formatZxid } from '@/lib/protocol/zxid';
import { moveFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { adler32 } from '@/server/storage/adler32';
import { BlockingFile } from '@/server/storage/blocking';
import { StorageError } from '@/server/storage/errors';
import { lockFolder } from '@/server/storage/lock';
import { entryHeadBytes, entryMarker, logHeader, zxidOffsetInPayload } from '@/server/storage/log-format';
import type { LineOutput } from '@/lib/command/output';
import { holdData } from './hold-data';

/**
 * `zkData repair` copies a log with corrected checksums (Apache's TxnLogToolkit -r). `zkData chop` copies it up to a
 * transaction (LogChopper). The original is never modified. It is renamed only on request, and only while no server
 * uses its folder.
 */

const windowBytes = 1 << 20;

export interface CopyOptions {
  /** The new file, which must not exist, or a stream. Null puts it next to the original. */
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
function* entriesOf(
  { path: file, name }: InputFile,
  printError: (sentence: string) => void,
): Generator<Entry> {
  using open = new BlockingFile(file);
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
      return printError(`${name}: the entry at offset ${offset} is incomplete; the copy ends before it.`);
    at = whole;
    const bytes = window.bytes.subarray(at, at + entryHeadBytes + length + 1);
    const sum = BigInt(adler32(bytes, entryHeadBytes, entryHeadBytes + length));
    const isValid = bytes.readBigInt64BE(0) === sum;
    yield { zxid: bytes.readBigInt64BE(entryHeadBytes + zxidOffsetInPayload), offset, bytes, isValid };
    at += bytes.length;
  }
}

/** Yields a log with these entries. Nothing comes before the first of them has been read. */
function* logOf(entries: Iterable<Entry>): Generator<Buffer> {
  const pending = [logHeader()];
  let pendingBytes = 0;
  for (const { bytes } of entries) {
    pending.push(Buffer.from(bytes));
    pendingBytes += bytes.length;
    if (pendingBytes < windowBytes) continue;
    pendingBytes = 0;
    yield Buffer.concat(pending.splice(0));
  }
  yield Buffer.concat(pending);
}

/** It does not wait, so no signal is handled while the log has no name. */
function replace(file: string, copied: string, kept: string): void {
  try {
    // The copy has the log's permissions, so the server may be unable to read it unless it has the same owner.
    const { uid, gid } = fs.statSync(file);
    if (process.getuid?.() === 0) fs.chownSync(copied, uid, gid);
    moveFileNow(file, kept);
    moveFileNow(copied, file);
  } catch (error) {
    if (!fs.existsSync(file)) moveFileNow(kept, file);
    fs.rmSync(copied);
    throw error;
  }
  syncFolderNow(path.dirname(file));
}

/** Returns the entries to copy, or null if nothing is to be written. */
type Selection = (input: InputFile, messages: LineOutput) => Iterable<Entry> | null;

/** Returns the name of the copy and the place for messages, or null if `select` does. Only a success leaves a file. */
async function copy(
  given: string,
  suffix: string,
  options: CopyOptions,
  usual: LineOutput,
  select: Selection,
): Promise<{ readonly written: string; readonly out: LineOutput } | null> {
  const { isInPlace } = options;
  if (options.out === null && isStream(given))
    throw new StorageError(
      `${given} is not a plain file, so the copy needs --out, and cannot be made --in-place.`,
    );
  // A link stays, and its target is replaced.
  const file = isInPlace && fs.lstatSync(given).isSymbolicLink() ? fs.realpathSync(given) : given;
  const kept = path.join(path.dirname(file), `before-${suffix}.${path.basename(file)}`);
  using held = new DisposableStack();
  if (isInPlace) {
    held.use(onInterrupt(() => held.dispose()));
    for (const folder of new Set([given, file].map((one) => fs.realpathSync(path.dirname(one)))))
      held.adopt(
        lockFolder(folder, () => {}, 'command'),
        (lock) => lock.release(),
      );
    if (fs.existsSync(kept))
      throw new StorageError(`${kept} already exists, and ${file} would be renamed to it; move it away.`);
  } else held.use(await holdData(file));
  const mode = isInPlace ? fs.statSync(file).mode & 0o666 : 0o666;
  const into = new OutputFile(options.out ?? `${file}.${suffix}`, { mode, ifExists: 'move it away' });
  const out = into.messages(usual);
  return await withInput(file, async (input) => {
    const entries = select(input, out);
    if (entries === null) return null;
    await into.write(logOf(entries));
    if (isInPlace) replace(file, into.target!, kept);
    return { written: isInPlace ? given : into.name, out };
  });
}

/** Copies every complete entry with a recomputed checksum. Corrupt data can no longer be detected afterwards. */
export async function repairLog(
  file: string,
  options: CopyOptions,
  usual: LineOutput,
  printError: (sentence: string) => void,
): Promise<void> {
  let entries = 0;
  let repairedCount = 0;
  const made = await copy(file, 'repaired', options, usual, function* (input, out) {
    for (const entry of entriesOf(input, printError)) {
      const { zxid, offset, bytes, isValid } = entry;
      entries += 1;
      if (!isValid) {
        repairedCount += 1;
        bytes.writeBigInt64BE(BigInt(adler32(bytes, entryHeadBytes, bytes.length - 1)), 0);
        out.line(`The checksum of transaction ${formatZxid(zxid)} at offset ${offset} is repaired.`);
      }
      yield entry;
    }
  });
  made?.out.line(`${made.written}: ${entries} transactions, ${repairedCount} checksums repaired.`);
}

/** Copies the log up to and including `last`. Returns false and writes nothing if that zxid is not found. */
export async function chopLog(
  file: string,
  last: bigint,
  options: CopyOptions,
  usual: LineOutput,
  printError: (sentence: string) => void,
): Promise<boolean> {
  let entries = 0;
  // A pipe cannot take back what it got, so the transaction is found first.
  const made = await copy(file, 'chopped', options, usual, (input) => {
    for (const { zxid, offset, isValid } of entriesOf(input, printError)) {
      if (!isValid)
        throw new StorageError(
          `${input.name} is damaged: the checksum of transaction ${formatZxid(zxid)} at offset ${offset} does not match. Choose an earlier zxid, or repair the log first.`,
        );
      entries += 1;
      if (zxid === last) return entriesOf(input, printError).take(entries);
    }
    printError(`${input.name} holds no transaction ${formatZxid(last)}: nothing is written.`);
    return null;
  });
  made?.out.line(`${made.written}: ${entries} transactions up to ${formatZxid(last)}.`);
  return made !== null;
}
