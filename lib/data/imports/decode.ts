import { gunzipSync } from 'node:zlib';
import { encodingOf, isGzip } from '@/lib/data/backup/text-lines';
import { guessEncoding, isMisreadGbk } from '@/lib/data/values/encodings';
import { rejectKnownFileTypes } from './formats/other-files';
import { unknownFormat } from './formats/unknown';
import { importError } from './imported';
import { windowsText } from './windows-text';

/** Decodes a text file: gzipped or not, UTF-8 or UTF-16, with or without a BOM, with any line endings. */

const unpackedBytesMax = 64 * 1_048_576;

function unpacked(file: Uint8Array): Uint8Array {
  if (!isGzip(file)) return file;
  try {
    return gunzipSync(file, { maxOutputLength: unpackedBytesMax });
  } catch (error) {
    const tooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
    throw importError(
      tooLarge ? `it has more than ${unpackedBytesMax} bytes when decompressed` : 'its gzip is damaged',
    );
  }
}

/** Decodes Latin-1, Java's encoding of .properties. Returns null if the bytes look like another encoding, such as GBK. */
function latinText(bytes: Uint8Array): string | null {
  const text = Buffer.from(bytes).toString('latin1');
  return guessEncoding(bytes) === 'windows-1252' && !/[\u0080-\u009f]/.test(text) ? text : null;
}

/** Decodes a legacy encoding of Windows or macOS, if the file type allows one. */
function otherText(bytes: Uint8Array, name: string): string {
  if (bytes.includes(0)) throw unknownFormat('it is not a text file');
  const latin = /\.properties(\.gz)?$/i.test(name) ? latinText(bytes) : null;
  if (latin !== null) return latin;
  if (/\.(csv|tsv|txt)(\.gz)?$/i.test(name)) return windowsText(bytes);
  throw importError('it is neither UTF-8 nor UTF-16; save it as UTF-8');
}

export function textOf(file: Uint8Array, name = ''): string {
  const bytes = unpacked(file);
  rejectKnownFileTypes(bytes);
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    if (!isMisreadGbk(text)) return text;
  } catch {
    // Not UTF-8.
  }
  return otherText(bytes, name);
}

export const linesOf = (text: string): string[] => text.split(/\r\n|\r|\n/);
