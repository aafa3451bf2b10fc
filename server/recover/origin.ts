import { findRecordedPoint, RecordingGapError, type RecordedPoint } from './restore-point';
import { findSource } from '@/server/source/find';
import type { Point, ServerFiles } from '@/server/source/source';
import { RecoverError } from './error';

/** The files that have the requested point. A recorder has several histories, and its own clock. */
export interface Origin {
  readonly files: ServerFiles;
  readonly at: Point | undefined;
  readonly recorded: RecordedPoint | null;
}

function recordedPointIn(source: string, at: Point | undefined): RecordedPoint | null {
  try {
    return findRecordedPoint(source, at);
  } catch (error) {
    if (!(error instanceof RecordingGapError)) throw error;
    throw new RecoverError('unreachable', error.message, error.lastReachableZxid);
  }
}

export async function originOf(
  source: string,
  logDir: string | undefined,
  at: Point | undefined,
): Promise<Origin> {
  const recorded = recordedPointIn(source, at);
  if (recorded !== null) return { files: recorded.source, at: recorded.at, recorded };
  const files = await findSource(source, { logDir, at, mayLackLogs: true });
  if (files.kind !== 'backup') return { files, at, recorded };
  throw new RecoverError(
    'source',
    `${source} is a backup, which lacks zxids and sequence counters. Start an empty ensemble, restore the backup with zkData restore, and restart all clients. Or name a data folder, a snapshot or a recorder's folder.`,
  );
}
