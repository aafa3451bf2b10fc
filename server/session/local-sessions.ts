import type { Session, SessionTracker } from './session-tracker';

/**
 * Sessions that only one member knows (Apache's UpgradeableSessionTracker). They are created, expired and closed
 * without a transaction, and end with the member's role. To own an ephemeral znode, a session first becomes global: it
 * leaves this tracker (`beginUpgrade`), and joins the replicated table when its createSession is applied
 * (`takeUpgraded`).
 */
export class LocalSessions {
  private readonly upgrading = new Map<bigint, Session>();

  constructor(private readonly tracker: SessionTracker) {}

  get size(): number {
    return this.tracker.size;
  }

  get(sessionId: bigint): Session | undefined {
    return this.tracker.get(sessionId) ?? this.upgrading.get(sessionId);
  }

  open(sessionId: bigint, timeoutMs: number, nowMs: number): Session {
    const session = this.tracker.add(sessionId, timeoutMs, nowMs);
    session.scope = 'local';
    return session;
  }

  /** Ignores a session that is being upgraded. Its timeout restarts when it becomes global. */
  touch(session: Session, timeoutMs: number, nowMs: number): void {
    if (session.scope === 'local') this.tracker.touch(session, timeoutMs, nowMs);
  }

  close(session: Session): void {
    this.tracker.remove(session.sessionId);
  }

  beginUpgrade(session: Session): void {
    this.tracker.release(session);
    session.scope = 'upgrading';
    this.upgrading.set(session.sessionId, session);
  }

  /** Called just before a createSession is applied. Returns the session if it was being upgraded. */
  takeUpgraded(sessionId: bigint): Session | undefined {
    const session = this.upgrading.get(sessionId);
    if (session === undefined) return undefined;
    this.upgrading.delete(sessionId);
    session.scope = 'global';
    return session;
  }

  takeExpired(nowMs: number): Session[] {
    return [...this.tracker.takeExpired(nowMs)];
  }

  byExpiry(): ReturnType<SessionTracker['byExpiry']> {
    return this.tracker.byExpiry();
  }

  clear(): void {
    this.tracker.clear();
    this.upgrading.clear();
  }
}
