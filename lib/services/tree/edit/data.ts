import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ConflictDetails, SetDataRequest, SetDataResponse } from '@/lib/api/znodes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { aclView } from '@/lib/protocol/acl';
import { dataView, provenanceOf, requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf, readParts } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '@/lib/services/core/clusters/visible-children';
import { clusterSession, type ClusterSession } from '@/lib/services/core/clusters/sessions';
import { withOutcome } from '@/lib/services/core/journal/outcome';

/** Builds a conflict error with the current state, for the side-by-side view. Unreadable parts are null. */
export async function conflict(
  session: ClusterSession,
  path: string,
  expectedVersion: number,
): Promise<ApiError> {
  const client = session.use();
  const [read, acl] = await Promise.allSettled([client.getData(path), client.getACL(path)]);
  if (read.status === 'rejected' && isKeeperError(read.reason, 'NONODE')) throw read.reason;
  const value = read.status === 'fulfilled' ? read.value.value : null;
  const details: ConflictDetails = {
    path,
    expectedVersion,
    stat: value === null ? null : await visibleStat(session.settings.id, client, path, value.stat),
    data: value === null || (await new ValueGate(session.settings).hides(path)) ? null : dataView(value.data),
    acl: acl.status === 'fulfilled' ? aclView(acl.value.value.acl) : null,
  };
  const now = value === null ? 'it has another version now' : `it has version ${value.stat.version} now`;
  return new ApiError(
    'VERSION_CONFLICT',
    `${path} was changed since version ${expectedVersion} was read; ${now}.`,
    { ...details },
  );
}

/** Writes a value if its version is unchanged. `undoes` is the id of the journal entry being undone. */
export function writeData(
  cluster: ClusterSettings,
  request: SetDataRequest,
  undoes?: number,
): Promise<SetDataResponse> {
  const { path, version } = request;
  requirePath(path);
  const data = request.data === null ? null : Buffer.from(request.data, 'base64');
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const parts = await readParts(session.use(), path);
    const before = parts && imageOf(parts);
    const intended = intendedOf(data, null);
    try {
      const written = await withJournalEntry(
        cluster,
        { kind: 'set', path, before, undoes, intended },
        () =>
          withOutcome(
            session,
            { kind: 'set', path, before: before && { ...before, version }, intended },
            (client) => client.setData(path, data, version),
          ),
        ({ value }) => ({ after: imageOf({ stat: value, data, acl: parts?.acl ?? null }) }),
      );
      const stat = await visibleStat(cluster.id, session.use(), path, written.value);
      return { path, stat, provenance: provenanceOf(written) };
    } catch (error) {
      if (!isKeeperError(error, 'BADVERSION')) throw error;
      throw await conflict(session, path, version);
    }
  });
}
