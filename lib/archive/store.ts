import { createHash, randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, readdir, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { ArchiveSettings } from '@/lib/config/archive-settings';
import type { BackupDestination } from '@/lib/config/backup-destinations';
import { ageOfObject, deleteObject, listObjects, rangesOf } from '@/lib/connect/s3/objects';
import { createObject, hashOf, replaceObject, uploadStream } from '@/lib/connect/s3/upload-object';
import { syncFolder, toFolderError, unfinishedExtension } from '@/lib/data/backup/folder';
import { moveFile } from '@/lib/store/files/durable-file';

/** The folder or the bucket that holds a console's archives. Errors have messages for users. */

export interface PutOptions {
  readonly signal: AbortSignal;
  /** Names of earlier attempts, whose unfinished parts are removed. */
  readonly earlier: readonly string[];
}

export interface ArchiveStore {
  readonly location: string;
  /** Returns the size of each file, by name. Rejects unless the location exists and responds. */
  list(): Promise<Map<string, number>>;
  read(name: string): AsyncIterable<Buffer>;
  /** Resolves when the file was read back. An incomplete file never gets the name. */
  put(name: string, chunks: AsyncIterable<Buffer>, options: PutOptions): Promise<void>;
  /** Leaves a file of that name as it is. Only reading it shows whose text it has. */
  create(name: string, text: string): Promise<void>;
  /** Readers get the earlier text or the new one. */
  replace(name: string, text: string): Promise<void>;
  /** Returns the milliseconds since the file was written, by the location's own clock. */
  ageOf(name: string): Promise<number>;
  remove(name: string): Promise<void>;
}

/** For small files. */
export async function readText(store: ArchiveStore, name: string): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of store.read(name)) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

/** `current` returns the newest settings of the same bucket, because its keys may rotate during a transfer. */
export function archiveStoreOf(
  { target, name }: ArchiveSettings,
  current = (destination: BackupDestination): BackupDestination => destination,
): ArchiveStore {
  if (typeof target === 'string') return new FolderStore(path.join(target, name));
  const folder = `${target.prefix}archives/${name}/`;
  const access = { destination: () => current(target), retriesLonger: true };
  return {
    location: `s3://${target.bucket}/${folder}`,
    list: () => listObjects({ ...access, retriesLonger: false }, folder),
    read: (file) => rangesOf(access, folder + file),
    put: (file, chunks, { signal, earlier }) =>
      uploadStream(chunks, folder + file, {
        ...access,
        signal,
        onSent: () => undefined,
        earlierKeys: earlier.map((one) => folder + one),
      }),
    create: (file, text) => createObject({ ...access, retriesLonger: false }, folder + file, text),
    replace: (file, text) => replaceObject({ ...access, retriesLonger: false }, folder + file, text),
    ageOf: (file) => ageOfObject({ ...access, retriesLonger: false }, folder + file),
    remove: (file) => deleteObject(access, folder + file),
  };
}

/** The folder is never created, because an unmounted disk would then look like a first installation. */
class FolderStore implements ArchiveStore {
  constructor(readonly location: string) {}

  private readonly fail = (error: unknown): never => {
    const known = toFolderError(error, this.location) as Error;
    if (known === error) throw error;
    throw new Error(`${known.message.replace(/^t/, 'T')}.`, { cause: error });
  };

  private unless(code: string): (error: NodeJS.ErrnoException) => null {
    return (error) => (error.code === code ? null : this.fail(error));
  }

  async list(): Promise<Map<string, number>> {
    const sizes = new Map<string, number>();
    for (const name of await readdir(this.location).catch(this.fail)) {
      if (name.endsWith(unfinishedExtension)) continue;
      // Retention may just have deleted it.
      const found = await stat(path.join(this.location, name)).catch(this.unless('ENOENT'));
      if (found !== null) sizes.set(name, found.size);
    }
    return sizes;
  }

  read(name: string): AsyncIterable<Buffer> {
    return createReadStream(path.join(this.location, name));
  }

  async put(name: string, chunks: AsyncIterable<Buffer>, { signal, earlier }: PutOptions): Promise<void> {
    const unfinished = path.join(this.location, name + unfinishedExtension);
    const hash = createHash('sha256');
    async function* hashed(): AsyncGenerator<Buffer> {
      for await (const chunk of chunks) {
        hash.update(chunk);
        yield chunk;
      }
    }
    try {
      for (const one of earlier) await this.remove(one + unfinishedExtension);
      const file = await open(unfinished, 'wx', 0o640);
      await writeFile(file, hashed(), { signal })
        .then(() => file.sync())
        .finally(() => file.close());
      if ((await hashOf(createReadStream(unfinished, { signal }))) !== hash.digest('hex'))
        throw new Error(`The file that was written to ${this.location} differs from the original.`);
      await moveFile(unfinished, path.join(this.location, name));
      await syncFolder(this.location);
    } catch (error) {
      await rm(unfinished, { force: true }).catch(() => undefined);
      this.fail(error);
    }
  }

  async create(name: string, text: string): Promise<void> {
    const file = await open(path.join(this.location, name), 'wx', 0o640).catch(this.unless('EEXIST'));
    if (file === null) return;
    try {
      await writeFile(file, text)
        .then(() => file.sync())
        .finally(() => file.close());
    } catch (error) {
      await this.remove(name);
      this.fail(error);
    }
    await syncFolder(this.location);
  }

  replace(name: string, text: string): Promise<void> {
    return this.withNewFile(text, (file) => moveFile(file, path.join(this.location, name)));
  }

  /** A new file shows the time of a file server, whose clock can differ from this machine's. */
  ageOf(name: string): Promise<number> {
    return this.withNewFile('', async (file) => {
      const [now, written] = await Promise.all([stat(file), stat(path.join(this.location, name))]);
      return now.mtimeMs - written.mtimeMs;
    });
  }

  private async withNewFile<Result>(text: string, use: (file: string) => Promise<Result>): Promise<Result> {
    const file = path.join(this.location, randomBytes(8).toString('hex') + unfinishedExtension);
    try {
      await writeFile(file, text, { flag: 'wx', mode: 0o640, flush: true });
      return await use(file);
    } catch (error) {
      return this.fail(error);
    } finally {
      await rm(file, { force: true }).catch(() => undefined);
    }
  }

  remove(name: string): Promise<void> {
    return rm(path.join(this.location, name), { force: true }).catch(this.fail);
  }
}
