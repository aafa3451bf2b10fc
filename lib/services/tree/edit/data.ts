import 'server-only';
import type { SetDataRequest, SetDataResponse } from '@/lib/api/znodes';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { provenanceOf, requirePath } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { visibleStat } from '../browse/visible-children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withOutcome } from '@/lib/services/core/journal/outcome';
import { isRecreated, lostRaceError, writeResult } from '@/lib/services/core/journal/recreated';
import { conflict, readLatest, requireSameZnode } from './conflicts';

/** Writes a value if its version and czxid are unchanged. `undoes` is the id of the journal entry being undone. */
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
    const parts = await readLatest(session, path);
    const before = parts && imageOf(parts);
    const intended = intendedOf(data, null);
    try {
      const written = await withJournalEntry(
        cluster,
        { kind: 'set', path, before, undoes, intended },
        async (change) => {
          await requireSameZnode(session, request, parts);
          const sent = { kind: 'set', path, before: before && { ...before, version }, intended } as const;
          const reply = await withOutcome(session, sent, (client) => client.setData(path, data, version));
          return { ...reply, change };
        },
        ({ value }) => writeResult(parts, { stat: value, data }),
      );
      const stat = await visibleStat(session, path, written.value);
      if (isRecreated(request.czxid, written.value)) throw lostRaceError(path, stat);
      return { path, stat, change: written.change, provenance: provenanceOf(written) };
    } catch (error) {
      if (!isKeeperError(error, 'BADVERSION')) throw error;
      throw await conflict(session, request);
    }
  });
}
