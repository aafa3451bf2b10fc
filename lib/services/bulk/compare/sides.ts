import 'server-only';
import { createReadStream } from 'node:fs';
import type { ComparedSide } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';
import { hideValue, pathsIn } from '@/lib/data/compare/store/records';
import type { ClusterSettings } from '@/lib/config/settings';
import { absolutePath } from '@/lib/protocol/path';
import { requirePermission } from '@/lib/services/core/access/decide';
import { notHidden, type ValueGate } from '@/lib/services/core/redaction/gate';
import { findFile, withLocalCopy } from '../backups/files';
import { findBackupSet } from '../backups/schedules';
import { backupGate } from '../backups/secrets';
import { findCluster } from '@/lib/services/core/clusters/find';
import { requirePath } from '@/lib/services/core/clusters/views';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parseFile } from '@/lib/services/core/parser-pool/parse';
import { uploadedFile } from '../transfer/uploads';
import { newSideState, type SideWriter, type Side, type SideState } from './side';
import { openTreeSide } from './tree-side';

const checkedAtOnce = 1_000;

/** `root` is the cluster's path of the chunk's root. */
async function hideMasked(chunk: Buffer, root: string, gate: ValueGate): Promise<void> {
  const slice = new TimeSlice();
  let count = 0;
  for (const { path, at } of pathsIn(chunk)) {
    const hides = gate.hides(absolutePath(root, path));
    if (hides !== notHidden && (await hides)) hideValue(chunk, at);
    count += 1;
    if (count % checkedAtOnce === 0) await slice.yieldIfDue();
  }
}

/** Reads a backup or an upload. `gate` is null for an upload, whose values the caller already has. */
async function readFileSide(
  { file, name, path }: { readonly file: string; readonly name: string; readonly path: string },
  state: SideState,
  into: SideWriter,
  gate: ValueGate | null,
): Promise<void> {
  try {
    for await (const { head, chunk } of parseFile('comparedParts', { file, name, path })) {
      state.hasAcls = head.hasAcls;
      state.file = { name, root: head.root };
      if (into.cancelled()) return;
      if (chunk === null) continue;
      if (gate !== null) await hideMasked(chunk.bytes, absolutePath(head.root ?? '/', path), gate);
      await into.addChunk(chunk);
    }
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    const where = error.line === undefined ? 'cannot be compared' : `has an error in line ${error.line}`;
    throw new ApiError('BAD_REQUEST', `${name} ${where}: ${error.message}.`);
  }
  if (state.read === 0 && !into.cancelled())
    throw new ApiError('NO_NODE', `${name} has no znode ${path}.`, { path });
}

async function openBackup({
  cluster: id,
  schedule: scheduleId,
  file,
  path,
  ...side
}: ComparedSide & { kind: 'backup' }): Promise<Side> {
  const cluster = findCluster(id);
  requirePermission(cluster, 'backups', 'somewhere');
  requirePath(path);
  const found = await findFile(findBackupSet(cluster, scheduleId), file);
  const state = newSideState({ ...side, cluster: id, schedule: scheduleId, file, path });
  state.file = { name: found.name, root: null };
  let local = '';
  const gate = backupGate(cluster, () => Promise.resolve(createReadStream(/*turbopackIgnore: true*/ local)));
  return {
    state,
    cluster: null,
    sees: () => true,
    read: (into) =>
      withLocalCopy(found, into.cancelled, (copy) => {
        local = copy;
        return readFileSide({ file: copy, name: found.name, path }, state, into, gate);
      }),
  };
}

function openUpload(cluster: ClusterSettings, side: ComparedSide & { kind: 'upload' }): Side {
  const { upload, name = 'The file', path } = side;
  requirePath(path);
  const file = uploadedFile(cluster, upload);
  const state = newSideState(side);
  state.file = { name, root: null };
  return {
    state,
    cluster: null,
    sees: () => true,
    read: (into) => readFileSide({ file, name, path }, state, into, null),
  };
}

/** `cluster` is the one in which the comparison was requested, and which holds its uploads. */
export async function openSide(cluster: ClusterSettings, side: ComparedSide): Promise<Side> {
  if (side.kind === 'tree') return openTreeSide(side);
  return side.kind === 'backup' ? openBackup(side) : openUpload(cluster, side);
}
