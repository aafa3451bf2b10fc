import 'server-only';
import { randomUUID } from 'node:crypto';
import { createWriteStream, mkdirSync, rmSync } from 'node:fs';
import { rm, statfs, truncate } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ApiError, isApiError } from '@/lib/api/errors';
import type { UploadView } from '@/lib/api/transfer';
import type { Encoding } from '@/lib/base/encodings';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { callerKey } from '@/lib/services/core/access/caller';
import type { ImportFile } from '@/lib/data/imports/file-parts';
import { parseOne, requireParsed, type Result } from '@/lib/services/core/parser-pool/parse';
import { checkDisk } from '@/lib/services/core/disk/disk-state';
import { diskRefusal } from '@/lib/services/core/disk/refusal';
import { isDiskFailure, tryWrite } from '@/lib/store/sqlite/disk-failure';

/**
 * Uploaded files, stored in `<data>/console/uploads`. They arrive in parts of any size, which are streamed to disk. A
 * file is deleted on request, an hour after its last use, or when the console starts.
 */

const keptMs = 3_600_000;
/** Left free for the console's databases, because the console makes no change that it cannot record. */
const reservedBytes = 64 * 1_048_576;
/** How much is written between two checks of the free space. */
const spaceCheckEveryBytes = 16 * 1_048_576;

/** Creates a folder that only its owner can read, because znodes may hold secrets. */
export function makePrivateFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
}

interface Upload {
  readonly cluster: string;
  /** The upload is hidden from everybody else. */
  readonly owner: string;
  readonly file: string;
  bytes: number;
  root: string | null;
  /** The cluster that the file names as its source. */
  source?: string | undefined;
  /** Set for a copy of one of the console's backups: the time of that backup. */
  backupAt: number | null;
  /** The part that is being written. A retry may arrive before the first attempt has failed. */
  writing: Promise<unknown>;
  timer: NodeJS.Timeout;
}

class Uploads {
  private readonly all = new Map<string, Upload>();

  constructor(readonly folder: string) {
    tryWrite(() => rmSync(folder, { recursive: true, force: true }));
  }

  add(cluster: string): string {
    makePrivateFolder(this.folder);
    const id = randomUUID();
    const file = path.join(this.folder, id);
    const timer = this.timerOf(id);
    const owner = callerKey();
    this.all.set(id, {
      cluster,
      owner,
      file,
      bytes: 0,
      root: null,
      backupAt: null,
      writing: Promise.resolve(),
      timer,
    });
    return id;
  }

  /** Finds an upload, and keeps it for another hour. */
  find({ id: cluster }: ClusterSettings, id: string): Upload {
    const upload = this.all.get(id);
    if (upload?.cluster !== cluster || upload.owner !== callerKey()) {
      throw new ApiError('UNKNOWN_UPLOAD', 'The uploaded file has expired. Upload it again.', { id });
    }
    clearTimeout(upload.timer);
    upload.timer = this.timerOf(id);
    return upload;
  }

  async drop(id: string): Promise<void> {
    const upload = this.all.get(id);
    if (upload === undefined) return;
    clearTimeout(upload.timer);
    this.all.delete(id);
    await rm(upload.file, { force: true });
    // A pending write may create the file again.
    void upload.writing.then(() => rm(upload.file, { force: true })).catch(() => undefined);
  }

  clear(): void {
    for (const { timer } of this.all.values()) clearTimeout(timer);
    this.all.clear();
    tryWrite(() => rmSync(this.folder, { recursive: true, force: true }));
  }

  private timerOf(id: string): NodeJS.Timeout {
    return setTimeout(() => void this.drop(id).catch(() => undefined), keptMs).unref();
  }
}

/** Also called at startup, to delete what an earlier process left. */
export const uploads = singleton<Uploads>('uploads', () => {
  const { settings } = consoleHost();
  const own = new Uploads(path.join(settings.dataDir, 'console', 'uploads'));
  onStop('work', () => {
    uploads.drop();
    own.clear();
  });
  return own;
});

export function diskFull(cause?: unknown): ApiError {
  const why = checkDisk()?.cause ?? 'space';
  const { message, details } = diskRefusal('There is no space left for the file', why);
  return new ApiError('DISK_FULL', message, details, { cause });
}

async function* whileThereIsSpace(body: AsyncIterable<Uint8Array>, folder: string) {
  let bytesSinceCheck = spaceCheckEveryBytes;
  for await (const part of body) {
    bytesSinceCheck += part.byteLength;
    if (bytesSinceCheck >= spaceCheckEveryBytes) {
      const { bavail, bsize } = await statfs(folder);
      if (bavail * bsize < reservedBytes + part.byteLength) throw diskFull();
      bytesSinceCheck = 0;
    }
    yield part;
  }
}

async function write(upload: Upload, at: number, body: AsyncIterable<Uint8Array>): Promise<void> {
  const { file } = upload;
  if (at > upload.bytes) {
    throw new ApiError('BAD_REQUEST', `The part begins at ${at}, and the file has ${upload.bytes} bytes.`);
  }
  // Everything from `at` on is overwritten. If that fails, the next part must not start later.
  upload.bytes = at;
  upload.backupAt = null;
  const out = createWriteStream(file, at === 0 ? { flags: 'w' } : { flags: 'r+', start: at });
  try {
    await pipeline(Readable.from(whileThereIsSpace(body, path.dirname(file))), out);
  } catch (error) {
    if (isApiError(error)) throw error;
    if (isDiskFailure(error)) throw diskFull(error);
    const isOurs = typeof (error as NodeJS.ErrnoException).syscall === 'string';
    if (isOurs) throw error;
    throw new ApiError('BAD_REQUEST', 'The upload was cut off; send the part again.', {}, { cause: error });
  }
  upload.bytes = at + out.bytesWritten;
  await truncate(file, upload.bytes);
  if (at > 0) return;
  const head = await fileHead(file);
  upload.root = head.root;
  upload.source = head.cluster ?? undefined;
}

export async function fileHead(file: ImportFile, encoding?: Encoding): Promise<Result<'fileHead'>> {
  return requireParsed(await parseOne('fileHead', encoding ?? null, file), 'the first line of the file');
}

function viewOf(id: string, { bytes, root, source }: Upload): UploadView {
  return { id, bytes, root, cluster: source };
}

/** Writes a part of a file at the offset `at`. Without an id, starts a new file. */
export async function writePart(
  cluster: ClusterSettings,
  body: AsyncIterable<Uint8Array>,
  { id: known, at = 0 }: { readonly id?: string; readonly at?: number } = {},
): Promise<UploadView> {
  const all = uploads();
  const id = known ?? all.add(cluster.id);
  const upload = all.find(cluster, id);
  const written = upload.writing.then(() => write(upload, at, body));
  upload.writing = written.catch(() => undefined);
  try {
    await written;
  } catch (error) {
    if (known === undefined) await all.drop(id);
    throw error;
  }
  return viewOf(id, all.find(cluster, id));
}

/** Copies a backup, and remembers that importing it is a restore. */
export async function uploadBackup(
  cluster: ClusterSettings,
  body: AsyncIterable<Uint8Array>,
  backupAt: number,
): Promise<UploadView> {
  const view = await writePart(cluster, body);
  uploads().find(cluster, view.id).backupAt = backupAt;
  return view;
}

export function backupTimeOf(cluster: ClusterSettings, id: string): number | null {
  return uploads().find(cluster, id).backupAt;
}

/** `encoding` applies to the root that a CSV export names. */
export async function readUpload(
  cluster: ClusterSettings,
  id: string,
  {
    language,
    encoding,
  }: { readonly language?: string | undefined; readonly encoding?: Encoding | undefined } = {},
): Promise<UploadView> {
  const upload = uploads().find(cluster, id);
  const { file } = upload;
  const view = viewOf(id, upload);
  if (encoding !== undefined) view.root = (await fileHead(file, encoding)).root;
  if (language === undefined) return view;
  const text = requireParsed(await parseOne('fileReadings', language, file), 'the file');
  return text === null ? view : { ...view, text };
}

export async function dropUpload(cluster: ClusterSettings, id: string): Promise<void> {
  uploads().find(cluster, id);
  await uploads().drop(id);
}

export function uploadedFile(cluster: ClusterSettings, id: string): string {
  return uploads().find(cluster, id).file;
}
