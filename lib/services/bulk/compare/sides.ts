import 'server-only';
import { createReadStream } from 'node:fs';
import type { ComparedSide } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';
import { BackupScope } from '@/lib/data/backup/scope';
import { bothMissingText, notSavedText } from '@/lib/data/compare/missing-roots';
import { savedPathsOf } from '@/lib/data/compare/saved-paths';
import { hideValue, markMasked, pathsIn } from '@/lib/data/compare/store/records';
import type { ClusterSettings } from '@/lib/config/settings';
import { absolutePath } from '@/lib/protocol/path';
import { requirePermission } from '@/lib/services/core/access/decide';
import { findFile, withLocalCopy } from '../backups/files';
import { findBackupSet } from '../backups/schedules';
import { backupGate } from '../backups/secrets';
import { findCluster } from '@/lib/services/core/clusters/find';
import { requirePath } from '@/lib/services/core/clusters/views';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parseFile } from '@/lib/services/core/parser-pool/parse';
import { backupTimeOf, uploadedFile } from '../transfer/uploads';
import { SideMasks } from './masks';
import {
  newSideState,
  rootOf,
  sideText,
  type SideWriter,
  type Side,
  type Sides,
  type SideState,
} from './side';
import { openTreeSide } from './tree-side';

const checkedAtOnce = 1_000;

/** `root` is the cluster's path of the chunk's root. */
async function applyMasks(chunk: Buffer, root: string, masks: SideMasks): Promise<void> {
  const slice = new TimeSlice();
  let count = 0;
  for (const { path, at } of pathsIn(chunk)) {
    const full = absolutePath(root, path);
    if (masks.mayHide(full)) {
      const { isMasked, isWithheld } = await masks.of(full, true);
      if (isMasked) markMasked(chunk, at);
      if (isWithheld) hideValue(chunk, at);
    }
    count += 1;
    if (count % checkedAtOnce === 0) await slice.yieldIfDue();
  }
}

/** A backup or an upload. `withFile` provides it on the local disk. */
function fileSide(
  side: ComparedSide,
  name: string,
  masks: SideMasks | null,
  withFile: (into: SideWriter, read: (file: string) => Promise<void>) => Promise<void>,
): Side {
  const { path } = side;
  const state: SideState = { ...newSideState(side), file: { name, root: null } };
  const encoding = side.kind === 'upload' ? side.encoding : undefined;
  let holdsText = false;
  let covered = BackupScope.whole;
  const read = async (file: string, into: SideWriter): Promise<void> => {
    try {
      for await (const { head, chunk, scope } of parseFile('comparedParts', { file, name, path, encoding })) {
        state.hasAcls = head.hasAcls;
        holdsText = head.holdsText;
        state.file = { name, root: head.root };
        if (into.cancelled()) return;
        if (scope !== null) covered = new BackupScope(scope).within(path);
        if (chunk === null) continue;
        if (masks !== null) await applyMasks(chunk.bytes, rootOf(state), masks);
        await into.addChunk(chunk);
      }
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      const where = error.line === undefined ? 'cannot be compared' : `has an error in line ${error.line}`;
      throw new ApiError('BAD_REQUEST', `${name} ${where}: ${error.message}.`);
    }
    state.savedPaths = savedPathsOf(covered) ?? undefined;
    if (state.savedPaths?.length === 0)
      throw new ApiError('NO_NODE', notSavedText(name, rootOf(state), covered.facts.paths), { path });
  };
  return {
    state,
    cluster: null,
    masks,
    sees: () => true,
    seesBelow: () => true,
    holdsText: () => holdsText,
    covers: (one) => covered.covers(one),
    read: (into) => withFile(into, (file) => read(file, into)),
  };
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
  let local = '';
  const open = () => Promise.resolve(createReadStream(/*turbopackIgnore: true*/ local));
  const masks = new SideMasks(cluster, (reveals) => backupGate(cluster, open, reveals));
  return fileSide(
    { ...side, cluster: id, schedule: scheduleId, file, path },
    found.name,
    masks,
    (into, read) => withLocalCopy(found, into.cancelled, (copy) => read((local = copy))),
  );
}

function openUpload(cluster: ClusterSettings, side: ComparedSide & { kind: 'upload' }): Side {
  requirePath(side.path);
  const file = uploadedFile(cluster, side.upload);
  const open = () => Promise.resolve(createReadStream(/*turbopackIgnore: true*/ file));
  const isBackup = backupTimeOf(cluster, side.upload) !== null;
  const masks = isBackup ? new SideMasks(cluster, (reveals) => backupGate(cluster, open, reveals)) : null;
  return fileSide(side, side.name ?? 'The file', masks, (_, read) => read(file));
}

async function openSide(cluster: ClusterSettings, side: ComparedSide): Promise<Side> {
  if (side.kind === 'tree') return openTreeSide(side);
  return side.kind === 'backup' ? openBackup(side) : openUpload(cluster, side);
}

export function requireOneRoot({ left, right }: Sides): void {
  if (!left.state.isMissing || !right.state.isMissing) return;
  const text = bothMissingText(sideText(left.state), sideText(right.state));
  throw new ApiError('NO_NODE', text, { path: left.state.side.path });
}

/** `cluster` is the one in which the comparison was requested, and which holds its uploads. */
export async function openSides(
  cluster: ClusterSettings,
  left: ComparedSide,
  right: ComparedSide,
): Promise<Sides> {
  const sides = { left: await openSide(cluster, left), right: await openSide(cluster, right) };
  requireOneRoot(sides);
  return sides;
}
