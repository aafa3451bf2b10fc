import { memberName, type Member } from '@/lib/base/connection-string';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { ops } from '@/lib/protocol/ops';
import type { SessionRoute } from '../clusters/sessions';
import { ProbeConnection, type ConnectionEnd, type SessionKey } from './probe-connection';

/**
 * Keeps a session on one member. If the connection is lost, the session is resumed there or closed through another
 * member, because operators watch the number of expired sessions.
 */

/** Members reduce this timeout to their maximum, 40 s by default. Requests every 10 s then keep the session alive. */
const newSession: SessionKey = { sessionId: 0n, password: Buffer.alloc(16), timeoutMs: minuteMs };
/** Opening a session is a write. If the console gave up early, a slow member would still create it. */
const openWithinMs = 30_000;
const resumeWithinMs = 2_000;
const closeWaitMs = 1_000;
/** The backoff after a failure. A rejected login waits longest: the member logs and counts it, and may keep its session. */
const pauseMs = { step: 10_000, most: 10 * minuteMs };
/** Other failures are reported as a problem until an attempt succeeds, so their backoff is limited to this. */
const retryWithinMs = 30_000;
const attemptsKept = 3;

/** What is remembered about the sessions on one member. */
export interface SessionLedger {
  /** The unsigned ids of the current and the previous session, which a cached list of sessions may still contain. */
  ids: readonly bigint[];
  /** How many sessions had no connection for their whole timeout, and so have probably expired. */
  lapsed: number;
}

/** The attempts to open a session that have failed in a row. */
export interface FailedAttempts {
  readonly since: number;
  /** The times of the last few, oldest first. */
  readonly latest: readonly number[];
  /** The member rejected the login, or requires one. */
  readonly isLogin: boolean;
}

export class ProbeSession {
  /** Why there is no session, as a sentence. */
  fault: string | null = null;
  failed: FailedAttempts | null = null;
  private connection: ProbeConnection | null = null;
  /** A session without a connection. */
  private stranded: SessionKey | null = null;
  private busy: Promise<void> | null = null;
  private timers: NodeJS.Timeout[] = [];
  private failures = 0;
  private isClosed = false;

  constructor(
    private readonly member: Member,
    private readonly others: readonly Member[],
    private readonly route: () => SessionRoute,
    private readonly ledger: SessionLedger,
    private readonly onLost?: (what: 'connection' | 'port') => void,
  ) {}

  /** The connection, if the session is open. */
  get open(): ProbeConnection | null {
    return this.connection;
  }

  /** Returns the connection, after opening or resuming the session if necessary. Call this only if the member serves. */
  async connected(): Promise<ProbeConnection | null> {
    await this.busy;
    if (this.stranded !== null) await this.rescue();
    const { failed } = this;
    const waitMs = failed?.isLogin
      ? pauseMs.most
      : Math.min(retryWithinMs, (2 ** (this.failures - 1) - 1) * pauseMs.step);
    const isPaused = failed !== null && Math.abs(clock.now() - failed.latest.at(-1)!) < waitMs;
    if (this.connection === null && this.stranded === null && !isPaused)
      await this.alone(() => this.openNew());
    return this.connection;
  }

  /** Resumes or closes a session that has lost its connection. */
  rescue(): Promise<void> {
    return this.stranded === null ? Promise.resolve() : this.alone(() => this.tryMembers());
  }

  private alone(work: () => Promise<void>): Promise<void> {
    if (this.isClosed) return Promise.resolve();
    return (this.busy ??= work().finally(() => (this.busy = null)));
  }

  private async openNew(): Promise<void> {
    const connection = new ProbeConnection(this.member, this.route(), newSession, openWithinMs);
    const end = await connection.opened;
    if (end === null) this.keep(connection);
    else this.noteFailure(end);
  }

  private noteFailure({ kind, fault }: ConnectionEnd): void {
    this.fault = `${memberName(this.member)} ${fault}.`;
    this.failures += 1;
    const now = clock.now();
    const { since = now, latest = [] } = this.failed ?? {};
    this.failed = { since, latest: [...latest, now].slice(-attemptsKept), isLogin: kind === 'refused' };
  }

  private keep(connection: ProbeConnection): void {
    const session = connection.session!;
    const id = BigInt.asUintN(64, session.sessionId);
    if (this.ledger.ids.at(-1) !== id) this.ledger.ids = [...this.ledger.ids.slice(-1), id];
    this.settle();
    this.connection = connection;
    this.fault = null;
    this.failures = 0;
    this.failed = null;
    const openedAt = performance.now();
    void connection.ended.then((end) => {
      this.connection = null;
      if (this.isClosed) return;
      if (end.kind === 'refused') return this.noteFailure(end);
      this.fault = `${memberName(this.member)} ${end.fault}.`;
      this.onLost?.('connection');
      // A member that drops each connection at once must not be dialled in a loop.
      this.strand(session, connection.silentMs, performance.now() - openedAt > resumeWithinMs);
    });
  }

  /** Tries several times within the session's timeout, because an election may have to end first. */
  private strand(session: SessionKey, silentMs: number, triesAtOnce: boolean): void {
    this.stranded = session;
    const leftMs = Math.max(0, session.timeoutMs - silentMs);
    const shares = [...(triesAtOnce ? [0] : []), 0.1, 0.3, 0.6];
    this.timers = [
      ...shares.map((share) => setTimeout(() => void this.rescue(), share * leftMs).unref()),
      setTimeout(() => (this.ledger.lapsed += 1), leftMs).unref(),
    ];
  }

  private settle(): void {
    this.stranded = null;
    for (const timer of this.timers.splice(0)) clearTimeout(timer);
  }

  private async tryMembers(): Promise<void> {
    const session = this.stranded!;
    const withinMs = Math.min(resumeWithinMs, session.timeoutMs / 8);
    for (const member of [this.member, ...this.others]) {
      if (this.isClosed) return;
      const connection = new ProbeConnection(member, this.route(), session, withinMs);
      const end = await connection.opened;
      if (connection.isPortClosed && member === this.member) this.onLost?.('port');
      if (end === null && member === this.member) return this.keep(connection);
      if (end === null) await closeSession(connection);
      if (end?.kind !== 'lost') return this.settle();
    }
  }

  async close(): Promise<void> {
    this.isClosed = true;
    const pending = this.busy?.then(() => this.closeOpen());
    await waitAtMost(closeWaitMs, pending ?? this.closeOpen());
  }

  private async closeOpen(): Promise<void> {
    this.settle();
    if (this.connection !== null) await closeSession(this.connection);
  }
}

/** The member ends the session once it has the request, even if it cannot reply soon. */
async function closeSession(connection: ProbeConnection): Promise<void> {
  await waitAtMost(closeWaitMs, connection.request(ops.closeSession.code, null));
  connection.end('lost', 'closed the session');
}
