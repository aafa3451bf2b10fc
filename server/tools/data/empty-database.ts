import { Database } from '@/server/processors/database';
import { SessionTracker } from '@/server/session/session-tracker';

/** TTL support is always on, because TTL znodes would otherwise look like ephemerals of unknown sessions. */
export function emptyDatabase(): Database {
  const tickTimeMs = 2_000;
  return new Database(new SessionTracker(tickTimeMs, 0), true, () => 0, 'on');
}
