import { readLogs } from '@/server/source/logs';
import type { LoadedSource, LoadOptions } from '@/server/source/source';
import type { DataFile } from '@/server/storage/files';
import { RecoverError } from './error';
import { loadState } from './state';
import { survey, type Survey } from './survey';

/** A leader truncates a member's logs, but leaves its snapshots. One of them may be all that is left of a tree. */

function loneSnapshotAt({ files }: Survey, { at }: LoadOptions): DataFile | undefined {
  const isOneOfSeveral = files.kind === 'folder' && files.snapshots.length + files.logs.length > 1;
  if (at === undefined || !('zxid' in at) || !isOneOfSeveral) return undefined;
  const snapshot = files.snapshots.findLast(({ zxid }) => zxid === at.zxid);
  let isContinued = false;
  if (snapshot !== undefined)
    readLogs(files.logs, snapshot.zxid, (_txn, jump) => {
      isContinued = jump === null;
      return false;
    });
  return isContinued ? undefined : snapshot;
}

/** Like `loadState`, but the zxid of a snapshot that no log continues gives that snapshot, even if it is fuzzy. */
export async function loadPoint(found: Survey, options: LoadOptions): Promise<LoadedSource> {
  try {
    return await loadState(found, options);
  } catch (error) {
    const snapshot = error instanceof RecoverError ? loneSnapshotAt(found, options) : undefined;
    if (snapshot === undefined) throw error;
    const alone = survey({ kind: 'snapshot', path: snapshot.path, snapshots: [snapshot], logs: [] });
    const loaded = await loadState(alone, { ...options, at: undefined }).catch(() => Promise.reject(error));
    const notes = loaded.facts.notes.filter(({ kind }) => kind !== 'noLogs');
    return { ...loaded, facts: { ...loaded.facts, notes } };
  }
}
