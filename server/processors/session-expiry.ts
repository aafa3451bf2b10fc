import { ops } from '@/lib/protocol/ops';
import type { Session } from '@/server/session/session-tracker';
import type { Database } from './database';
import type { PipelineMeter } from './meter';
import type { RequestPath } from './request-path';
import { noSessionErrors } from './requests';

/** The limit on the outstanding closes, counted in ephemerals. A session itself counts as `sessionWeight`. */
const weightMax = 10_000;
const sessionWeight = 40;

/**
 * Closes expired sessions at the pace at which the ensemble commits, so that other writes never wait behind all of
 * them. A session whose client returns before its close is submitted stays alive.
 */
export class SessionExpiry {
  private due: Iterator<Session, void> | null = null;
  private readonly outstanding = new Map<Session, number>();
  private weight = 0;

  constructor(
    private readonly database: Database,
    private readonly meter: PipelineMeter,
  ) {}

  tick(nowMs: number): void {
    this.due = this.database.sessions.takeExpired(nowMs);
  }

  /** Submits the closes that fit the limit. */
  advance(path: RequestPath, nowMs: number): void {
    while (this.due !== null && this.weight < weightMax) {
      const next = this.due.next();
      if (next.done) this.due = null;
      else this.close(next.value, path, nowMs);
    }
  }

  private close(session: Session, path: RequestPath, nowMs: number): void {
    const { sessionId } = session;
    const weight = sessionWeight + this.database.tree.ephemerals(sessionId).size;
    this.outstanding.set(session, weight);
    this.weight += weight;
    this.meter.sessionExpired(session);
    const { code: type } = ops.closeSession;
    const request = { type, xid: 0, sessionId, session: null, ...noSessionErrors, authInfo: [], body: null };
    path.submit(request, null, nowMs);
  }

  /** Called after any closeSession is applied. */
  closed(session: Session): void {
    this.weight -= this.outstanding.get(session) ?? 0;
    this.outstanding.delete(session);
  }

  clear(): void {
    this.due = null;
    this.outstanding.clear();
    this.weight = 0;
  }
}
