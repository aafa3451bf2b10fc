import { connect, createServer } from 'node:net';
import type { Log } from './log';

/**
 * Windows has no signal that asks a background process to stop, so `zkServer stop` writes to the server's named pipe.
 * Everyone may open such a pipe for reading, but only its owner and administrators can write to it.
 */

const request = 'stop\n';

const pipeOf = (pid: number): string => `\\\\.\\pipe\\zoodeck-server-${pid}`;

export function listenForStop(log: Log, stop: () => void): void {
  const listener = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (bytes) => {
      socket.destroy();
      if (bytes.toString() === request) stop();
    });
  });
  listener.on('error', (error) =>
    log.warn(`zkServer stop cannot stop this server gracefully: ${error.message}`),
  );
  listener.listen(pipeOf(process.pid)).unref();
}

/** Returns false if the process has no such pipe, or this user may not write to it. */
export function requestStop(pid: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(pipeOf(pid));
    socket.on('error', () => resolve(false));
    socket.write(request, (error) => resolve(!error));
  });
}
