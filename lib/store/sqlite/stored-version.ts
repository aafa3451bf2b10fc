import { closeSync, existsSync, openSync, readSync } from 'node:fs';

/**
 * Reads a database's `user_version` from its bytes (sqlite.org/fileformat.html). Even a read-only connection can create or
 * delete files beside the database. Do not call this while the process has the database open: closing a file drops its locks.
 */

const headerBytes = 100;
const logHeaderBytes = 32;
const frameHeaderBytes = 24;
const logMagic = { littleEndian: 0x377f0682, bigEndian: 0x377f0683 };

type Checksum = readonly [number, number];

const isPageSize = (bytes: number): boolean => bytes >= 512 && bytes <= 65_536 && (bytes & (bytes - 1)) === 0;

/** Checks the constant fields before and after the version, so that damage does not read as a version. */
function versionIn(page: Buffer): number | null {
  const isHeader =
    page.toString('latin1', 0, 16) === 'SQLite format 3\0' &&
    page.toString('hex', 21, 24) === '402020' &&
    page.readUInt32BE(56) <= 3 &&
    page.subarray(72, 92).every((byte) => byte === 0);
  return isHeader ? page.readInt32BE(60) : null;
}

function checksumOf(bytes: Buffer, isLittleEndian: boolean, [first, second]: Checksum): Checksum {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at < bytes.length; at += 8) {
    first = (first + view.getUint32(at, isLittleEndian) + second) >>> 0;
    second = (second + view.getUint32(at + 4, isLittleEndian) + first) >>> 0;
  }
  return [first, second];
}

const hasChecksum = (bytes: Buffer, at: number, [first, second]: Checksum): boolean =>
  bytes.readUInt32BE(at) === first && bytes.readUInt32BE(at + 4) === second;

/** Like SQLite's recovery, this stops at the first invalid frame, and ignores a transaction without a commit. */
function versionInLog(fd: number): number | null {
  const header = Buffer.alloc(logHeaderBytes);
  readSync(fd, header);
  const magic = header.readUInt32BE(0);
  const pageBytes = header.readUInt32BE(8);
  if (!Object.values(logMagic).includes(magic) || !isPageSize(pageBytes)) return null;
  const isLittleEndian = magic === logMagic.littleEndian;
  let checksum = checksumOf(header.subarray(0, 24), isLittleEndian, [0, 0]);
  if (!hasChecksum(header, 24, checksum)) return null;
  const salt = header.subarray(16, 24);
  const frame = Buffer.alloc(frameHeaderBytes + pageBytes);
  const page = frame.subarray(frameHeaderBytes);
  let written: number | null = null;
  let committed: number | null = null;
  while (readSync(fd, frame) === frame.length && frame.subarray(8, 16).equals(salt)) {
    checksum = checksumOf(page, isLittleEndian, checksumOf(frame.subarray(0, 8), isLittleEndian, checksum));
    if (!hasChecksum(frame, 16, checksum)) break;
    if (frame.readUInt32BE(0) === 1) written = versionIn(page);
    if (frame.readUInt32BE(4) !== 0) committed = written;
  }
  return committed;
}

function withFile<Result>(file: string, read: (fd: number) => Result): Result {
  const fd = openSync(file, 'r');
  try {
    return read(fd);
  } finally {
    closeSync(fd);
  }
}

/** Returns null if the file is empty or not a database. After a crash, only the write-ahead log may have the last migration. */
export function storedVersionOf(file: string): number | null {
  const header = Buffer.alloc(headerBytes);
  withFile(file, (fd) => readSync(fd, header));
  const version = versionIn(header);
  const log = `${file}-wal`;
  return version === null || !existsSync(log) ? version : (withFile(log, versionInLog) ?? version);
}
