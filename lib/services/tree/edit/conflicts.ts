import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ConflictDetails } from '@/lib/api/znodes';
import { aclView } from '@/lib/protocol/acl';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { dataView } from '@/lib/services/core/clusters/views';
import { visibleStat } from '../browse/visible-children';
import { readParts, type ImageParts } from '@/lib/services/core/journal/image';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import { ValueGate } from '@/lib/services/core/redaction/gate';

/** The znode that the caller saw. `version` is that of the ACL if the ACL is written. */
export interface ExpectedZnode {
  readonly path: string;
  readonly version?: number | undefined;
  readonly czxid?: string | undefined;
}

/** Syncs first, because a member that lags still has a znode that the leader has replaced. */
export async function readLatest(session: ClusterSession, path: string): Promise<ImageParts | null> {
  const client = session.use();
  await client.sync(path);
  return readParts(client, path);
}

function conflictMessage({ path, version, czxid }: ExpectedZnode, stat: Stat | null): string {
  if (stat !== null && isRecreated(czxid, stat))
    return `${path} was deleted and created again since it was read; its czxid is ${formatZxid(stat.czxid)}, not ${czxid}.`;
  const now = stat === null ? 'it has another version now' : `it has version ${stat.version} now`;
  return `${path} was changed since version ${version} was read; ${now}.`;
}

async function conflictWith(
  session: ClusterSession,
  expected: ExpectedZnode,
  { stat, data, acl }: ImageParts,
): Promise<ApiError> {
  const { path, version = -1 } = expected;
  const dataOmitted =
    data === 'noAuth' ? data : data?.byteLength ? await new ValueGate(session.settings).refusal(path) : null;
  const details: ConflictDetails = {
    path,
    expectedVersion: version,
    stat: stat && (await visibleStat(session, path, stat)),
    data: data === 'noAuth' || dataOmitted !== null ? null : dataView(data),
    ...(dataOmitted !== null && { dataOmitted }),
    acl: acl && aclView(acl),
  };
  return new ApiError('VERSION_CONFLICT', conflictMessage(expected, stat), { ...details });
}

/** Builds a conflict error with the current state, for the side-by-side view. Unreadable parts are null. */
export async function conflict(session: ClusterSession, expected: ExpectedZnode): Promise<ApiError> {
  // The write is known to have failed, even if the connection ends now.
  const unread: ImageParts = { stat: null, data: 'noAuth', acl: null };
  const parts = await readParts(session.use(), expected.path).catch(() => unread);
  if (parts === null) throw new KeeperError('NONODE', { path: expected.path });
  return conflictWith(session, expected, parts);
}

/** Throws unless `current` has the expected czxid. Without one, any znode is accepted. */
export async function requireSameZnode(
  session: ClusterSession,
  expected: ExpectedZnode,
  current: ImageParts | null,
): Promise<void> {
  const { path, czxid } = expected;
  if (czxid === undefined) return;
  if (current === null) throw new KeeperError('NONODE', { path });
  if (current.stat === null) {
    throw new ApiError(
      'NO_AUTH',
      `The console may not read ${path}, so it cannot check that the czxid is ${czxid}. Nothing was changed.`,
      { path },
    );
  }
  if (isRecreated(czxid, current.stat)) throw await conflictWith(session, expected, current);
}
