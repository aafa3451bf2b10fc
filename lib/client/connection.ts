import ConnectionManager from 'node-zookeeper-client/lib/ConnectionManager.js';
import { runAfter } from './run-after';
import { formatConnectionString, memberName } from '@/lib/base/connection-string';
import type { JuteReader } from '@/lib/jute/reader';
import { errorCodes } from '@/lib/protocol/errors';
import * as proto from '@/lib/protocol/proto';
import { backoffMaxMs } from './backoff';
import { ConnectionFault, loginRequired } from './faults';
import type { Frame } from './framing';
import { Handshake, type HandshakeEnd, type OpenSession } from './handshake';
import { Incoming } from './incoming';
import { Lease, presentMoment, type Moment } from './lease';
import { Link } from './link';
import { PackageConnection, takeAll } from './package-connection';
import { ProtocolRequest, type RawReply } from './protocol-request';
import { Pulse } from './pulse';
import { Rounds } from './rounds';
import { saslTarget } from './sasl-login';
import type { ConnectionOptions, SessionStatus, WatchNotification } from './session-status';

/**
 * Keeps a client's session on one member after another. `status.state` is one of the states below. For the parts that
 * node-zookeeper-client ("the package") provides, see package-connection.ts.
 *
 * - `connecting`: it dials a member, or runs the handshake. An expired session is replaced by a new one.
 * - `disconnected`: the same, once every member has been tried since the last stable connection.
 * - `connected`, `readOnly`: the session is attached. It leaves a read-only member after `readOnlyPeriodMs`.
 * - `authFailed`: a member refused the login. It dials again after the longest backoff.
 * - `closed`: final. Only `close` leads here.
 *
 * Invariants:
 * 1. There is one link at a time. `drop` only ends it, and `onSocketClosed` cleans up and starts the next attempt.
 * 2. A reply answers the oldest request in flight, or the connection is dropped. Only UNIMPLEMENTED may come early.
 * 3. `lastZxid` never decreases, except to 0 when the ensemble's data may have been replaced.
 * 4. Each unanswered `ProtocolRequest` fails with its connection, unless a trial ended that connection (trials.ts).
 */

const { STATES } = ConnectionManager;
/** A shorter connection counts as a failed attempt, so that the client backs off from a member that drops it. */
const stableAfterMs = 5_000;
/** How long the client stays on a read-only member before it looks for a writable one again. */
const readOnlyPeriodMs = 60_000;
const closeWaitMs = 1_000;

export class Connection extends PackageConnection {
  lastZxid = 0n;
  status: SessionStatus;
  /** Incremented when a session ends, to distinguish its requests from those of the next session. */
  sessionNumber = 0;
  /** The time for which the session is guaranteed to stay alive. */
  readonly lease = new Lease();
  private incoming: Incoming;
  private readonly rounds: Rounds;
  private link: Link | null = null;
  private helloAt: Moment = presentMoment();
  /** The member accepted the connection, but has sent nothing yet. */
  private isSilent = false;
  private connectedAt: number | null = null;
  private lostAt: number | null = null;
  private newSession = true;
  private authRefused = false;
  private isReadOnly = false;
  /** The client closed the connection. */
  private isDropped = false;
  private readonly pulse = new Pulse(
    (frame) => this.send(frame),
    (silentMs) => this.drop(`${this.member} was silent for ${silentMs} ms`),
  );
  /** Functions that cancel the pending timers. */
  private readonly timers: (() => void)[] = [];

  constructor(
    private readonly settings: ConnectionOptions,
    stateListener: (state: number) => void,
  ) {
    super(
      formatConnectionString(settings.connection),
      { sessionTimeout: settings.sessionTimeoutMs },
      stateListener,
      settings.capabilities,
      settings.report,
    );
    // The package's parser splits IPv6 addresses at their colons.
    this.servers = settings.connection.members.map((member) => ({ ...member }));
    this.rounds = new Rounds(settings.connection.members, settings.random);
    this.incoming = this.newIncoming();
    this.status = {
      state: 'connecting',
      sessionId: null,
      member: null,
      timeoutMs: null,
      since: Date.now(),
      fault: null,
      nextAttemptAt: null,
    };
  }

  /** The time since the connection was lost. Null while connected, and before the first connection. */
  get lostForMs(): number | null {
    return this.lostAt === null ? null : Date.now() - this.lostAt;
  }

  get attached(): boolean {
    return this.state === STATES.CONNECTED || this.state === STATES.CONNECTED_READ_ONLY;
  }

  protected ping(): void {
    this.pulse.ping();
  }

  protected noteSent(count: number): void {
    this.settings.onSent(this.member ?? '', count);
  }

  private setStatus(change: Partial<Omit<SessionStatus, 'since'>>): void {
    const next = { ...this.status, ...change };
    if (next.state !== this.status.state) next.since = Date.now();
    this.status = next;
    this.emit('status', next);
  }

  // --- dialling ---------------------------------------------------------------------------------------------------

  /** Dials the next member. Waits first if a whole round over the members has failed. */
  override connect(): void {
    this.setState(STATES.CONNECTING);
    const { rounds, authRefused } = this;
    const pauseMs = authRefused ? backoffMaxMs : rounds.pauseMs(this.newSession ? null : this.sessionTimeout);
    this.setStatus({
      state: authRefused ? 'authFailed' : rounds.isFailing ? 'disconnected' : 'connecting',
      member: null,
      nextAttemptAt: pauseMs > 0 ? Date.now() + pauseMs : null,
    });
    this.after(pauseMs, () => this.dial());
  }

  private dial(): void {
    this.authRefused = false;
    const server = this.rounds.nextMember();
    this.member = memberName(server);
    this.isSilent = this.isDropped = false;
    this.xid = 1;
    this.incoming = this.newIncoming();
    this.socket = undefined;
    const { connectTimeoutMs: withinMs, dialer } = this.settings;
    this.after(withinMs, () => this.drop(`${this.member} did not open a session within ${withinMs} ms`));
    const onAddresses = (count: number) => this.rounds.countAddresses(server, count);
    this.link = new Link((signal) => dialer.connect(server, { withinMs, signal, onAddresses }), {
      opened: (stream) => {
        this.socket = stream;
        this.onSocketConnected();
      },
      data: (chunk) => this.onSocketData(chunk),
      drain: () => this.onPacketQueueReadable(),
      error: (error) => this.onSocketError(error),
      close: (hadError) => this.incoming.afterAll(() => this.onSocketClosed(hadError)),
    });
  }

  /**
   * A member silently refuses a client that has seen a newer zxid than its own. If all members stay silent for longer
   * than the session timeout, their data may have been replaced. The client then connects with zxid 0: the member
   * either does not know the session, or reveals its own zxid (`checkZxid`).
   */
  private get mayBeReplaced(): boolean {
    return (this.lostForMs ?? 0) >= this.sessionTimeout * 1.5 && this.rounds.allAreSilent;
  }

  private forgetSession(): void {
    if (!this.newSession || this.isReadOnly) this.sessionNumber += 1;
    this.lease.end();
    this.sessionId.fill(0);
    this.sessionPassword.fill(0);
    this.updateTimeout(this.settings.sessionTimeoutMs);
    this.newSession = true;
    this.isReadOnly = false;
    if (this.status.sessionId !== null) this.setStatus({ sessionId: null });
  }

  /** Closes the connection and records the reason. Requests in flight fail, and the next member is dialled. */
  drop(fault: string): void {
    this.setStatus({ fault });
    this.isSilent = false;
    this.isDropped = true;
    this.incoming.clear();
    this.link?.end();
  }

  // --- the session's handshake ------------------------------------------------------------------------------------

  private newIncoming(): Incoming {
    const { settings, rounds } = this;
    const { capabilities } = settings;
    const member = this.member ?? '';
    const handshake: Handshake = new Handshake(
      {
        sessionId: this.sessionId.readBigInt64BE(0),
        password: this.sessionPassword,
        timeoutMs: this.sessionTimeout,
        lastZxid: this.lastZxid,
        // Accept a read-only member only after a whole round found no member with a quorum.
        readOnly: settings.readOnly && rounds.isPastFirstRound,
        checksZxid: this.mayBeReplaced,
        hasVersion: capabilities.hasVersion(member),
        credentials: this.credentials,
      },
      {
        sasl: settings.sasl,
        target: () => saslTarget(member, this.socket),
        watchFrames: (zxid) => settings.watchFrames(member, zxid),
        onKind: (kind) => capabilities.identify(member, kind),
      },
      (frame) => (handshake.isFirst ? this.socket?.write(frame) : this.send(frame)),
      (end) => this.onHandshakeEnd(end),
    );
    return new Incoming(
      settings.replyBytesMax,
      handshake,
      (...message) => this.onMessage(...message),
      (fault) => this.drop(`${this.member} ${fault}`),
    );
  }

  override onSocketConnected(): void {
    this.helloAt = presentMoment();
    this.isSilent = true;
    this.incoming.handshake.start();
  }

  private onHandshakeEnd(end: HandshakeEnd): void {
    if (end.kind === 'open') return this.attach(end.session);
    if (end.kind === 'refused') return this.failAuth(`${this.member} ${end.fault}`);
    if (end.kind === 'unavailable') return this.drop(`${this.member} ${end.fault}`);
    if (end.kind === 'expired') {
      this.setState(STATES.SESSION_EXPIRED);
      this.rounds.stay();
    }
    const isReplaced = end.kind === 'behind' || end.checksZxid;
    this.forgetSession();
    // The ensemble's data was rolled back or replaced, so the last zxid no longer applies.
    if (isReplaced) this.lastZxid = 0n;
    this.drop(
      end.kind === 'expired'
        ? 'the session expired; opening a new session'
        : `${this.member} is behind the last zxid that this session has seen; opening a new session`,
    );
  }

  private attach(session: OpenSession): void {
    this.cancelTimers();
    const { newSession } = this;
    const { sessionId, password, timeoutMs, isReadOnly } = session;
    this.sessionId.writeBigInt64BE(sessionId);
    this.sessionPassword = password;
    this.updateTimeout(timeoutMs);
    this.isReadOnly = isReadOnly;
    this.authRefused = false;
    this.connectedAt = Date.now();
    this.lostAt = null;
    this.pulse.begin(this.pingTimeout);
    if (isReadOnly) this.after(readOnlyPeriodMs, () => this.drop('looking for a writable member'));
    else this.lease.begin(this.helloAt, timeoutMs);
    // A session on a read-only member is not valid on other members.
    this.newSession = isReadOnly;
    this.setState(isReadOnly ? STATES.CONNECTED_READ_ONLY : STATES.CONNECTED);
    this.setStatus({
      state: isReadOnly ? 'readOnly' : 'connected',
      sessionId,
      member: this.member,
      timeoutMs,
      fault: null,
      nextAttemptAt: null,
    });
    this.emit('attached', { newSession });
    this.onPacketQueueReadable();
  }

  /** Called when a request times out. If nothing has arrived since it was sent, the member is considered hung. */
  suspect(sentAt: number): void {
    if (this.attached && this.pulse.receivedAt < sentAt) {
      this.drop(`${this.member} has not answered for ${this.pulse.silentMs} ms`);
    }
  }

  // --- incoming data ----------------------------------------------------------------------------------------------

  override onSocketData(chunk: Buffer): void {
    // A process that was paused must learn that its lease ran out before it handles the buffered messages.
    if (this.attached && this.lease.leftMs === 0) this.emit('overdue');
    this.pulse.noteReceived();
    if (this.isSilent) this.rounds.resetSilent();
    this.isSilent = false;
    this.incoming.push(chunk);
  }

  private onMessage(header: proto.ReplyHeader, body: JuteReader, frame: Frame): boolean {
    const { handshake } = this.incoming;
    if (header.err === errorCodes.SESSIONCLOSEDREQUIRESASLAUTH && !handshake.isLogin) this.onLoginRequired();
    else if (handshake.onReply(header, body)) return false;
    else if (header.xid === proto.xids.ping) this.onPong();
    else if (header.xid === proto.xids.notification) this.onEvent(header.zxid, body);
    else if (header.xid === proto.xids.setWatches) {
      if (header.err !== 0) this.emit('watchesRefused', this.member);
    } else {
      this.onReply(header, body, frame);
      return true;
    }
    return false;
  }

  private onPong(): void {
    const sentAt = this.pulse.answered();
    if (sentAt !== null) this.lease.renew(sentAt);
    if (!this.pulse.allAnswered) return;
    this.trials.deliverRefusals();
    this.resume();
  }

  private onEvent(headerZxid: bigint, reader: JuteReader): void {
    const event = proto.watcherEvent.read(reader);
    const zxid = headerZxid > 0n ? headerZxid : null;
    this.emit('notification', { type: event.type, path: event.path, zxid } satisfies WatchNotification);
  }

  /** Handles the SASL error in reply to the first request, even a ping. No pending request was executed. */
  private onLoginRequired(): void {
    const reason = `${this.member} ${loginRequired}`;
    for (const { request, callback } of takeAll(this.pendingQueue))
      if (request instanceof ProtocolRequest) callback(new ConnectionFault('authFailed', reason));
    this.failAuth(reason);
  }

  private failAuth(reason: string): void {
    this.authRefused = true;
    // Each attempt renews the session. Abandon it, or it would keep its locks although it is unusable.
    if ((this.lostForMs ?? 0) > this.sessionTimeout) this.forgetSession();
    this.setState(STATES.AUTHENTICATION_FAILED);
    this.drop(reason);
  }

  private onReply(header: proto.ReplyHeader, body: JuteReader, frame: Frame): void {
    if (header.err === errorCodes.UNIMPLEMENTED) this.moveRefusedFirst(header);
    const packet = this.pendingQueue.at(0);
    if (packet === undefined || packet.request.header?.xid !== header.xid) {
      return this.drop(`${this.member} answered request ${header.xid}, but the reply was out of order`);
    }
    // Never go back: replies to unknown operations carry -1, and a lagging member sends an older zxid.
    if (header.zxid > this.lastZxid) this.lastZxid = header.zxid;
    if (!(packet.request instanceof ProtocolRequest)) return this.answerPackage(header, frame);
    this.pendingQueue.shift();
    if (packet.request.sentAt !== null) this.lease.renew(packet.request.sentAt);
    if (frame.oversizeBytes > 0) {
      const { replyBytesMax } = this.settings;
      const message = `the reply has ${frame.oversizeBytes} bytes, the client accepts at most ${replyBytesMax}`;
      const fault = new ConnectionFault('tooLarge', message, frame.oversizeBytes, replyBytesMax);
      this.trials.answered(packet, header.err, () => packet.callback(fault));
    } else {
      const reply: RawReply = { header, body, member: this.member ?? '' };
      this.trials.answered(packet, header.err, () => packet.callback(null, reply));
    }
    this.resume();
  }

  // --- the end of a connection ------------------------------------------------------------------------------------

  override onSocketError(error: Error): void {
    const text = 'code' in error ? String(error.code) : error.message;
    this.setStatus({ fault: `${this.member}: ${error.message === '' ? text : error.message}` });
  }

  override onSocketClosed(hadError: boolean): void {
    this.incoming.handshake.abandon();
    this.cancelTimers();
    this.pulse.end();
    const wasAttached = this.connectedAt !== null;
    if (wasAttached) {
      this.lostAt = Date.now();
      if (this.lostAt - this.connectedAt! >= stableAfterMs) this.rounds.resetBackoff();
      this.connectedAt = null;
    }
    if (this.isSilent) this.rounds.markSilent();
    if (this.newSession) this.forgetSession();
    const trial = this.trials.ended(wasAttached && !this.isDropped, this.member ?? '');
    if (trial === null) this.settings.capabilities.forget(this.member ?? '');
    else {
      this.rounds.stay();
      this.withdraw(trial);
      if (!trial.isRepeated)
        this.setStatus({ fault: `${this.member} closes the connection for an unsupported operation` });
    }
    if (this.status.fault === null) {
      const fault = wasAttached
        ? 'closed the connection'
        : 'closed the connection without opening a session: it may expect TLS, be at maxClientCnxns, or be behind the last zxid that this session has seen';
      this.setStatus({ fault: `${this.member} ${fault}` });
    }
    // After a trial the same session resumes at once, so the requests that waited for the trial stay queued.
    const unsent = trial === null ? this.takeUnsent() : [];
    // In these two states the package would close permanently. Here the next attempt opens a new session.
    if (this.state === STATES.SESSION_EXPIRED || this.state === STATES.AUTHENTICATION_FAILED) {
      this.setState(STATES.DISCONNECTED);
    }
    super.onSocketClosed(hadError);
    for (const packet of unsent) packet.callback(new ConnectionFault('disconnected', 'the connection ended'));
    trial?.deliver();
    if (this.state === STATES.CLOSED) this.markClosed();
  }

  private markClosed(): void {
    this.lease.end();
    this.setStatus({ state: 'closed', member: null, nextAttemptAt: null });
    this.failUnsent();
    this.emit('closed');
  }

  private after(ms: number, work: () => void): void {
    this.timers.push(runAfter(ms, work));
  }

  private cancelTimers(): void {
    for (const cancel of this.timers.splice(0)) cancel();
  }

  /**
   * Closes the session, which deletes its ephemeral znodes, and stops reconnecting. The status becomes `closed` at
   * once. The promise resolves when the members have ended the session or cannot be reached.
   */
  override close(): Promise<void> {
    if (this.state === STATES.CLOSED) return Promise.resolve();
    const closed = new Promise<void>((resolve) => this.once('closed', resolve));
    if (this.state === STATES.CLOSING) return closed;
    const { link } = this;
    if (this.attached) {
      super.close();
      // The session ends as soon as the request arrives, so nothing may use or rely on it from now on.
      this.lease.end();
      this.setStatus({ state: 'closed', nextAttemptAt: null });
      setTimeout(() => link?.end(), closeWaitMs).unref();
      return closed;
    }
    this.cancelTimers();
    this.pulse.end();
    this.incoming.handshake.abandon();
    this.socket = undefined;
    link?.abandon();
    this.setState(STATES.CLOSED);
    this.markClosed();
    return closed;
  }
}
