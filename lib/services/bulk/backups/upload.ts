import 'server-only';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { consoleHost } from '@/lib/config/host';
import { listBackups, type StoredBackup } from '@/lib/data/backup/folder';
import { dropSurplusFiles, dropSurplusObjects } from './retention';
import { requireBucketFolder } from './s3/bucket-folder';
import type { Schedule } from './schedules';

/** Moves a schedule's files from the console's disk to its bucket. A file leaves the disk only when its copy is verified. */

export interface UploadProgress {
  readonly sent: number;
  readonly bytes: number;
}

export interface Uploading {
  readonly signal: AbortSignal;
  readonly onUpload: (progress: UploadProgress) => void;
}

/** Throws if the new file did not arrive. Nothing in the bucket is deleted then. */
export async function moveToBucket(
  schedule: Schedule,
  destination: string,
  made: StoredBackup,
  { signal, onUpload }: Uploading,
): Promise<void> {
  const { id, cluster, localFolder } = schedule;
  // Limits the files that wait during a long outage.
  await dropSurplusFiles(schedule);
  const bucket = requireBucketFolder(cluster.id, destination);
  const move = async (file: StoredBackup): Promise<void> => {
    const local = path.join(localFolder, file.name);
    const onSent = (sent: number): void => onUpload({ sent, bytes: file.bytes });
    onSent(0);
    await bucket.upload(local, file, { signal, onSent });
    await rm(local, { force: true });
  };
  await move(made);
  try {
    for (const file of await listBackups(localFolder, id)) await move(file);
  } catch (error) {
    const fields = { event: 'backupsNotUploaded', cluster: cluster.id, err: error };
    consoleHost().log.warn(fields, 'earlier backups could not be uploaded');
    return;
  }
  await dropSurplusObjects(schedule, bucket);
}
