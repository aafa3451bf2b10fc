import 'server-only';
import { mayWarn, sessionsBytes } from '@/lib/base/readings';
import type { ClusterSettings } from '@/lib/config/settings';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readingAgeMaxMs } from '@/lib/services/core/trees/tree-version';
import {
  clusterSessions,
  isStillCurrent,
  type SessionReading,
} from '@/lib/services/ensemble/sessions/session-reading';

/** Knows for the lenses which sessions have a connection. */

const sessionsBytesMax = 200_000;
/** Sessions are read at least this often, because one client may leave while another one returns. */
const keptMs = 45_000;

export class LensSessions {
  private reading: SessionReading | null = null;
  /** The reading that the last round used instead of a new one. */
  private kept: SessionReading | null = null;
  private readAt = 0;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Queries the members only if that is cheap for them, and if the probes leave a doubt about the last reading. */
  async read(now: number): Promise<void> {
    const { cluster } = this;
    const shared = clusterSessions(cluster);
    const figures = clusterProber(cluster)
      .list()
      .flatMap((row) => (row.reading?.up === true ? [row.reading] : []));
    const isCheap =
      figures.some(({ connections }) => connections !== null) && sessionsBytes(figures) <= sessionsBytesMax;
    this.readAt = now;
    let last = shared.current();
    const isRecent = last !== null && Math.abs(now - last.at) < keptMs;
    this.kept = isCheap && isRecent && isStillCurrent(cluster, last!) ? last : null;
    if (isCheap && this.kept === null)
      last = await asPurpose(cluster.id, 'holds', () => shared.fresh(now)).catch(() => null);
    const isWhole = last?.coverage === 'complete';
    this.reading = last !== null && isWhole && mayWarn(last.at, now) ? last : null;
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
