import { createHash } from 'node:crypto';
import { realpathSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { PassThrough, Readable, type Writable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { OutputFile } from '@/lib/command/output-file';
import { temporaryFolder } from '@/lib/command/temporary-folder';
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

/** `zoodeck backup`. A plain file gets its name only after it is on disk and was read back. */

export interface BackupOptions {
  readonly dataDir: string;
  /** As on a command line. */
  readonly file: string;
  readonly force: boolean;
}

export interface WrittenArchive {
  readonly manifest: Manifest;
  readonly output: OutputFile;
  readonly bytes: number;
  /** Entries of the data folder that the archive does not have. */
  readonly leftOut: readonly string[];
}

const privateMode = 0o600;

export async function writeArchive({ dataDir, file, force }: BackupOptions): Promise<WrittenArchive> {
  if (filesAt(dataDir, 'console').length === 0)
    throw new StartupError(`${dataDir} has no data of a console. Name the data folder with --data.`);
  const ifExists = force ? undefined : 'choose another name, or replace it with --force';
  const output = new OutputFile(file, { mode: privateMode, ifExists });
  const { target } = output;
  if (target !== null) requireOutside(dataDir, target);
  const known = [...capturedFolders(dataDir), 'backups'].map((name) => path.join(dataDir, name));
  const leftOut = namesIn(dataDir).filter((name) => ![...known, file].includes(path.join(dataDir, name)));
  // It is next to the file, because the system's temporary folder may be small.
  using staging = temporaryFolder(`${target ?? path.join(os.tmpdir(), 'zoodeck-backup')}.tmp-`);
  let manifest!: Manifest;
  let bytes = 0;
  async function* chunks(): AsyncGenerator<Buffer> {
    const zip = new PassThrough();
    const zipping = zipData({ dataDir, staging: staging.path }, zip);
    const ended = Promise.allSettled([zipping]);
    try {
      for await (const chunk of zip as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        yield chunk;
      }
    } catch {
      // The stream is only closed. `zipping` has the cause.
    } finally {
      await ended;
    }
    manifest = await zipping;
  }
  await output.write(chunks(), verify);
  return { manifest, output, bytes, leftOut };
}

/** Writes the zip file to `output`. After a failure, `output` is destroyed. */
export function zipData(options: CaptureOptions, output: Writable): Promise<Manifest> {
  const { dataDir, staging } = options;
  const writer = new ArchiveWriter(output);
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

function requireOutside(dataDir: string, file: string): void {
  const [top = ''] = path
    .relative(realpathSync.native(dataDir), realpathSync.native(path.dirname(file)))
    .split(path.sep);
  if (isOwnFolder(top))
    throw new StartupError(
      `${file} is inside the data that it would hold. Choose a file outside ${dataDir}.`,
    );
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

async function verify(file: string): Promise<void> {
  const archive = await Archive.open(file);
  try {
    for (const one of archive.manifest.files) await finished(Readable.from(archive.read(one)).resume());
  } finally {
    archive.close();
  }
}

class ArchiveWriter {
  private readonly zip = new ZipFile();
  private readonly files: ArchivedFile[] = [];
  /** Stops the reading of a file when the archive cannot be written. */
  private readonly stop = new AbortController();

  constructor(private readonly output: Writable) {}

  /** Writes the files that `fill` adds, and then the manifest. */
  async write(source: Pick<Manifest, 'at' | 'dataDir'>, fill: () => Promise<void>): Promise<Manifest> {
    const { zip, files, stop, output } = this;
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
    await Promise.all([filled.catch(fail), pipeline(zip.outputStream, output).catch(fail)]);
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
