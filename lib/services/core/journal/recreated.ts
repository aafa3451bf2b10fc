import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import type { StatView } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { Stat } from '@/lib/protocol/data';
import { parseZxid } from '@/lib/protocol/zxid';
import { imageOf, type ImageParts } from './image';
import type { Settlement } from './entry-writer';

/**
 * ZooKeeper checks only the version of a write, and a recreated znode starts at version 0 again. The console compares
 * the czxid before it writes. Only the reply shows whether the znode was recreated between that check and the write.
 */

/** Returns false if either czxid is unknown. */
export function isRecreated(czxid: string | null | undefined, stat: Stat | null): boolean {
  return typeof czxid === 'string' && stat !== null && parseZxid(czxid) !== stat.czxid;
}

export function recreatedError(path: string): ApiError {
  return new ApiError('VERSION_CONFLICT', `${path} was deleted and created again since it was read.`, {
    path,
  });
}

export const lostRace = {
  code: 'RECREATED_DURING_WRITE',
  message:
    'The znode was deleted and created again during the write. The change was applied to the new znode, and cannot be undone.',
} as const;

export function lostRaceError(path: string, stat: StatView | null): ApiError {
  return new ApiError(lostRace.code, `${path}: ${lostRace.message}`, { path, stat });
}

/** Describes an applied write for the journal. `written` has the reply's Stat and the parts that were sent. */
export function writeResult(
  read: ImageParts | null,
  written: Pick<ImageParts, 'stat'> & Partial<ImageParts>,
): Omit<Settlement, 'outcome'> & { readonly after: NodeImage } {
  const unknown = { data: 'noAuth', acl: null } as const;
  // If the parts were read from another znode, an undo must not write them into this one.
  if (read?.stat && written.stat && read.stat.czxid !== written.stat.czxid)
    return { ...lostRace, dropsBefore: true, after: imageOf({ ...unknown, ...written }) };
  return { after: imageOf({ ...(read ?? unknown), ...written }) };
}
