/**
 * The session table and session expiry (Apache's SessionTrackerImpl). The table is replicated state, changed by
 * createSession and closeSession transactions. Expiry is local: sessions are grouped in buckets of one tick, and move
 * to a later bucket only when theirs is due, so a touch is just an assignment. The caller passes monotonic times in ms.
 */
export class Session {
  /** Its closeSession is outstanding, so it accepts no more requests. */
  closing = false;
  /** The time at which it expires unless touched. Always a multiple of the tick. */
  expiresAtMs = 0;
  /** On a leader: an object that identifies the server that its client is connected to. Null until one claims it. */
  owner: object | null = null;
  /** See `local-sessions.ts`. `upgrading` is the transition from local to global. */
  scope: 'global' | 'local' | 'upgrading' = 'global';
  /** Whether its client was active since the last report to the leader. */
  touched = false;
  /** The time of its bucket, at or before `expiresAtMs`. */
  bucketMs = 0;

  constructor(
    readonly sessionId: bigint,
    /** As negotiated at creation. A later connection may have negotiated another timeout. */
    readonly timeoutMs: number,
  ) {}
}

export class SessionTracker {
  private readonly sessions = new Map<bigint, Session>();
  private readonly buckets = new Map<number, Set<Session>>();
  private dueMs: number;

  constructor(
    private readonly tickTimeMs: number,
    nowMs: number,
  ) {
    this.dueMs = this.tickAfter(nowMs);
  }

  /** The first tick strictly after `atMs`. */
  private tickAfter(atMs: number): number {
    return (Math.floor(atMs / this.tickTimeMs) + 1) * this.tickTimeMs;
  }

  get size(): number {
    return this.sessions.size;
  }

  get(sessionId: bigint): Session | undefined {
    return this.sessions.get(sessionId);
  }

  all(): Iterable<Session> {
    return this.sessions.values();
  }

  /** Adds a session, or restarts its timer if it exists (a replayed createSession). */
  add(sessionId: bigint, timeoutMs: number, nowMs: number): Session {
    let session = this.sessions.get(sessionId);
    if (session === undefined) {
      session = new Session(sessionId, timeoutMs);
      this.sessions.set(sessionId, session);
    }
    this.touch(session, timeoutMs, nowMs);
    return session;
  }

  remove(sessionId: bigint): void {
    const session = this.sessions.get(sessionId);
    if (session === undefined) return;
    session.closing = true;
    this.sessions.delete(sessionId);
    this.leaveBucket(session);
  }

  /** Removes a session without closing it, so that another tracker can adopt it. */
  release(session: Session): void {
    this.sessions.delete(session.sessionId);
    this.leaveBucket(session);
    session.bucketMs = 0;
  }

  /** Adds a session that another tracker released. `add` then starts its timer. */
  adopt(session: Session): void {
    this.sessions.set(session.sessionId, session);
  }

  clear(): void {
    this.sessions.clear();
    this.buckets.clear();
  }

  touch(session: Session, timeoutMs: number, nowMs: number): void {
    session.expiresAtMs = this.tickAfter(nowMs + timeoutMs);
    session.touched = true;
    // A later expiry is noticed when the bucket is due. An earlier one (a shorter or first timeout) needs a move now.
    if (session.bucketMs === 0 || session.expiresAtMs < session.bucketMs) this.enterBucket(session);
  }

  private enterBucket(session: Session): void {
    this.leaveBucket(session);
    session.bucketMs = session.expiresAtMs;
    const bucket = this.buckets.get(session.bucketMs);
    if (bucket === undefined) this.buckets.set(session.bucketMs, new Set([session]));
    else bucket.add(session);
  }

  private leaveBucket(session: Session): void {
    const bucket = this.buckets.get(session.bucketMs);
    if (bucket === undefined || !bucket.delete(session)) return;
    if (bucket.size === 0) this.buckets.delete(session.bucketMs);
  }

  /** Restarts all timeouts, because the sessions' last activity is unknown after a start. */
  restartTimers(nowMs: number): void {
    this.buckets.clear();
    this.dueMs = this.tickAfter(nowMs);
    for (const session of this.sessions.values()) {
      session.bucketMs = 0;
      session.closing = false;
      session.owner = null;
      this.touch(session, session.timeoutMs, nowMs);
    }
  }

  /** Marks each expired session as closing when it is yielded. Those that the caller does not take stay due. */
  *takeExpired(nowMs: number): Generator<Session, void> {
    for (; this.dueMs <= nowMs; this.dueMs += this.tickTimeMs) {
      for (const session of this.buckets.get(this.dueMs) ?? []) {
        this.leaveBucket(session);
        if (session.closing) continue;
        if (session.expiresAtMs > this.dueMs) this.enterBucket(session);
        else {
          session.closing = true;
          yield session;
        }
      }
    }
  }

  /** Groups the sessions by expiry time, soonest first. */
  byExpiry(): [expiresAtMs: number, sessions: Session[]][] {
    const byTime = Map.groupBy(this.sessions.values(), ({ expiresAtMs }) => expiresAtMs);
    return [...byTime].sort(([a], [b]) => a - b);
  }
}
