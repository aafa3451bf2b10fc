import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd } from './child';
import { root } from './member';

export type FileOperation = 'open' | 'read' | 'write' | 'sync' | 'resize' | 'rename' | 'remove' | 'list';

/** Stalls one kind of file operation in running members, on Linux. */
export class StalledCalls {
  /** The `env` option of these members. */
  readonly env: Readonly<Record<string, string>>;

  private constructor(
    library: string,
    private readonly control: string,
  ) {
    // Calls through io_uring would not pass the library.
    this.env = { LD_PRELOAD: library, STALL_FILE: control, UV_USE_IO_URING: '0' };
  }

  /** Keeps its files in `home`. */
  static async create(home: string): Promise<StalledCalls> {
    const library = path.join(home, 'stalled-calls.so');
    const source = path.join(root, 'tests/support/stalled-calls.c');
    await runToEnd('gcc', ['-Wall', '-O1', '-shared', '-fPIC', '-o', library, source, '-ldl']);
    return new StalledCalls(library, path.join(home, 'stall'));
  }

  /** Delays each such call on a path that contains `part`. By default the call waits for `release`. */
  async stall(operation: FileOperation, part: string, ms = -1): Promise<void> {
    const { control } = this;
    await rm(`${control}.hit`, { force: true });
    // A member must never read a half-written file.
    await writeFile(`${control}.new`, `${operation} ${ms} ${part}\n`);
    await rename(`${control}.new`, control);
  }

  /** Whether a call has waited since `stall`. */
  get isHit(): boolean {
    return existsSync(`${this.control}.hit`);
  }

  release(): Promise<void> {
    return rm(this.control, { force: true });
  }
}
