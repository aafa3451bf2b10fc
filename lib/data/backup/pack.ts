import { pipeline, Readable } from 'node:stream';
import { createGzip } from 'node:zlib';

/** Text packed by gzip, as fast as it is taken; a failure of the text is thrown here. */
export function packed(text: AsyncIterable<string>): AsyncIterable<Buffer> {
  // Its callback is told what the reader of the result is told as well.
  return pipeline(Readable.from(text), createGzip(), () => undefined);
}
