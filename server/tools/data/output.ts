import fs from 'node:fs';
import { writeToWindowsConsole } from '@/server/runtime/windows-console';

/** Buffers lines for a file descriptor. Writes block, so that a slow reader cannot make the output pile up. */

const bufferCharsMax = 64 << 10;
const retryMs = 5;

/** The reader closed the pipe. The command should stop without an error. */
export class OutputClosedError extends Error {}

export class LineOutput {
  private buffer = '';
  private readonly pause = new Int32Array(new SharedArrayBuffer(4));

  constructor(private readonly fd: number) {}

  line(text: string): void {
    this.buffer += `${text}\n`;
    if (this.buffer.length > bufferCharsMax) this.flush();
  }

  flush(): void {
    const bytes = Buffer.from(this.buffer);
    this.buffer = '';
    if (writeToWindowsConsole(this.fd, bytes)) return;
    for (let from = 0; from < bytes.length;) {
      try {
        from += fs.writeSync(this.fd, bytes, from);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code === 'EPIPE') throw new OutputClosedError('', { cause: error });
        // The pipe is non-blocking and full.
        if (code !== 'EAGAIN') throw error;
        Atomics.wait(this.pause, 0, 0, retryMs);
      }
    }
  }
}
