import type { Duplex } from 'node:stream';

/** Waits until a socket reports that it is open. When `signal` is aborted first, the socket is destroyed. */
export function untilOpen<Stream extends Duplex>(
  stream: Stream,
  event: 'connect' | 'secureConnect',
  signal: AbortSignal,
): Promise<Stream> {
  return new Promise((resolve, reject) => {
    const settle = (done: () => void): void => {
      signal.removeEventListener('abort', abort);
      stream.off(event, open).off('close', closed);
      done();
    };
    const abort = (): void => {
      stream.destroy();
      settle(() => reject(signal.reason as Error));
    };
    const open = (): void => settle(() => resolve(stream));
    const closed = (): void =>
      settle(() => reject(Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' })));
    stream.once(event, open).once('close', closed);
    // This listener stays, so that an error before the caller adds its own does not crash the process.
    stream.on('error', (error) => settle(() => reject(error)));
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort);
  });
}
