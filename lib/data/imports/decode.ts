import { isAscii } from 'node:buffer';
import { gunzipSync } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { decodeAs } from '@/lib/base/decode-text';
import { encodingName, keepsAscii, type Encoding } from '@/lib/base/encodings';
import { isGzip } from '@/lib/data/backup/text-lines';
import { rejectKnownFileTypes } from './formats/other-files';
import { importError, storeInsteadError, type FileText } from './imported';

/** Decodes a text file, which may be gzipped: as its byte order mark says, or else as the user says, or else as UTF-8. */

const unpackedBytesMax = 64 * 1_048_576;

export interface DecodeOptions {
  /** For a text file without a byte order mark, and for the names that a zip does not mark as UTF-8. */
  readonly encoding?: Encoding | undefined;
  /** What errors call that option. */
  readonly encodingOption?: string | undefined;
}

export function unpacked(file: Uint8Array): Uint8Array {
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

/** UTF-16 without a byte order mark is often valid UTF-8, but no text begins with NUL. */
export function fileTextIn(bytes: Uint8Array, encoding: Encoding): string | null {
  const text = decodeAs(bytes, encoding);
  return text === null || text.slice(0, 2).includes('\0') ? null : text;
}

/** Finds the first line that is not ASCII and passes the test. The encoding must keep ASCII. */
export function findLine(
  bytes: Uint8Array,
  test: (line: Uint8Array) => boolean,
): { readonly line: number; readonly start: number } | null {
  let line = 1;
  for (let start = 0, end = 0; end <= bytes.length; end += 1) {
    if (end < bytes.length && bytes[end] !== 0x0a && bytes[end] !== 0x0d) continue;
    const own = bytes.subarray(start, end);
    if (!isAscii(own) && test(own)) return { line, start };
    if (bytes[end] !== 0x0d || bytes[end + 1] !== 0x0a) line += 1;
    start = end + 1;
  }
  return null;
}

export const encodingAdvice = ({ encodingOption = '“encoding”' }: DecodeOptions): string =>
  `set ${encodingOption} to its encoding, such as gbk, big5, shift_jis or iso-8859-1`;

export function decodeFile(file: Uint8Array, options: DecodeOptions = {}): FileText {
  const bytes = unpacked(file);
  rejectKnownFileTypes(bytes);
  const marked = getBOMEncoding(bytes);
  const encoding = marked ?? options.encoding ?? 'utf-8';
  const text = fileTextIn(bytes, encoding)?.replace(/^\ufeff/, '');
  if (text !== undefined) return { text, ...(/\P{ASCII}/u.test(text) && { encoding }) };
  const isByLine = keepsAscii(encoding) && !bytes.subarray(0, 2).includes(0);
  const bad = isByLine ? findLine(bytes, (line) => decodeAs(line, encoding) === null) : null;
  const advice =
    marked === null
      ? `; ${encodingAdvice(options)}, or save it as UTF-8`
      : ', although its byte order mark says so';
  throw storeInsteadError(`it is not ${encodingName(encoding)} text${advice}`, bad?.line);
}

export const linesOf = (text: string): string[] => text.split(/\r\n|\r|\n/);
