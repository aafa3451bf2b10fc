import { KeyedQueues } from '@/lib/base/keyed-queues';
import { JuteError } from '@/lib/jute/error';
import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import type { LocalSessions } from '@/server/session/local-sessions';
import type { SessionIds } from '@/server/session/session-ids';
import { SessionThrottle } from '@/server/session/session-throttle';
import type { Session } from '@/server/session/session-tracker';
import { countAnswer, endConnection, type Client } from './client';
import type { Database } from './database';
import {
  negotiateTimeout,
  passwordMatches,
  readHandshake,
  writeHandshakeReply,
  type Handshake,
} from './handshake';
import type { PipelineMeter } from './meter';
import { noSessionErrors, type WriteRequest } from './requests';
import type { RequestPath } from './request-path';
import type { PipelineSettings } from './settings';

/** Maps sessions to connections, through handshakes, reconnects (also from another server) and session ends. */

interface Connecting {
  readonly timeoutMs: number;
  /** The read-only flag for `writeHandshakeReply`. */
  readonly isReadOnly: boolean | null;
}

export class SessionConnections {
  readonly throttle: SessionThrottle;
  private readonly connecting = new Map<Client, Connecting>();
  /** The open connection of each session. */
  private readonly owners = new Map<Session, Client>();
  /** Sessions whose connection closed before their last activity was reported, with their timeouts. */
  private readonly departed = new Map<Session, number>();
  /** Connections whose sessions the leader is revalidating. A closed one stays until its answer arrives. */
  private readonly reconnects = new KeyedQueues<
    bigint,
    { readonly client: Client; readonly isReadOnly: boolean | null }
  >();

  constructor(
    private readonly database: Database,
    private readonly sessionIds: SessionIds,
    private readonly settings: PipelineSettings,
    private readonly meter: PipelineMeter,
    /** Null if local sessions are disabled. */
    private readonly locals: LocalSessions | null,
  ) {
    this.throttle = new SessionThrottle(settings.throttle.sessions, 0, settings.random);
  }

  connect(client: Client, frame: Buffer, path: RequestPath, nowMs: number): void {
    let handshake: Handshake;
    try {
      handshake = readHandshake(frame, 0, frame.length);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      return client.io.drop(error.message);
    }
    if (path.isReadOnly && !handshake.readOnly) {
      this.meter.clientRefused?.(client, { kind: 'readOnly' });
      return client.io.drop('this server is read-only, and the client does not allow read-only mode', true);
    }
    if (!this.passesThrottle(client, handshake.sessionId !== 0n, nowMs)) return;
    const { tree } = this.database;
    if (handshake.lastZxidSeen > tree.lastZxid) {
      this.meter.clientAhead?.(client, handshake, tree.lastZxid);
      return client.io.drop('the client has seen a later zxid than this server', true);
    }
    client.sessionTimeoutMs = negotiateTimeout(handshake.timeOut, this.settings);
    if (handshake.sessionId !== 0n) return this.reattach(client, handshake, path, nowMs);
    const isReadOnly = handshake.hasReadOnly ? path.isReadOnly : null;
    const sessionId = this.sessionIds.nextFree((taken) => this.find(taken) !== undefined);
    if (this.locals === null) return this.requestGlobalSession(client, sessionId, isReadOnly, path, nowMs);
    this.open(client, this.locals.open(sessionId, client.sessionTimeoutMs, nowMs), isReadOnly, nowMs);
    client.stats.answered('SESS', -1, tree.lastZxid, nowMs, 0);
  }

  private passesThrottle(client: Client, isReconnect: boolean, nowMs: number): boolean {
    const { throttle } = this;
    const pending = isReconnect ? 'renewed' : this.locals === null ? 'global' : 'local';
    if (throttle.admits(pending, nowMs)) {
      this.meter.sessionRequested(throttle.deficit, isReconnect);
      return true;
    }
    this.meter.sessionRejected();
    this.meter.clientRefused?.(client, { kind: 'throttled' });
    client.io.drop('too many sessions are starting at once (connection_throttle_tokens)', true);
    return false;
  }

  private find(sessionId: bigint): Session | undefined {
    return this.locals?.get(sessionId) ?? this.database.sessions.get(sessionId);
  }

  private requestGlobalSession(
    client: Client,
    sessionId: bigint,
    isReadOnly: boolean | null,
    path: RequestPath,
    nowMs: number,
  ): void {
    client.phase = 'connecting';
    this.connecting.set(client, { timeoutMs: client.sessionTimeoutMs, isReadOnly });
    client.writesBegun += 1;
    path.submit(this.createSession(client, sessionId, client.sessionTimeoutMs), client, nowMs);
  }

  createSession(client: Client, sessionId: bigint, timeoutMs: number): WriteRequest {
    const body = Buffer.alloc(4);
    body.writeInt32BE(timeoutMs);
    return {
      type: ops.createSession.code,
      xid: 0,
      sessionId,
      session: null,
      ...noSessionErrors,
      authInfo: client.authInfo,
      body: new JuteReader(body),
    };
  }

  /** Completes the handshake after the createSession transaction is applied. */
  created(client: Client, sessionId: bigint, nowMs: number): void {
    const pending = this.connecting.get(client);
    const session = this.database.sessions.get(sessionId);
    this.connecting.delete(client);
    if (pending === undefined || session === undefined || client.phase !== 'connecting') return;
    this.open(client, session, pending.isReadOnly, nowMs);
    client.stats.answered('SESS', -1, this.database.tree.lastZxid, nowMs, 0);
  }

  private open(client: Client, session: Session, isReadOnly: boolean | null, nowMs: number): void {
    client.session = session;
    client.phase = 'open';
    this.owners.set(session, client);
    this.touch(session, client.sessionTimeoutMs, nowMs);
    writeHandshakeReply(client.io.output(), session.sessionId, client.sessionTimeoutMs, isReadOnly);
    countAnswer(client, this.meter);
  }

  touch(session: Session, timeoutMs: number, nowMs: number): void {
    if (session.scope === 'global') this.database.sessions.touch(session, timeoutMs, nowMs);
    else this.locals!.touch(session, timeoutMs, nowMs);
  }

  /** Handles a reconnect. As in Apache, the old connection is closed first, even if the password is wrong. */
  private reattach(client: Client, handshake: Handshake, path: RequestPath, nowMs: number): void {
    const session = this.find(handshake.sessionId);
    const isPasswordValid = passwordMatches(handshake.sessionId, handshake.passwd);
    if (path.isReadOnly && isPasswordValid && this.mayBeGlobal(session, handshake.sessionId)) {
      return client.io.drop('a global session cannot reconnect to a read-only server');
    }
    const before = session === undefined ? undefined : this.owners.get(session);
    before?.io.drop('the session moved to another connection');
    const { sessionId } = handshake;
    const isReadOnly = handshake.hasReadOnly ? path.isReadOnly : null;
    const timeoutMs = client.sessionTimeoutMs;
    const isOwn = session !== undefined && session.scope !== 'global';
    const claimed = isPasswordValid ? isOwn || path.claim(session, sessionId, timeoutMs) : false;
    if (claimed === null) {
      client.phase = 'connecting';
      this.reconnects.push(sessionId, { client, isReadOnly });
    } else {
      const kind = session !== undefined && !isPasswordValid ? 'wrongPassword' : 'expired';
      if (!claimed) this.meter.clientRefused?.(client, { kind, sessionId });
      this.admit(client, claimed ? session : undefined, isReadOnly, nowMs);
    }
  }

  /** Whether the quorum may know this session. A partitioned member must not report such a session as expired. */
  private mayBeGlobal(session: Session | undefined, sessionId: bigint): boolean {
    return session === undefined ? !this.sessionIds.isOwn(sessionId) : session.scope === 'global';
  }

  /** Handles the leader's answer to a revalidation. Answers arrive in request order. */
  revalidated(sessionId: bigint, valid: boolean, nowMs: number): void {
    const pending = this.reconnects.shift(sessionId);
    if (pending === undefined || pending.client.phase !== 'connecting') return;
    const { client, isReadOnly } = pending;
    const { sessions } = this.database;
    // The leader may know the session before its transaction has arrived here.
    const session = valid
      ? (sessions.get(sessionId) ?? sessions.add(sessionId, client.sessionTimeoutMs, nowMs))
      : undefined;
    if (!valid) this.meter.clientRefused?.(client, { kind: 'expired', sessionId });
    this.admit(client, session, isReadOnly, nowMs);
  }

  /** Called when a role begins. Discards what was pending with the previous leader. */
  reset(): void {
    this.reconnects.clear();
    this.departed.clear();
  }

  private admit(
    client: Client,
    session: Session | undefined,
    isReadOnly: boolean | null,
    nowMs: number,
  ): void {
    if (session !== undefined) return this.open(client, session, isReadOnly, nowMs);
    writeHandshakeReply(client.io.output(), 0n, 0, isReadOnly);
    countAnswer(client, this.meter);
    endConnection(client);
  }

  /** Yields the global sessions that were active since the last call. A learner sends them to its leader. */
  *takeTouched(): IterableIterator<readonly [sessionId: bigint, timeoutMs: number]> {
    for (const [{ sessionId }, timeoutMs] of this.departed) yield [sessionId, timeoutMs];
    this.departed.clear();
    for (const [session, client] of this.owners) {
      if (!session.touched || session.scope !== 'global') continue;
      session.touched = false;
      yield [session.sessionId, client.sessionTimeoutMs];
    }
  }

  /** Closes the connection of a session that has ended, unless that connection requested the close. */
  forget(session: Session, requester: Client | null): void {
    const owner = this.owners.get(session);
    this.owners.delete(session);
    this.departed.delete(session);
    if (owner !== undefined && owner !== requester) endConnection(owner);
  }

  /** Handles a closed socket. The session stays alive until it expires, so the client can reconnect. */
  disconnected(client: Client): void {
    this.connecting.delete(client);
    const { session } = client;
    if (session === null || this.owners.get(session) !== client) return;
    this.owners.delete(session);
    if (session.touched && session.scope === 'global') this.departed.set(session, client.sessionTimeoutMs);
  }
}
