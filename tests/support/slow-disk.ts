import { rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { runToEnd } from './child';
import { root } from './member';
import { removeDir, tempDir } from './temp';

/** A disk whose delay a test changes while the members run. It works for Apache's server and ours, on Linux. */
export interface SlowDisk {
  /** The `env` option of the members that use this disk. */
  readonly env: Readonly<Record<string, string>>;
  /** From now on, each write to a transaction log takes this much longer. With Infinity, it hangs until the next call. */
  setDelay(ms: number): Promise<void>;
  remove(): Promise<void>;
}

/** It starts without a delay. */
export async function createSlowDisk(): Promise<SlowDisk> {
  const home = await tempDir('slow-disk');
  const library = path.join(home, 'slow-disk.so');
  const delayFile = path.join(home, 'delay');
  const source = path.join(root, 'tests/support/slow-disk.c');
  await runToEnd('gcc', ['-Wall', '-O1', '-shared', '-fPIC', '-o', library, source]);
  return {
    // Writes through io_uring would not pass the library.
    env: { LD_PRELOAD: library, DISK_DELAY_FILE: delayFile, UV_USE_IO_URING: '0' },
    async setDelay(ms) {
      // A member must never read a half-written file.
      await writeFile(`${delayFile}.new`, `${ms === Infinity ? -1 : ms}\n`);
      await rename(`${delayFile}.new`, delayFile);
    },
    remove: () => removeDir(home),
  };
}
