import { createHash } from 'node:crypto';
import { createWriteStream, existsSync, mkdtempSync, realpathSync, rmSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { PassThrough, Readable, type Writable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { moveFileNow, syncFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import { StartupError } from '../startup-error';
import { captureData, capturedFolders, filesAt, namesIn, type CaptureOptions } from './capture';
import {
  archiveFormat,
  archiveVersion,
  isOwnFolder,
  isSafeName,
  manifestName,
  type ArchivedFile,
  type Manifest,
} from './format';
import { Archive } from './read';

/** `zoodeck backup`. The file gets its name only after it is on disk and was read back. */

export interface BackupOptions {
  readonly dataDir: string;
  readonly file: string;
  readonly force: boolean;
  readonly signal?: AbortSignal;
}

export interface WrittenArchive {
  readonly manifest: Manifest;
  /** Entries of the data folder that the archive does not have. */
  readonly leftOut: readonly string[];
}

const privateMode = 0o600;

export async function writeArchive(options: BackupOptions): Promise<WrittenArchive> {
  const { dataDir, file, signal } = options;
  checkPaths(options);
  // Only the owner can read this folder. It is next to the file, because the system's temporary folder may be small.
  const staging = mkdtempSync(`${file}.tmp-`);
  try {
    const unfinished = path.join(staging, 'archive.zip');
    const output = createWriteStream(unfinished, { flags: 'wx', mode: privateMode });
    const manifest = await zipData({ dataDir, staging }, output, signal);
    syncFileNow(unfinished);
    await verify(unfinished, signal);
    moveFileNow(unfinished, file);
    syncFolderNow(path.dirname(file));
    const known = [...capturedFolders(dataDir), 'backups'].map((name) => path.join(dataDir, name));
    const leftOut = namesIn(dataDir).filter(
      (name) => ![...known, file, staging].includes(path.join(dataDir, name)),
    );
    return { manifest, leftOut };
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/** Writes the zip file to `output`. After a failure, `output` is destroyed. */
export function zipData(options: CaptureOptions, output: Writable, signal?: AbortSignal): Promise<Manifest> {
  const { dataDir, staging } = options;
  const writer = new ArchiveWriter(output, signal);
  return writer.write({ at: new Date().toISOString(), dataDir }, async () => {
    const parts = captureData(options);
    while (parts.next().done !== true) {
      for (const name of namesIn(staging)
        .filter(isOwnFolder)
        .flatMap((folder) => filesAt(staging, folder))) {
        await writer.add(staging, name);
        rmSync(path.join(staging, name));
      }
    }
    await addStoredBackups(writer, dataDir);
  });
}

function checkPaths({ dataDir, file, force }: BackupOptions): void {
  if (filesAt(dataDir, 'console').length === 0)
    throw new StartupError(`${dataDir} has no data of a console. Name the data folder with --data.`);
  const folder = path.dirname(file);
  if (!existsSync(folder)) throw new StartupError(`The folder ${folder} does not exist.`);
  const [top = ''] = path.relative(realpathSync(dataDir), realpathSync(folder)).split(path.sep);
  if (isOwnFolder(top))
    throw new StartupError(
      `${file} is inside the data that it would hold. Choose a file outside ${dataDir}.`,
    );
  const found = statSync(file, { throwIfNoEntry: false });
  if (found === undefined) return;
  if (!found.isFile()) throw new StartupError(`${file} is not a regular file. Name the archive to write.`);
  if (!force)
    throw new StartupError(`${file} already exists. Choose another name, or replace it with --force.`);
}

/** A schedule deletes an old file after writing a new one, so a missing file means that there is a new one to add. */
async function addStoredBackups(writer: ArchiveWriter, dataDir: string): Promise<void> {
  const seen = new Set<string>();
  for (let isComplete = false; !isComplete;) {
    isComplete = true;
    for (const name of filesAt(dataDir, 'backups').filter((one) => !seen.has(one))) {
      seen.add(name);
      if (!(await writer.add(dataDir, name))) isComplete = false;
    }
  }
}

async function verify(file: string, signal: AbortSignal | undefined): Promise<void> {
  const archive = await Archive.open(file);
  try {
    for (const one of archive.manifest.files)
      await finished(Readable.from(archive.read(one), { signal }).resume());
  } finally {
    archive.close();
  }
}

class ArchiveWriter {
  private readonly zip = new ZipFile();
  private readonly files: ArchivedFile[] = [];
  /** Stops the reading of a file when the archive cannot be written. */
  private readonly stop = new AbortController();

  constructor(
    private readonly output: Writable,
    private readonly signal: AbortSignal | undefined,
  ) {}

  /** Writes the files that `fill` adds, and then the manifest. */
  async write(source: Pick<Manifest, 'at' | 'dataDir'>, fill: () => Promise<void>): Promise<Manifest> {
    const { zip, files, stop, signal, output } = this;
    const manifest: Manifest = { format: archiveFormat, version: archiveVersion, ...source, files };
    const fail = (error: unknown): void => {
      stop.abort(error);
      output.destroy();
    };
    zip.on('error', fail);
    const filled = fill().then(() => {
      zip.addBuffer(Buffer.from(JSON.stringify(manifest, null, 2)), manifestName, {
        mode: 0o100000 | privateMode,
      });
      zip.end();
    });
    await Promise.all([filled.catch(fail), pipeline(zip.outputStream, output, { signal }).catch(fail)]);
    stop.signal.throwIfAborted();
    return manifest;
  }

  /** Returns false if the file no longer exists. */
  async add(root: string, name: string): Promise<boolean> {
    if (!isSafeName(name))
      throw new StartupError(
        `An archive cannot hold the name ${JSON.stringify(name)}. Rename or move that file.`,
      );
    const source = await open(path.join(root, name)).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
    if (source === null) return false;
    const hash = createHash('sha256');
    let bytes = 0;
    async function* counted(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
      for await (const chunk of chunks) {
        hash.update(chunk);
        bytes += chunk.length;
        yield chunk;
      }
    }
    const entry = new PassThrough();
    this.zip.addReadStream(entry, name, { mode: 0o100000 | privateMode, compress: !name.endsWith('.gz') });
    await pipeline(source.createReadStream(), counted, entry, { signal: this.stop.signal });
    this.files.push({ name, bytes, sha256: hash.digest('hex') });
    return true;
  }
}
