import { isAscii } from 'node:buffer';
import { createGunzip } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { BackupError } from './error';

/** Streams the lines of a text file: gzipped or not, in UTF-8 or as its byte order mark says, with any line endings. */

/** Enough for a byte order mark, or the signature of gzip. */
const probedBytes = 3;
/** A line holds one value in base64. The largest values that members are known to accept have about 100 MB. */
const lineCharsMax = 256 * 1_048_576;

/** Each chunk costs a trip to a worker thread, and becomes one batch of lines. */
const unpackedBytes = 98_304;

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** Yields the same bytes, with a first chunk that is long enough to detect the format. */
async function* withHead(chunks: Chunks): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | null = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (head === null) yield chunk;
    else {
      head = Buffer.concat([head, chunk]);
      if (head.length < probedBytes) continue;
      yield head;
      head = null;
    }
  }
  if (head !== null && head.length > 0) yield head;
}

async function* unpacked(packed: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const gunzip = createGunzip({ chunkSize: unpackedBytes });
  const drained = () =>
    new Promise<void>((resolve) => {
      const done = () => {
        gunzip.off('drain', done).off('close', done);
        resolve();
      };
      gunzip.on('drain', done).on('close', done);
    });
  const feed = async () => {
    for await (const chunk of packed) {
      if (gunzip.destroyed) return;
      if (!gunzip.write(chunk)) await drained();
    }
    gunzip.end();
  };
  feed().catch((error: unknown) => gunzip.destroy(error as Error));
  try {
    for await (const chunk of gunzip as AsyncIterable<Buffer>)
      for (let at = 0; at < chunk.length; at += unpackedBytes) yield chunk.subarray(at, at + unpackedBytes);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'Z_BUF_ERROR') throw new BackupError('it was cut off');
    if (code?.startsWith('Z_') === true) throw new BackupError('its gzip is damaged');
    throw error;
  } finally {
    gunzip.destroy();
  }
}

async function* texts(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: TextDecoder | null = null;
  /** The text is UTF-8, and the decoder is not inside a character. ASCII can then bypass it, which is much faster. */
  let isAfterAscii = false;
  try {
    for await (const chunk of bytes) {
      if (isAfterAscii && isAscii(chunk)) {
        yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString('latin1');
        continue;
      }
      decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8', { fatal: true });
      yield decoder.decode(chunk, { stream: true });
      isAfterAscii = decoder.encoding === 'utf-8' && (chunk.at(-1) ?? 0x80) < 0x80;
    }
    yield decoder?.decode() ?? '';
  } catch (error) {
    if (error instanceof TypeError)
      throw new BackupError(`it is not ${decoder?.encoding.toUpperCase()} text; save it as UTF-8`);
    throw error;
  }
}

/** Yields batches of lines without line endings. Text after the last line ending is a line, unless it is empty. */
export async function* readLineBatches(file: Chunks): AsyncGenerator<string[]> {
  const source = withHead(file);
  const first = await source.next();
  if (first.done === true) return;
  const all = (async function* () {
    try {
      yield first.value;
      yield* source;
    } finally {
      // Closes the file even if the consumer stops after the first chunk.
      await source.return(undefined);
    }
  })();
  const bytes = isGzip(first.value) ? withHead(unpacked(all)) : all;
  /** The parts of the unfinished line. */
  let open: string[] = [];
  let chars = 0;
  let endsInCr = false;
  for await (let text of texts(bytes)) {
    if (text === '') continue;
    // A CRLF can be split across two chunks.
    if (endsInCr && text.startsWith('\n')) text = text.slice(1);
    endsInCr = text.endsWith('\r');
    const parts = text.includes('\r') ? text.split(/\r\n|\r|\n/) : text.split('\n');
    const rest = parts.pop()!;
    if (parts.length > 0) {
      parts[0] = open.join('') + parts[0]!;
      open = [];
      chars = 0;
      yield parts;
    }
    open.push(rest);
    chars += rest.length;
    if (chars > lineCharsMax) throw new BackupError(`a line has more than ${lineCharsMax} characters`);
  }
  const last = open.join('');
  if (last !== '') yield [last];
}
