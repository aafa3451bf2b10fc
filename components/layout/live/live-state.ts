import type { PageReading } from '@/components/ui/page-reading';
import type { SessionState } from '@/lib/api/clusters';

export interface LiveFacts {
  /** The console itself does not respond. */
  readonly isOffline: boolean;
  /** The console has asked for a new login, and has not got one in this tab. */
  readonly isLoginWanted: boolean;
  /** Undefined on a page without a cluster. */
  readonly session: SessionState | undefined;
  /** The time of data that should have been replaced by now. */
  readonly staleAt: number | null;
  readonly isStreamLost: boolean;
  readonly isPaused: boolean;
  readonly isSnapshot: boolean;
  readonly readings: readonly PageReading[];
}

export interface LiveStatus {
  readonly kind:
    | Exclude<SessionState, 'connected' | 'idle'>
    | 'loginExpired'
    | 'offline'
    | 'stale'
    | 'streamLost'
    | 'past'
    | 'asOf'
    | 'paused'
    | 'live';
  readonly tone: 'good' | 'quiet' | 'warn' | 'danger';
  /** The time of the data on the page, if it is not the present. */
  readonly at: number | null;
}

/** Data that is only read on request draws attention at this age. */
const oldReadingMs = 5 * 60_000;

/** Returns the gravest reason why the page does not show the present. It is `live` only if there is none. */
export function liveStatusOf(facts: LiveFacts, now: number): LiveStatus {
  const { session, staleAt, readings } = facts;
  const times = readings.flatMap(({ at }) => at ?? []);
  const readAt = times.length === 0 ? null : Math.min(...times);
  const at = staleAt === null ? readAt : Math.min(staleAt, ...times);
  // A login that a proxy has renewed shows only in requests that succeed again.
  if (facts.isLoginWanted && (facts.isOffline || facts.isStreamLost || staleAt !== null))
    return { kind: 'loginExpired', tone: 'warn', at };
  if (facts.isOffline) return { kind: 'offline', tone: 'danger', at };
  if (session === 'disconnected' || session === 'authFailed') return { kind: session, tone: 'danger', at };
  if (staleAt !== null) return { kind: 'stale', tone: 'danger', at };
  if (facts.isSnapshot || readings.some(({ isPast }) => isPast))
    return { kind: 'past', tone: 'quiet', at: null };
  if (session === 'readOnly') return { kind: session, tone: 'warn', at };
  if (at !== null) return { kind: 'asOf', tone: now - at > oldReadingMs ? 'warn' : 'quiet', at };
  if (facts.isPaused) return { kind: 'paused', tone: 'warn', at };
  if (facts.isStreamLost) return { kind: 'streamLost', tone: 'warn', at };
  return session === 'connecting' ? { kind: session, tone: 'quiet', at } : { kind: 'live', tone: 'good', at };
}
