import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { readingAgeMaxMs } from '@/lib/services/core/trees/tree-version';
import {
  hasProbedCounts,
  regularReadBytesMax,
  whyIncomplete,
  whyTooManySessions,
} from '@/lib/services/ensemble/sessions/list-limits';
import {
  clusterSessions,
  isStillCurrent,
  type SessionReading,
} from '@/lib/services/ensemble/sessions/session-reading';

/** Knows for the lenses which sessions have a connection. */

/** Sessions are read at least this often, because one client may leave while another one returns. */
const keptMs = 45_000;

function whyUnusable(reading: SessionReading | null): LocalizedText {
  const isPartial = reading !== null && reading.coverage !== 'complete';
  return (
    whyIncomplete(reading?.sources ?? []) ??
    localize(isPartial ? 'checksOff.incomplete' : 'whyUnchecked.sessions')
  );
}

export class LensSessions {
  private reading: SessionReading | null = null;
  /** The reading that the last round used instead of a new one. */
  private kept: SessionReading | null = null;
  private readAt = 0;
  private reason: LocalizedText | null = localize('whyUnchecked.notYet');

  constructor(private readonly cluster: ClusterSettings) {}

  /** Queries the members only if that is cheap for them, and if the probes leave a doubt about the last reading. */
  async read(now: number): Promise<void> {
    const { cluster } = this;
    const shared = clusterSessions(cluster);
    const whyTooMany = whyTooManySessions(cluster, regularReadBytesMax);
    const isCheap = hasProbedCounts(cluster) && whyTooMany === null;
    this.readAt = now;
    let last = shared.current();
    const isRecent = last !== null && Math.abs(now - last.at) < keptMs;
    this.kept = isCheap && isRecent && isStillCurrent(cluster, last!) ? last : null;
    if (isCheap && this.kept === null)
      last = await asPurpose(cluster.id, 'holds', () => shared.fresh(now)).catch(() => null);
    const isWhole = last?.coverage === 'complete';
    this.reading = last !== null && isWhole && mayWarn(last.at, now) ? last : null;
    // Only `dump` lists the sessions that have no connection.
    this.reason = this.reading?.hasAllEphemerals === true ? null : (whyTooMany ?? whyUnusable(last));
  }

  /** Why the last round could not find disconnected holders, as a clause after "because". Null if it could. */
  get whyOff(): LocalizedText | null {
    return this.reason;
  }

  /** Returns true once if the next probes contradict the kept reading. The last round must then be repeated. */
  takeDoubt(now: number): boolean {
    const { kept } = this;
    if (kept === null || now - this.readAt > readingAgeMaxMs || isStillCurrent(this.cluster, kept))
      return false;
    this.kept = null;
    return true;
  }

  isConnected(session: bigint): boolean | null {
    if (this.reading === null || this.reading.isFrozen === true) return null;
    const facts = this.reading.sessions.get(BigInt.asUintN(64, session));
    return facts === undefined ? null : facts.connection !== null;
  }
}
