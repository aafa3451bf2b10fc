import { readSync, rmSync } from 'node:fs';
import { mkdir, open, statfs, unlink, type FileHandle } from 'node:fs/promises';
import path from 'node:path';

/** How much is written between two checks of the free space. */
const spaceCheckEveryBytes = 32 * 1_048_576;

export interface ScratchOptions {
  /** The first bytes stay in memory, so that small tasks need no writable disk. */
  readonly memoryBytes?: number;
  /** Writing fails with ENOSPC if less than this is free. */
  readonly reservedBytes?: number;
  /** Removes the file's name at once, so that a killed process leaves nothing. */
  readonly isUnlinked?: boolean;
}

/** A temporary file that is written at its end and read anywhere. Only its owner can read it: znodes may hold secrets. */
export class ScratchFile {
  /** Lower it to reuse the space behind it. */
  size = 0;
  private readonly memory: Buffer;
  private opening: Promise<FileHandle> | undefined;
  private handle: FileHandle | undefined;
  private bytesSinceSpaceCheck = spaceCheckEveryBytes;
  private isClosed = false;

  constructor(
    private readonly file: string,
    private readonly options: ScratchOptions = {},
  ) {
    this.memory = Buffer.allocUnsafe(options.memoryBytes ?? 0);
  }

  /** Returns the position of the bytes. Calls may overlap. */
  async append(bytes: Uint8Array): Promise<number> {
    this.requireOpen();
    const { memory } = this;
    const fits = this.size + bytes.length <= memory.length;
    const position = fits ? this.size : Math.max(this.size, memory.length);
    this.size = position + bytes.length;
    if (fits) memory.set(bytes, position);
    else await this.write(bytes, position - memory.length);
    return position;
  }

  /** Reads within the bytes of one `append`. The caller must not change the result. */
  read(position: number, length: number): Buffer {
    this.requireOpen();
    const { memory } = this;
    if (position + length <= memory.length) return memory.subarray(position, position + length);
    const bytes = Buffer.allocUnsafe(length);
    for (let at = 0; at < length;) {
      const count = readSync(this.handle!.fd, bytes, at, length - at, position - memory.length + at);
      if (count === 0) throw new Error(`${this.file} was truncated`);
      at += count;
    }
    return bytes;
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    if (this.opening === undefined) return;
    const remove = (): void => rmSync(this.file, { force: true });
    // A file that is still being opened can be removed only afterwards.
    if (this.handle !== undefined) remove();
    this.opening
      .then((handle) => handle.close())
      .then(remove)
      .catch(() => undefined);
  }

  private requireOpen(): void {
    if (this.isClosed) throw new Error(`${this.file} is closed`);
  }

  private async open(): Promise<FileHandle> {
    await mkdir(path.dirname(this.file), { recursive: true, mode: 0o700 });
    this.handle = await open(this.file, 'wx+', 0o600);
    if (this.options.isUnlinked === true) await unlink(this.file);
    return this.handle;
  }

  private async write(bytes: Uint8Array, position: number): Promise<void> {
    const handle = await (this.opening ??= this.open());
    await this.requireSpace(bytes.length);
    for (let at = 0; at < bytes.length;)
      at += (await handle.write(bytes, at, bytes.length - at, position + at)).bytesWritten;
  }

  private async requireSpace(bytes: number): Promise<void> {
    const { reservedBytes } = this.options;
    this.bytesSinceSpaceCheck += bytes;
    if (reservedBytes === undefined || this.bytesSinceSpaceCheck < spaceCheckEveryBytes) return;
    this.bytesSinceSpaceCheck = 0;
    const { bavail, bsize } = await statfs(path.dirname(this.file));
    if (bavail * bsize < reservedBytes + bytes)
      throw Object.assign(new Error(`there is no space left for ${this.file}`), { code: 'ENOSPC' });
  }
}
