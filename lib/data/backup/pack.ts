import { pipeline, Readable } from 'node:stream';
import { createGzip } from 'node:zlib';

/** Compresses text with gzip, with backpressure. An error of the source is thrown to the consumer. */
export function gzipText(text: AsyncIterable<string>): AsyncIterable<Buffer> {
  // The callback can ignore errors, because the consumer of the result gets them too.
  return pipeline(Readable.from(text), createGzip(), () => undefined);
}
