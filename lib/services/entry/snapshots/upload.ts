import 'server-only';
import { createWriteStream } from 'node:fs';
import { rm, statfs } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ApiError, isApiError } from '@/lib/api/errors';
import { snapshotUploadBytesMax } from '@/lib/api/limits';
import { snapshotClusterId, type SnapshotUploadQuery, type SnapshotUploadView } from '@/lib/api/snapshots';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { diskFull } from '@/lib/services/bulk/transfer/uploads';
import { callerKey } from '@/lib/services/core/access/caller';
import { currentAuditContext } from '@/lib/services/core/audit/context';
import { requireBytes } from '@/lib/services/core/http/request-body';
import { snapshotView } from '@/lib/services/health/overview/snapshot-view';
import { OpenedSnapshot, openedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { SnapshotRefused } from '@/lib/snapshot/task';
import { requireNoWork } from '../managed-clusters/changes';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/**
 * Opens an uploaded file as the cluster `snapshot`. One upload is under way at a time, and a new one cancels it. The
 * snapshot that is open stays until the new one has loaded. Nothing survives a restart.
 */

const abandonedMs = 600_000;
const loadMs = 900_000;
/** Left free for the console's databases. */
const reservedBytes = 256 * 1_048_576;
const spaceCheckEveryBytes = 16 * 1_048_576;

const snapshotCluster = (): ClusterSettings | undefined =>
  consoleHost().settings.clusters.find(({ id }) => id === snapshotClusterId);

function requireReplaceable(): void {
  const cluster = snapshotCluster();
  if (cluster === undefined) return;
  if (cluster.snapshot === undefined)
    throw new ApiError(
      'CLUSTER_EXISTS',
      `Another cluster has the id "${snapshotClusterId}", which a snapshot needs.`,
    );
  if (cluster.snapshot.mode === 'sandbox')
    throw new ApiError(
      'CLUSTER_NOT_EDITABLE',
      'The sandbox was started by the command line, and ends with the console.',
    );
  requireNoWork(cluster.id);
}

function requireSize(bytes: number, limit = snapshotUploadBytesMax): void {
  if (bytes <= limit) return;
  const more = limit === snapshotUploadBytesMax ? ' Use zoodeck open for a larger file.' : '';
  throw new ApiError('TOO_LARGE', `The file has at least ${bytes} bytes, and may have ${limit}.${more}`);
}

class Upload {
  readonly snapshot: OpenedSnapshot;
  bytes = 0;
  /** A retry of the last part waits for the same result. */
  opening: Promise<void> | null = null;
  private readonly file: string;
  private readonly cancelled = new AbortController();
  private readonly enqueue = oneAtATime();
  private cancelTimer = (): void => {};

  constructor(
    readonly key: string,
    name: string,
  ) {
    this.snapshot = new OpenedSnapshot('upload', name);
    this.file = path.join(this.snapshot.folder, 'upload');
  }

  private dropAfter(ms: number): void {
    this.cancelTimer();
    this.cancelTimer = clock.after(ms, () => this.drop());
  }

  /** Has no effect once the snapshot is open. */
  async drop(): Promise<void> {
    this.cancelTimer();
    if (pending().upload === this) pending().upload = null;
    if (openedSnapshot() === this.snapshot) return;
    this.cancelled.abort();
    await this.snapshot.discard();
  }

  private async *checked(body: AsyncIterable<Uint8Array>, at: number, size: number | undefined) {
    let bytes = at;
    let checkedAt = -Infinity;
    for await (const part of body) {
      bytes += part.byteLength;
      requireSize(bytes, size);
      if (bytes - checkedAt >= spaceCheckEveryBytes) {
        const { bavail, bsize } = await statfs(this.snapshot.folder);
        if (bavail * bsize < reservedBytes) throw diskFull();
        checkedAt = bytes;
        this.dropAfter(abandonedMs);
      }
      yield part;
    }
  }

  /** A retry may arrive before the first attempt has failed, so parts are written one after the other. */
  write(body: AsyncIterable<Uint8Array>, { at, size }: SnapshotUploadQuery): Promise<void> {
    return this.enqueue(async () => {
      if (at > this.bytes)
        throw new ApiError('BAD_REQUEST', `The part begins at ${at}, and the file has ${this.bytes} bytes.`);
      const out = createWriteStream(this.file, at === 0 ? { mode: 0o600 } : { flags: 'r+', start: at });
      this.bytes = at;
      try {
        await pipeline(Readable.from(this.checked(body, at, size)), out, { signal: this.cancelled.signal });
      } catch (error) {
        if (isApiError(error)) throw error;
        if (isDiskFailure(error)) throw diskFull(error);
        throw new ApiError('BAD_REQUEST', 'The upload was cut off. Send it again.', {}, { cause: error });
      }
      this.bytes = at + out.bytesWritten;
    });
  }

  async open(): Promise<void> {
    const { snapshot, file } = this;
    this.dropAfter(loadMs);
    const source = { path: file, uploadedAs: snapshot.name };
    try {
      const cluster = await snapshot.serve(source);
      // Only a log is read again, for the list of changes.
      if (snapshot.facts.logs === 0) await rm(file, { force: true });
      this.cancelled.signal.throwIfAborted();
      requireReplaceable();
      await snapshot.show(cluster);
      snapshot.readHistory(source);
      this.cancelTimer();
    } catch (error) {
      const wasCancelled = this.cancelled.signal.aborted;
      await this.drop();
      if (wasCancelled)
        throw new ApiError('BAD_SNAPSHOT', 'Loading took too long, or another upload has begun.');
      if (!(error instanceof SnapshotRefused)) throw error;
      throw new ApiError(
        'BAD_SNAPSHOT',
        error.message.replaceAll(file, () => snapshot.name),
      );
    }
  }
}

const pending = singleton('snapshotUpload', () => {
  const slot: { upload: Upload | null } = { upload: null };
  onStop('work', async () => {
    await slot.upload?.drop();
    if (openedSnapshot()?.origin === 'upload') await openedSnapshot()?.discard();
    pending.drop();
  });
  return slot;
});

function uploadOf({ name, size, at }: SnapshotUploadQuery): Upload {
  const slot = pending();
  const key = JSON.stringify([callerKey(), name, size]);
  if (at > 0) {
    if (slot.upload?.key === key) return slot.upload;
    throw new ApiError(
      'UNKNOWN_UPLOAD',
      'The upload has expired, or another one has begun. Upload the file again.',
    );
  }
  slot.upload?.drop().catch(() => undefined);
  return (slot.upload = new Upload(key, name.split(/[/\\]/).at(-1) || snapshotClusterId));
}

export function requireUploadsOn(): void {
  if (consoleHost().settings.manage !== false) return;
  throw new ApiError('MANAGE_OFF', 'The configuration has "manage: false", so snapshots cannot be uploaded.');
}

export async function uploadSnapshot(
  query: SnapshotUploadQuery,
  request: Request,
): Promise<SnapshotUploadView> {
  const audit = Object.assign(currentAuditContext(), {
    cluster: snapshotClusterId,
    details: { file: query.name },
  });
  const body = requireBytes(request);
  requireSize(Math.max(query.size ?? 0, query.at + Number(request.headers.get('content-length') ?? 0)));
  requireReplaceable();
  const upload = uploadOf(query);
  if (upload.opening === null) {
    await upload.write(body, query).catch(async (error: unknown) => {
      if (query.at === 0 || !isApiError(error, 'BAD_REQUEST')) await upload.drop();
      throw error;
    });
  }
  const { bytes } = upload;
  if (bytes < (query.size ?? 0)) {
    // The audit log has one line for the whole file.
    audit.isLogged = true;
    return { bytes, snapshot: null };
  }
  await (upload.opening ??= upload.open());
  const { zxid, znodes } = upload.snapshot.facts;
  Object.assign(audit.details, { bytes, zxid, znodes });
  const cluster = snapshotCluster();
  return { bytes, snapshot: (cluster && snapshotView(cluster)) ?? null };
}

export async function closeSnapshot(): Promise<SnapshotUploadView> {
  const snapshot = openedSnapshot();
  if (snapshot === null) throw new ApiError('UNKNOWN_CLUSTER', 'No snapshot is open.');
  Object.assign(currentAuditContext(), { cluster: snapshotClusterId, details: { file: snapshot.name } });
  if (snapshotCluster()?.snapshot !== undefined) requireReplaceable();
  await snapshot.close();
  return { bytes: 0, snapshot: null };
}
