import { gunzipSync } from 'node:zlib';
import { encodingOf, isGzip } from '@/lib/data/backup/text-lines';
import { isMisreadGbk } from '@/lib/data/values/encodings';
import { rejectKnownFileTypes } from './formats/other-files';
import { unknownFormat } from './formats/unknown';
import { importError, type FileText } from './imported';
import { windowsText } from './windows-text';

/** Decodes a text file: gzipped or not, in Unicode or an encoding such as GBK, with or without a BOM, with any line endings. */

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

export function decodeFile(file: Uint8Array, name = ''): FileText {
  const bytes = unpacked(file);
  rejectKnownFileTypes(bytes);
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    if (encodingOf(bytes) !== 'utf-8' || !isMisreadGbk(text)) return { text };
  } catch {
    // Not UTF-8.
  }
  if (bytes.includes(0)) throw unknownFormat('it is not a text file');
  return windowsText(bytes, /\.(csv|tsv|txt)(\.gz)?$/i.test(name));
}

export const linesOf = (text: string): string[] => text.split(/\r\n|\r|\n/);
