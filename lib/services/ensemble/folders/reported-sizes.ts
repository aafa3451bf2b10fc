import type { FolderState } from '@/lib/api/metrics';
import type { ReadingSource } from '@/lib/api/reading';
import { isAtLeast, kindOfVersion } from '@/lib/client/capabilities';
import type { Release } from '@/lib/protocol/ops';

/** Reads the sizes of a member's data folders from its reply to `conf`. Pure. */

/** The sums of the file lengths in `version-2`, including the preallocated space of logs. */
export interface FolderSizes {
  readonly dataDirSize: number;
  readonly dataLogSize: number;
  /** Snapshots and logs are in one folder, so both sizes count the same bytes. */
  readonly isShared: boolean;
}

export const totalBytes = ({ dataDirSize, dataLogSize, isShared }: FolderSizes): number =>
  isShared ? dataDirSize : dataDirSize + dataLogSize;

/** ZOOKEEPER-4730, which 3.8.4 and 3.9.2 fix. */
const swapsSizes = (release: Release): boolean =>
  !isAtLeast(release, isAtLeast(release, [3, 9, 0]) ? [3, 9, 2] : [3, 8, 4]);

const bytesOf = (text = ''): number | null => (/^\d{1,15}$/.test(text) ? Number(text) : null);

/** Returns the sizes, or why there are none. Null means that the member did not answer. */
export function reportedSizes(
  settings: ReadonlyMap<string, string>,
  version: string | null,
  conf: Pick<ReadingSource, 'asked' | 'fault' | 'enableWith'>,
): FolderSizes | Exclude<FolderState, 'shared' | 'separate'> | null {
  const kind = kindOfVersion(version);
  if (kind?.product === 'keeper') return 'keeper';
  const first = bytesOf(settings.get('dataDirSize'));
  const second = bytesOf(settings.get('dataLogSize'));
  if (first === null || second === null) {
    if (kind !== null && !isAtLeast(kind.release, [3, 5, 1])) return 'notReported';
    // AdminServer answers in place of a word that is not allowed, but without the sizes.
    if (conf.asked !== 'conf' || conf.enableWith !== null) return 'notAllowed';
    return conf.fault === null ? 'notReported' : null;
  }
  // Two paths can lead to one folder, and a file can appear between the two sums of one folder.
  const folder = settings.get('dataDir');
  const isSamePath = folder?.endsWith('version-2') === true && folder === settings.get('dataLogDir');
  if (isSamePath || first === second) return { dataDirSize: second, dataLogSize: second, isShared: true };
  if (kind === null) return 'unknownVersion';
  const [dataDirSize, dataLogSize] = swapsSizes(kind.release) ? [second, first] : [first, second];
  return { dataDirSize, dataLogSize, isShared: false };
}
