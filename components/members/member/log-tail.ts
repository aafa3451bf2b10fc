import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { logTailChars } from '@/lib/api/limits';

/** Small, because a compressed chunk expands about twenty times in memory. */
const chunkBytes = 65_536;

/** Returns the end of a text, from the start of a line. */
export function tailOf(text: string): string {
  if (text.length <= logTailChars) return text;
  const tail = text.slice(-logTailChars);
  return tail.slice(tail.indexOf('\n') + 1);
}

/** Reads the end of a log file. It may be compressed with gzip, or in UTF-16 as PowerShell redirects output. */
export async function fileTail(file: Blob): Promise<string> {
  const head = new Uint8Array(await file.slice(0, 3).arrayBuffer());
  const isGzip = head[0] === 0x1f && head[1] === 0x8b;
  // An even offset keeps the byte pairs of UTF-16 together.
  const start = Math.max(0, 2 * Math.floor(file.size / 2) - 4 * logTailChars);
  // A log is only shown, and its tail may begin inside a character, so invalid bytes become U+FFFD.
  const decoder = new TextDecoder(getBOMEncoding(head) ?? 'utf-8');
  let text = '';
  const add = (bytes: Uint8Array): void => {
    text += decoder.decode(bytes, { stream: true });
    if (text.length > 4 * logTailChars) text = text.slice(-2 * logTailChars);
  };
  const gunzip = isGzip ? new (await import('fflate')).Gunzip(add) : null;
  for (let at = isGzip ? 0 : start; at < file.size; at += chunkBytes) {
    const bytes = new Uint8Array(await file.slice(at, at + chunkBytes).arrayBuffer());
    if (gunzip === null) add(bytes);
    else gunzip.push(bytes, at + chunkBytes >= file.size);
  }
  return tailOf(text);
}
