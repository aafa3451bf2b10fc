import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import type { SessionsResponse } from '@/lib/api/sessions';
import type { LocalizedText } from '@/lib/base/localized-text';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { localize } from '@/lib/i18n/localize';
import { whyLockAlertsOff } from '@/lib/services/ensemble/locks/lock-monitor';
import { probedCounts, whyEphemeralsIncomplete } from '@/lib/services/ensemble/sessions/list-limits';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { ephemeralsRead } from './analysis/large-sessions';

function whyLargeSessionsOff(cluster: ClusterSettings): LocalizedText | null {
  const count = Math.max(0, ...probedCounts(cluster).map(({ ephemerals }) => ephemerals ?? 0));
  if (count > ephemeralsRead.most)
    return localize('checksOff.ephemerals', { count, limit: ephemeralsRead.most });
  return whyEphemeralsIncomplete(clusterSessions(cluster).current()?.sources ?? []);
}

/** The route serializes a long list only once if it gets the same object again. */
const responses = new WeakMap<SessionsResponse, SessionsResponse>();

/** Adds the checks of sessions and locks that are off. A snapshot has no checks. */
export function withChecksOff(cluster: ClusterSettings, response: SessionsResponse): SessionsResponse {
  if (isFrozen(cluster)) return response;
  const locks = whyLockAlertsOff(cluster) ?? undefined;
  const largeSessions = whyLargeSessionsOff(cluster) ?? undefined;
  if (locks === undefined && largeSessions === undefined) return response;
  const checksOff = { locks, largeSessions };
  if (!isDeepStrictEqual(responses.get(response)?.checksOff, checksOff))
    responses.set(response, { ...response, checksOff });
  return responses.get(response)!;
}
