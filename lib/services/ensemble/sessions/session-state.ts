import type { ClientsHead } from '@/lib/api/reading';
import type { SessionRow } from '@/lib/api/sessions';
import { isSilent, type JoinedSession } from '@/lib/services/core/command-output/join';
import type { SessionReading } from './session-reading';
import type { WatchReading } from './watch-reading';

/** Draws the conclusions about one session that depend on how complete a reading is. Pure. */

type Connections = Pick<SessionReading, 'coverage' | 'isFrozen'>;

export const headOf = ({ at, sources, coverage }: SessionReading | WatchReading): ClientsHead => ({
  at,
  sources: [...sources],
  coverage,
});

export function connectionState(reading: Connections, facts: JoinedSession): SessionRow['state'] {
  if (facts.connection !== null) return 'connected';
  return reading.coverage === 'complete' && reading.isFrozen !== true ? 'disconnected' : 'unknown';
}

/** An idle connection may be one that the client has left for a member that was not read. */
export const isKnownSilent = (reading: Connections, facts: JoinedSession): boolean =>
  reading.coverage === 'complete' && isSilent(facts);

/** A session's watches are all on one member, so one untruncated list that has the session is enough. */
export function hasAllWatchesOf({ coverage, bySession, sources }: WatchReading, session: bigint): boolean {
  return coverage === 'complete' || (bySession.has(session) && !sources.some(({ truncated }) => truncated));
}
