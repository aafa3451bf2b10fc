import 'server-only';
import type { Readable } from 'node:stream';
import pMap from 'p-map';
import { isApiError } from '@/lib/api/errors';
import type { BackupDestination } from '@/lib/config/backup-destinations';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { newestFirst, parseBackupName, type StoredBackup } from '@/lib/data/backup/folder';
import type { BackupHead } from '@/lib/data/backup/format';
import { backupHeadOf } from '@/lib/data/backup/read';
import type { BucketAccess } from '@/lib/connect/s3/client';
import { findDestination, keyPrefixOf } from './destinations';
import { storageError } from '@/lib/connect/s3/errors';
import { deleteObject, listObjects, readObject } from '@/lib/connect/s3/objects';
import { uploadObject, type UploadWork } from '@/lib/connect/s3/upload-object';

/** The backups of one cluster at one destination. The bucket is listed only for a page or a backup, and never at rest. */

export interface BucketBackup extends StoredBackup {
  readonly mark: string;
}

const freshMs = 30_000;
/** A page waits this long after a request to the bucket began, and then shows what is known. */
const waitMs = 1_500;
export const headBytes = 65_536;
const headsAtOnce = 50;

const briefly = (work: Promise<unknown>): Promise<unknown> =>
  waitAtMost(
    waitMs,
    work.catch(() => undefined),
  );

export class BucketFolder {
  /** Why the last listing failed. */
  fault: string | null = null;
  private known: Map<string, BucketBackup> | null = null;
  private listed: { readonly at: number; readonly with: BackupDestination } | null = null;
  private pending: Promise<void> | null = null;
  private pendingBriefly: Promise<unknown> = Promise.resolve();
  /** Uploads and deletions since the pending listing began, which it may have missed. */
  private readonly edits = new Map<string, BucketBackup | null>();
  private readonly heads = new Map<string, BackupHead | null>();
  private headsFailedAt = -Infinity;
  private isReadingHeads = false;
  private readonly access: BucketAccess = { destination: () => this.destination };

  constructor(
    private settings: BackupDestination,
    private readonly cluster: string,
  ) {}

  /** Follows a reload that changes keys or other details, but not one that changes the location. */
  get destination(): BackupDestination {
    const current = findDestination(this.settings.name)?.settings;
    if (current?.url === this.settings.url && current.prefix === this.settings.prefix)
      this.settings = current;
    return this.settings;
  }

  /** Newest first, as last listed. Null before the first successful listing. */
  get files(): BucketBackup[] | null {
    return this.known && newestFirst([...this.known.values()]);
  }

  private keyOf(name: string): string {
    return `${keyPrefixOf(this.settings, this.cluster)}${name}`;
  }

  /** Lists the bucket, or joins a pending listing. */
  list(): Promise<void> {
    if (this.pending !== null) return this.pending;
    const { destination } = this;
    this.edits.clear();
    this.pending = listObjects(this.access, this.keyOf(''))
      .then(
        (sizes) => this.replace(sizes),
        (error: unknown) => {
          const known = this.asStorageError(error);
          this.fault = known.message;
          throw known;
        },
      )
      .finally(() => {
        this.listed = { at: clock.now(), with: destination };
        this.pending = null;
      });
    this.pendingBriefly = briefly(this.pending);
    return this.pending;
  }

  /** Lists the bucket if the last listing is old. Never rejects, and never waits long. */
  refresh(): Promise<unknown> {
    const isFresh =
      this.listed?.with === this.destination && Math.abs(clock.now() - this.listed.at) < freshMs;
    if (!isFresh) void this.list().catch(() => undefined);
    return this.pendingBriefly;
  }

  private replace(sizes: ReadonlyMap<string, number>): void {
    this.fault = null;
    this.known = new Map();
    for (const [name, bytes] of sizes) {
      const parts = parseBackupName(name);
      if (parts !== null && bytes > 0) this.known.set(name, { name, bytes, ...parts });
    }
    for (const [name, file] of this.edits) this.note(name, file);
    for (const name of this.heads.keys()) if (!this.known.has(name)) this.heads.delete(name);
  }

  private note(name: string, file: BucketBackup | null): void {
    if (this.pending !== null) this.edits.set(name, file);
    if (file === null) this.known?.delete(name);
    else this.known?.set(name, file);
  }

  /** An unexpected error may quote a response. */
  private asStorageError(error: unknown): Error {
    if (isApiError(error)) return error;
    const code = (error as NodeJS.ErrnoException).code ?? (error as Error).name;
    consoleHost().log.warn({ event: 'bucketFailed', code }, 'a request to a bucket failed');
    return storageError(this.settings, `the request failed unexpectedly (${code})`);
  }

  async upload(path: string, file: StoredBackup, work: Omit<UploadWork, 'destination'>): Promise<void> {
    const { name, bytes } = file;
    await uploadObject(path, this.keyOf(name), { ...work, ...this.access }).catch((error: unknown) =>
      Promise.reject(this.asStorageError(error)),
    );
    this.note(name, { name, bytes, ...parseBackupName(name)! });
  }

  async read(name: string, bytes?: number): Promise<Readable> {
    try {
      return await readObject(this.access, this.keyOf(name), bytes);
    } catch (error) {
      if (isApiError(error, 'UNKNOWN_BACKUP')) this.note(name, null);
      throw error;
    }
  }

  async remove(name: string): Promise<void> {
    await deleteObject(this.access, this.keyOf(name));
    this.note(name, null);
  }

  /** Null until `readHeads` has read the file's first line. */
  headOf(name: string): BackupHead | null {
    return this.heads.get(name) ?? null;
  }

  /** Reads the first lines of a few files, which other consoles wrote. Never rejects, and never waits long. */
  async readHeads(files: readonly StoredBackup[]): Promise<void> {
    const unread = files.filter(({ name }) => !this.heads.has(name)).slice(0, headsAtOnce);
    const isPaused = this.isReadingHeads || Math.abs(clock.now() - this.headsFailedAt) < freshMs;
    if (unread.length === 0 || this.fault !== null || isPaused) return;
    this.isReadingHeads = true;
    const readHead = async ({ name }: StoredBackup): Promise<void> => {
      const start = Buffer.concat((await (await this.read(name, headBytes)).toArray()) as Buffer[]);
      this.heads.set(name, await backupHeadOf([start]));
    };
    const reading = pMap(unread, readHead, { concurrency: 4, stopOnError: false })
      .catch(() => (this.headsFailedAt = clock.now()))
      .finally(() => (this.isReadingHeads = false));
    await briefly(reading);
  }
}

const foldersOf = perCluster('bucketFolders', (_: string) => new Map<string, BucketFolder>(), 'forget');

/** Returns null if the configuration no longer has the destination. */
export function bucketFolderOf(cluster: string, name: string): BucketFolder | null {
  const settings = findDestination(name)?.settings;
  if (settings === undefined) return null;
  const folders = foldersOf(cluster);
  if (folders.get(name)?.destination !== settings) folders.set(name, new BucketFolder(settings, cluster));
  return folders.get(name)!;
}

export const missingDestination = (name: string) =>
  storageError({ name }, 'it is no longer in backupDestinations; add it again, or edit the schedule');

export function requireBucketFolder(cluster: string, name: string): BucketFolder {
  const folder = bucketFolderOf(cluster, name);
  if (folder === null) throw missingDestination(name);
  return folder;
}
