import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { isatty } from 'node:tty';
import { moveFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { FileError, followLinks, isStream } from './file-names';
import { onInterrupt } from './interrupt';
import { errors, out, type LineOutput } from './output';

/**
 * Writes the files that a command line names. A plain file gets its name when it is complete and on disk, and an error
 * or a signal leaves no draft. A link stays, and its target is written. `-`, a pipe and a device are written directly.
 */

export interface OutputOptions {
  /** Of a plain file, before the umask. */
  readonly mode: number;
  /** What to do if the plain file exists, such as `name another file`. Without it, the file is replaced. */
  readonly ifExists?: string | undefined;
  /** Text may go to a terminal. */
  readonly isText?: boolean;
}

type Chunks = AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>;

/** Leaves room for the draft's suffix in 255 bytes of UTF-8. */
const draftNameCharsMax = 80;
const terminalReason = 'it is a terminal, and the data is binary; name a file, or use a pipe';

export class OutputFile {
  /** For messages. */
  readonly name: string;
  /** The plain file behind all links, or null for a stream. */
  readonly target: string | null;
  private readonly descriptor: number | null;

  /** Throws a FileError for every obstacle that is known before the work. */
  constructor(
    private readonly given: string,
    private readonly options: OutputOptions,
  ) {
    const end = given === '-' ? 1 : followLinks(given);
    this.name = given === '-' ? 'standard output' : given;
    this.descriptor = typeof end === 'number' ? end : null;
    this.target = typeof end === 'number' || isStream(end) ? null : end;
    if (this.descriptor !== null) this.refuseTerminal(this.descriptor);
    if (this.target !== null) this.requireFree(this.target);
  }

  /** Returns where the command's messages go, so that they do not mix with the content. */
  messages(usual: LineOutput): LineOutput {
    return this.descriptor === 1 ? errors : usual;
  }

  /** `check` reads the complete draft of a plain file, and may throw. Returns its result, or null for a stream. */
  async write<Result>(chunks: Chunks, check?: (draft: string) => Promise<Result>): Promise<Result | null> {
    if (this.target !== null) return this.writePlain(this.target, chunks, check);
    if (this.descriptor === 1) for await (const chunk of chunks) await out.deliver(chunk);
    else await this.writeStream(chunks);
    return null;
  }

  private fail(cause: unknown): never {
    throw new FileError(this.name, 'written', cause);
  }

  private attempt<Result>(call: () => Result): Result {
    try {
      return call();
    } catch (error) {
      this.fail(error);
    }
  }

  private refuseTerminal(fd: number): void {
    if (this.options.isText !== true && isatty(fd)) this.fail(terminalReason);
  }

  private requireFree(target: string): void {
    if (target === '') throw new FileError('The file', 'written', 'its name is empty');
    const found = this.attempt(() => fs.statSync(target, { throwIfNoEntry: false }));
    const folder = path.dirname(target);
    if (found?.isDirectory() === true || /[/\\]$/.test(target)) this.fail('it is a folder; name a file');
    if (!fs.existsSync(folder)) this.fail(`the folder ${folder} does not exist`);
    if (found !== undefined && this.options.ifExists !== undefined)
      this.fail(`it already exists; ${this.options.ifExists}`);
  }

  /** An error of `chunks` is thrown as it is. */
  private async fill(handle: FileHandle, chunks: Chunks): Promise<void> {
    for await (const chunk of chunks) await handle.writeFile(chunk).catch((error) => this.fail(error));
  }

  private async writeStream(chunks: Chunks): Promise<void> {
    // Opening a descriptor again would begin at the start of the file that a shell has opened with `>>`.
    const flags = fs.constants.O_WRONLY | (this.descriptor === null ? 0 : fs.constants.O_APPEND);
    await using handle = await open(this.given, flags).catch((error) => this.fail(error));
    this.refuseTerminal(handle.fd);
    await this.fill(handle, chunks);
  }

  private async writeDraft(draft: string, chunks: Chunks): Promise<void> {
    // Another thread could create the file after a signal's cleanup.
    const created = this.attempt(() => fs.openSync(draft, 'wx', this.options.mode | 0o600));
    using _ = { [Symbol.dispose]: () => fs.closeSync(created) };
    await using handle = await open(draft, 'r+').catch((error) => this.fail(error));
    // In a shared folder, another user could have put their own file or a link there.
    const { ino } = await handle.stat({ bigint: true });
    if (ino !== fs.fstatSync(created, { bigint: true }).ino) this.fail(new Error('its draft was replaced'));
    const lent = 0o600 & ~this.options.mode;
    if (lent !== 0) await handle.chmod((await handle.stat()).mode & 0o777 & ~lent);
    await this.fill(handle, chunks);
    await handle.sync().catch((error) => this.fail(error));
  }

  private async writePlain<Result>(
    target: string,
    chunks: Chunks,
    check: ((draft: string) => Promise<Result>) | undefined,
  ): Promise<Result | null> {
    const folder = path.dirname(target);
    const name = path.basename(target).slice(0, draftNameCharsMax).toWellFormed();
    const draft = `${folder}${path.sep}${name}.${randomUUID().slice(0, 8)}.part`;
    const remove = (): void => void (fs.existsSync(draft) && fs.rmSync(draft));
    using cleanUp = new DisposableStack();
    cleanUp.use(onInterrupt(remove));
    cleanUp.defer(remove);
    await this.writeDraft(draft, chunks);
    const result = (await check?.(draft)) ?? null;
    this.requireFree(target);
    this.attempt(() => moveFileNow(draft, target));
    try {
      syncFolderNow(folder);
    } catch (error) {
      // A drop folder may be written, but not opened.
      if ((error as NodeJS.ErrnoException).code !== 'EACCES') this.fail(error);
    }
    return result;
  }
}
