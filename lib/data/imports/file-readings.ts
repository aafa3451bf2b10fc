import { isAscii, isUtf8 } from 'node:buffer';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { isApiError } from '@/lib/api/errors';
import type { FileReadings } from '@/lib/api/transfer';
import { isBackup } from '@/lib/data/backup/read';
import { readingsOf } from '@/lib/data/values/readings';
import { fileTextIn, findLine, unpacked } from './decode';
import { headOf, wholeOf, type ImportFile } from './file-parts';
import { rejectKnownFileTypes } from './formats/other-files';
import { isZip, unmarkedNames } from './formats/zip';

/** Shows a file's text in each encoding in which it is valid, so that a person can choose one. */

const sampleBytes = 262_144;

/** Begins with the first line that is not UTF-8, or else not ASCII, and ends between two characters. */
function sampleOf(bytes: Uint8Array): Uint8Array {
  // The lines of UTF-16 do not begin at every byte.
  if (bytes.includes(0)) return bytes.subarray(0, sampleBytes);
  const { start = 0 } = findLine(bytes, (line) => !isUtf8(line)) ?? findLine(bytes, () => true) ?? {};
  const rest = bytes.subarray(start);
  // In all encodings that keep ASCII, a byte below that of `0` is a whole character.
  const end = rest.subarray(sampleBytes).findIndex((byte) => byte < 0x30);
  return end < 0 ? rest : rest.subarray(0, sampleBytes + end);
}

async function readingsIn(file: Uint8Array, language: string): Promise<FileReadings | null> {
  const of = isZip(file) ? 'names' : 'text';
  const bytes = of === 'names' ? await unmarkedNames(Buffer.from(file)) : unpacked(file);
  rejectKnownFileTypes(bytes);
  if (getBOMEncoding(bytes) !== null) return null;
  const isValid = fileTextIn(bytes, 'utf-8') !== null;
  if (isValid && isAscii(bytes)) return null;
  const hasZeros = bytes.includes(0);
  // Line breaks have a zero in UTF-16, and most other bytes are valid there by chance.
  const readings = readingsOf(sampleOf(bytes), language).filter(
    ({ encoding }) => hasZeros || !encoding.startsWith('utf-16'),
  );
  return readings.length === 0 ? null : { of, isUtf8: isValid, readings };
}

/** Returns null if there is nothing to choose. If the file cannot be read at all, its import says why. */
export async function fileReadings(file: ImportFile, language: string): Promise<FileReadings | null> {
  if (await isBackup([await headOf(file)])) return null;
  try {
    return await readingsIn(await wholeOf(file), language);
  } catch (error) {
    if (isApiError(error, 'BAD_REQUEST')) return null;
    throw error;
  }
}
