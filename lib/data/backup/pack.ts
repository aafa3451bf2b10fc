import { pipeline, Readable } from 'node:stream';
import { createGzip } from 'node:zlib';

/** The default level takes twice as long, for a file that is a little smaller. Each chunk costs a trip to a worker thread. */
const options = { level: 3, chunkSize: 262_144 };

/** Compresses text with gzip, with backpressure. An error of the source is thrown to the consumer. */
export function gzipText(text: AsyncIterable<string>): AsyncIterable<Buffer> {
  // The callback can ignore errors, because the consumer of the result gets them too.
  return pipeline(Readable.from(text), createGzip(options), () => undefined);
}
