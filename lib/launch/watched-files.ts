import { readFileSync, statSync, type BigIntStats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { fileText } from '@/lib/base/file-text';

/**
 * Reads files, and detects later whether any has changed. It compares what the paths lead to, because notifications miss
 * the symlink that Kubernetes swaps, and do not work on network file systems.
 */

const versionOf = (stats: BigIntStats | undefined): string =>
  stats === undefined ? 'missing' : [stats.dev, stats.ino, stats.size, stats.mtimeNs, stats.ctimeNs].join();

export class WatchedFiles {
  private versions = new Map<string, string>();
  /** A read may fail and later succeed while the file stays the same, for example on a network file system. */
  private readonly unreadable = new Set<string>();
  /** A pipe, as in `--config <(…)`, has its text only once. Reading it again would block. */
  private readonly piped = new Map<string, Buffer>();

  get count(): number {
    return this.versions.size;
  }

  /** Identifies the content that was read. */
  get version(): string {
    return [...this.versions].map(([file, version]) => `${version},${this.unreadable.has(file)}`).join(' ');
  }

  read(file: string, decode = fileText): string {
    return decode(this.bytesOf(file));
  }

  /** A file that cannot be read is watched too, because it may appear. */
  private bytesOf(file: string): Buffer {
    const piped = this.piped.get(file);
    if (piped !== undefined) return piped;
    this.versions.set(file, versionOf(undefined));
    this.unreadable.delete(file);
    const stats = statSync(file, { bigint: true });
    this.versions.set(file, versionOf(stats));
    if (stats.isFile()) this.unreadable.add(file);
    const bytes = readFileSync(file);
    this.unreadable.delete(file);
    if (!stats.isFile()) {
      this.versions.delete(file);
      this.piped.set(file, bytes);
    }
    return bytes;
  }

  /** Starts a new set of files. */
  clear(): void {
    this.versions = new Map();
    this.unreadable.clear();
  }

  /** Equals `version` if no file has changed. */
  async currentVersion(): Promise<string> {
    const versions: string[] = [];
    // One at a time, so that a hung mount does not occupy all of Node's threads.
    for (const file of [...this.versions.keys()]) {
      const stats = await stat(file, { bigint: true }).catch(() => undefined);
      const isRetried = this.unreadable.has(file) && stats?.isFile() === true;
      const isUnreadable = isRetried && (await readFile(file).catch(() => null)) === null;
      versions.push(`${versionOf(stats)},${isUnreadable}`);
    }
    return versions.join(' ');
  }
}
