import path from 'node:path';
import type { Disk } from './disk';
import { lockName, type Folders } from './files';

type Sizes = Readonly<Record<keyof Folders, number>>;

/** Returns the size of all files below `folder`, or 0 if it is unreadable. Omits the lock, which Apache lacks. */
export async function folderBytes(disk: Disk, folder: string): Promise<number> {
  let total = 0;
  for (const name of await disk.list(folder).catch(() => [])) {
    const full = path.join(folder, name);
    const found = name === lockName ? null : await disk.stat(full).catch(() => null);
    if (found !== null) total += found.isFolder ? await folderBytes(disk, full) : found.size;
  }
  return total;
}

/** How long a reply waits for the count. After that, it reports the previous sizes. */
const waitMaxMs = 250;

/** The sizes that `conf` and `dirs` report. All requests share one count, which occupies one thread of the pool. */
export class FolderSizes {
  /** The result of the last complete count. */
  last: Sizes = { snapDir: 0, logDir: 0 };
  private counting: Promise<void> | null = null;

  constructor(
    private readonly disk: Disk,
    private readonly folders: Folders,
  ) {}

  /** Counts again. If the disk is too slow, this resolves before `last` has changed. */
  async refresh(): Promise<void> {
    this.counting ??= this.count().finally(() => (this.counting = null));
    await Promise.race([this.counting, new Promise<void>((resolve) => this.disk.after(waitMaxMs, resolve))]);
  }

  private async count(): Promise<void> {
    const { disk, folders } = this;
    const snapDir = await folderBytes(disk, folders.snapDir);
    const logDir = folders.logDir === folders.snapDir ? snapDir : await folderBytes(disk, folders.logDir);
    this.last = { snapDir, logDir };
  }
}
