import { constants, createGunzip, createGzip } from 'node:zlib';
import type { SnapshotCompression } from './files';
import { SnappyWriter } from './snappy';

/** A streaming compressor. `add` and `end` return the buffers that are ready to be written. */
export interface Compressor {
  add(bytes: Buffer): Promise<readonly Buffer[]>;
  end(): Promise<readonly Buffer[]>;
}

export function compressorFor(compression: SnapshotCompression): Compressor | null {
  if (compression === 'none') return null;
  return compression === 'gz' ? gzipCompressor() : snappyCompressor();
}

function gzipCompressor(): Compressor {
  const gzip = createGzip();
  let ready: Buffer[] = [];
  gzip.on('data', (chunk: Buffer) => ready.push(chunk));
  const taken = (): Buffer[] => {
    const chunks = ready;
    ready = [];
    return chunks;
  };
  return {
    async add(bytes) {
      await new Promise<void>((resolve, reject) =>
        gzip.write(bytes, (error) => (error ? reject(error) : resolve())),
      );
      return taken();
    },
    async end() {
      await new Promise<void>((resolve, reject) => {
        gzip.once('error', reject);
        gzip.once('end', resolve);
        gzip.end();
      });
      return taken();
    },
  };
}

function snappyCompressor(): Compressor {
  const writer = new SnappyWriter();
  return {
    add: (bytes) => Promise.resolve(writer.add(bytes)),
    end: () => Promise.resolve(writer.end()),
  };
}

/** zlib drops the output of a step that fails, so steps are short. */
const salvageStepBytes = 1_024;
const gzipTrailerBytes = 8;

/** Yields all that can be inflated, and ends silently at a cut or at damage. A stream would drop what it has buffered. */
export async function* gunzipUntilDamage(packed: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const gunzip = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH });
  const ready: Buffer[] = [];
  let stepDone = (): void => {};
  gunzip.on('data', (chunk: Buffer) => ready.push(chunk)).on('error', () => stepDone());
  try {
    for await (const chunk of packed) {
      for (let at = 0; at < chunk.length && !gunzip.destroyed;) {
        // The trailer has a step of its own, so that a wrong checksum costs nothing before it.
        const left = chunk.length - at;
        const step = left > gzipTrailerBytes ? Math.min(left - gzipTrailerBytes, salvageStepBytes) : left;
        await new Promise<void>((resolve) => {
          stepDone = resolve;
          gunzip.write(chunk.subarray(at, (at += step)), () => resolve());
        });
        yield* ready.splice(0);
      }
    }
    await new Promise((resolve) => setImmediate(resolve));
    yield* ready.splice(0);
  } finally {
    gunzip.destroy();
  }
}
