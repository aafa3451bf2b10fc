import type { Writable } from 'node:stream';

export type Pieces = Iterable<string> | AsyncIterable<string>;

/** Writes lazily with backpressure, yielding between pieces. Resolves with whether the connection stayed open. */
export async function sendPieces(out: Writable, pieces: Pieces): Promise<boolean> {
  for await (const piece of pieces) {
    if (out.destroyed) return false;
    await sendPiece(out, piece);
    if (out.destroyed) return false;
  }
  return true;
}

/** Resolves when the next piece may be written, or the stream has closed. */
function sendPiece(out: Writable, piece: string): Promise<void> {
  return new Promise((resolve) => {
    if (out.write(piece)) return void setImmediate(resolve);
    const done = (): void => {
      out.off('drain', done).off('close', done);
      resolve();
    };
    out.on('drain', done).on('close', done);
  });
}
