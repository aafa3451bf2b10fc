import { getBOMEncoding, type TextDecoder as StandardDecoder } from '@exodus/bytes/encoding-lite.js';
import { encodingName, type Encoding } from './encodings';

/** A file is UTF-8, or what its byte order mark says. Neither needs a table, so the server's bundle has none. */

/** The platform's own. This folder is compiled without the types of Node and of the DOM. */
declare const TextDecoder: typeof StandardDecoder;

export type FileDecoder = (bytes: Uint8Array) => string;

/** The message follows the file's name in a sentence. It never quotes the text, which may be a secret. */
export class FileEncodingError extends Error {
  override readonly name = 'FileEncodingError';
  readonly reason: string;

  constructor(
    readonly line: number,
    encoding: Encoding,
  ) {
    const reason = `the text is not ${encodingName(encoding)}; save the file as UTF-8`;
    super(`line ${line}: ${reason}`);
    this.reason = reason;
  }
}

/** Also finds it in an error that has added the file's name. */
export const encodingErrorIn = (error: unknown): FileEncodingError | null =>
  [error, (error as Error).cause].find((one) => one instanceof FileEncodingError) ?? null;

const lineAfter = (text: string): number => text.split(/\r\n?|\n/).length;

function textBeforeError(bytes: Uint8Array, encoding: Encoding): string {
  const decoder = new TextDecoder(encoding, { fatal: true });
  let text = '';
  try {
    for (const at of bytes.keys()) text += decoder.decode(bytes.subarray(at, at + 1), { stream: true });
  } catch {
    // The decoder does not report the position.
  }
  return text;
}

/** Strips the byte order mark. Throws a `FileEncodingError`. */
export const fileText: FileDecoder = (bytes) => {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new FileEncodingError(lineAfter(textBeforeError(bytes, encoding)), encoding);
  }
  // UTF-16 without its mark can be valid UTF-8, with a zero beside each letter.
  if (text.includes('\0')) throw new FileEncodingError(lineAfter(text.split('\0', 1)[0]!), encoding);
  return text;
};

/**
 * For files that Java, OpenSSL or ssh read too, such as JAAS and PEM files. They accept a comment in any encoding, so
 * invalid bytes become U+FFFD, as in Java.
 */
export const foreignText: FileDecoder = (bytes) =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);
