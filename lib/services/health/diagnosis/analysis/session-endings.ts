import { minuteMs } from '@/lib/base/duration';
import { hostOf, type ConnectionFacts } from '@/lib/services/core/command-output/connections';

/** Follows sessions through successive readings, and records how each one ended. Members do not report that. */

export interface SessionListing {
  readonly at: number;
  /** Only the sessions that have a connection, by unsigned id. */
  readonly connections: ReadonlyMap<bigint, Pick<ConnectionFacts, 'address' | 'received' | 'timeoutMs'>>;
  /** Whether every member listed its connections. */
  readonly isWhole: boolean;
  /** All living sessions with the parent of one of their ephemerals, if the reading included `dump`. */
  readonly living: ReadonlyMap<bigint, string | null> | null;
}

export interface SessionEnding {
  readonly host: string;
  readonly firstSeenAt: number;
  /** It ended between these two times. */
  readonly aliveAt: number;
  readonly goneAt: number;
  /** It had stopped pinging or had no connection, so its client did not close it. */
  readonly wasSilent: boolean;
  /** The parent of one of its ephemerals. */
  readonly parent: string | null;
}

interface Followed {
  readonly address: string;
  readonly received: number | null;
  readonly timeoutMs: number;
  readonly firstSeenAt: number;
  /** The first reading with this connection and this number of requests. */
  readonly activeAt: number;
  aliveAt: number;
  wasSilent: boolean;
  parent: string | null;
}

const defaultTimeoutMs = 40_000;
/** Members round an expiry up to their next tick. */
const tickSlackMs = 4_000;
const keptMs = 10 * minuteMs;
const endingsMax = 500;

export class SessionEndings {
  private readonly followed = new Map<bigint, Followed>();
  private endings: readonly SessionEnding[] = [];

  /** Oldest first. */
  list(): readonly SessionEnding[] {
    return this.endings;
  }

  add(listing: SessionListing): void {
    const { at, connections, living, isWhole } = listing;
    this.noteConnected(listing);
    const ended: SessionEnding[] = [];
    for (const [id, session] of this.followed) {
      session.parent = living?.get(id) ?? session.parent;
      if (connections.has(id)) continue;
      if (living?.has(id) === true) {
        session.aliveAt = at;
        session.wasSilent ||= isWhole;
      } else if (living !== null || (isWhole && at - session.aliveAt > session.timeoutMs + tickSlackMs)) {
        const { address, firstSeenAt, aliveAt, wasSilent, parent } = session;
        ended.push({ host: hostOf(address), firstSeenAt, aliveAt, goneAt: at, wasSilent, parent });
        this.followed.delete(id);
      } else if (at - session.aliveAt > keptMs) this.followed.delete(id);
    }
    this.endings = [...this.endings, ...ended]
      .filter(({ goneAt }) => at - goneAt <= keptMs)
      .slice(-endingsMax);
  }

  /** Forgets the living sessions, because nobody will see when they end. */
  pause(): void {
    this.followed.clear();
  }

  private noteConnected({ at, connections }: SessionListing): void {
    for (const [id, connection] of connections) {
      const { address, received } = connection;
      const known = this.followed.get(id);
      const isIdle = known?.address === address && received !== null && known.received === received;
      const activeAt = isIdle ? known.activeAt : at;
      const timeoutMs = connection.timeoutMs ?? defaultTimeoutMs;
      this.followed.set(id, {
        // The copy lets go of the whole reply, which a substring would retain.
        address: known?.address === address ? known.address : Buffer.from(address).toString(),
        received,
        timeoutMs,
        firstSeenAt: known?.firstSeenAt ?? at,
        activeAt,
        aliveAt: at,
        // A live client pings within half of its timeout.
        wasSilent: at - activeAt > timeoutMs / 2,
        parent: known?.parent ?? null,
      });
    }
  }
}
