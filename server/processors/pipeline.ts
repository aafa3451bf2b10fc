import { JuteReader } from '@/lib/jute/reader';
import { permissions, type Acl, type Id } from '@/lib/protocol/data';
import { errorCodes } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import type { LocalSessions } from '@/server/session/local-sessions';
import type { SessionIds } from '@/server/session/session-ids';
import type { Session } from '@/server/session/session-tracker';
import { readTxn } from '@/server/tree/txn';
import { Access } from './access';
import { Admission } from './admission';
import type { Audit } from './audit';
import { makesEphemeral, partsWithStat } from './create-kinds';
import { SessionConnections } from './session-connections';
import { Authentication } from './authentication';
import { beginReply, countAnswer, endConnection, endReply, Request, type Client } from './client';
import type { Database } from './database';
import { FinalProcessor } from './final';
import { opKind, opKinds, overdueOp, shortName } from './op-kinds';
import { isLargeRead } from './large-reads';
import { LargeRequests } from './large-requests';
import type { PipelineMeter } from './meter';
import { PrepProcessor, type EvaluateReconfig } from './prep';
import { PrimaryPath, type TxnAppender } from './primary-path';
import { ReadProcessor } from './reads';
import type { PendingWrite, RequestPath, WriteFinisher } from './request-path';
import { isReconfig, noSessionErrors, type WriteRequest } from './requests';
import { SessionExpiry } from './session-expiry';
import type { PipelineSettings, SaslMechanism } from './settings';
import { sweepable } from './sweep';

/**
 * The request pipeline, which is the same in every role. Each event (a frame, a commit, a tick, a disconnect) is one
 * call. Writes go to the role's request path. Reads see only the applied tree, and run at once or after their session's
 * earlier writes. No write is answered before the path reports that it is on disk or committed by a quorum.
 */

export class Pipeline implements WriteFinisher {
  private path: RequestPath | null = null;
  private servesClients = true;
  readonly access: Access;
  private readonly reads: ReadProcessor;
  private readonly final: FinalProcessor;
  private readonly connections: SessionConnections;
  private readonly authentication: Authentication;
  private readonly large: LargeRequests;
  readonly admission: Admission;
  private readonly expiry: SessionExpiry;
  private waitingReads = 0;
  /** Runs work that nothing waits for. The listener replaces this to spread the steps over several events. */
  runCleanup = (steps: IterableIterator<void>): void => void Array.from(steps);
  /** Whether requests wait for their turn before they reach the pipeline. The listener replaces this. */
  hasBacklog = (): boolean => false;

  constructor(
    private readonly database: Database,
    private readonly sessionIds: SessionIds,
    private readonly settings: PipelineSettings,
    private readonly meter: PipelineMeter,
    /** Null if local sessions are disabled. */
    readonly locals: LocalSessions | null = null,
    /** Null if SASL is not configured. */
    sasl: SaslMechanism | null = null,
    /** Null if the audit log is disabled. */
    private readonly audit: Audit | null = null,
  ) {
    this.access = new Access(settings);
    this.authentication = new Authentication(this.access, settings.auth, sasl, meter, database.tree.nodes);
    this.reads = new ReadProcessor(database.tree, this.access, meter, settings.throttle);
    this.final = new FinalProcessor(database, meter, audit);
    const { largeRequestBytes, largeRequestsBytesMax } = settings.throttle;
    this.admission = new Admission(settings, meter);
    this.large = new LargeRequests(largeRequestBytes, largeRequestsBytesMax);
    this.expiry = new SessionExpiry(database, meter);
    this.connections = new SessionConnections(database, sessionIds, settings, meter, locals);
  }

  /** Creates the path of a server that assigns zxids, starting after `zxid`. `appender` logs or proposes. */
  primaryPath(
    zxid: bigint,
    appender: TxnAppender,
    wallMs: () => number,
    requestSync: ((client: Client, nowMs: number) => void) | null = null,
    evaluateReconfig: EvaluateReconfig | null = null,
  ): PrimaryPath {
    const { tree } = this.database;
    const prep = new PrepProcessor(tree, this.access, this.settings, this.meter, evaluateReconfig);
    prep.start(zxid);
    const mayBeLocal = (sessionId: bigint): boolean =>
      this.locals !== null && !this.sessionIds.isOwn(sessionId);
    return new PrimaryPath(prep, this.database, appender, this, this.meter, wallMs, requestSync, mayBeLocal);
  }

  /**
   * Serves requests through `path` until `stop`. If `servesClients` is false (leaderServes=no), it handles only
   * forwarded requests and the server's own.
   */
  serve(path: RequestPath, servesClients = true): void {
    this.connections.reset();
    this.path = path;
    this.servesClients = servesClients;
  }

  /** Stops serving and discards the outstanding requests. The listener closes the connections. */
  stop(): void {
    this.locals?.clear();
    this.large.clear();
    this.expiry.clear();
    this.path = null;
  }

  get isReadOnly(): boolean {
    return this.path?.isReadOnly ?? false;
  }

  get isServing(): boolean {
    return this.path !== null && this.servesClients;
  }

  get outstanding(): number {
    return (this.path?.outstanding ?? 0) + this.waitingReads;
  }

  private writeDone(client: Client): void {
    client.writesDone += 1;
    if (client.largeRequests.length > 0) this.large.done(client);
  }

  /** The probability (0 to 1) that the throttle drops a handshake. */
  get dropShare(): number {
    return this.connections.throttle.dropShare;
  }

  get isFull(): boolean {
    return this.admission.isFull(this.outstanding);
  }

  isHeld(client: Client): boolean {
    return this.admission.isHeld(client, this.outstanding);
  }

  /**
   * Whether a frame must stay in its connection until the client's writes are done. A read that is accepted behind a
   * write is answered together with that write, regardless of the time and memory that it takes.
   */
  mustAwaitWrites(client: Client, bytes: Buffer, start: number, end: number): boolean {
    return client.writesBegun !== client.writesDone && isLargeRead(this.database.tree, bytes, start, end);
  }

  /** Extends the session of a client whose request has arrived, but must wait for its turn. */
  heardFrom({ session, sessionTimeoutMs, phase }: Client, nowMs: number): void {
    if (phase === 'open' && session?.closing === false)
      this.connections.touch(session, sessionTimeoutMs, nowMs);
  }

  /** The permission check for `Client.notify`. */
  readonly mayRead = (acl: readonly Acl[], ids: readonly Id[]): boolean =>
    this.access.allows(acl, permissions.READ, ids);

  /** Handles a new connection. A client certificate authenticates it. */
  connected(client: Client): void {
    this.authentication.certify(client);
  }

  /**
   * Handles one frame, without its length field. `nowMs` is monotonic. `waitedMs` is how long the frame waited because
   * the pipeline was full, and `isConnected` is whether its client is still connected. Its latency begins at `arrivedMs`.
   */
  receive(
    client: Client,
    bytes: Buffer,
    start: number,
    end: number,
    nowMs: number,
    waitedMs = 0,
    isConnected = true,
    arrivedMs = nowMs,
  ): void {
    this.meter.requestRead(end - start + 4);
    client.stats.packetsReceived += 1;
    if (this.path === null || !this.servesClients)
      return client.io.drop('this server is not serving clients');
    if (client.phase === 'new')
      return this.connections.connect(client, bytes.subarray(start, end), this.path, nowMs);
    if (end - start < 8) return client.io.drop(`a request of ${end - start} bytes has no header`);
    const request = new Request(client, bytes, start, end, nowMs, arrivedMs);
    const { xid, type } = request;
    const kind = opKind(type);
    if (kind === opKinds.auth) return this.authentication.auth(client, xid, bytes, start + 8, end);
    if (kind === opKinds.sasl) return this.authentication.sasl(client, xid, bytes, start + 8, end);
    if (this.authentication.isEnforced && this.authentication.rejectIfUnauthenticated(client, xid)) return;
    const { session } = client;
    if (session === null || session.closing) return;
    this.connections.touch(session, client.sessionTimeoutMs, nowMs);
    if (PrimaryPath.isMoved(session) && this.path.isPrimary)
      return client.io.drop('its session is served by another server');
    if (!this.large.admits(end - start)) {
      this.meter.largeRequestRejected();
      return client.io.drop(`a request of ${end - start} bytes exceeds the limit for outstanding large requests (largeRequestMaxBytes)`); // prettier-ignore
    }
    if (waitedMs > 0 || !isConnected) {
      const verdict = this.admission.classify(client, type, waitedMs, isConnected);
      if (verdict === 'stale') return client.io.drop('a request waited too long for outstanding requests (request_stale_latency_check)'); // prettier-ignore
      if (verdict === 'overdue') {
        request.type = overdueOp;
        return this.handleRead(request);
      }
    }
    if (type === ops.sync.code) this.handleSync(request);
    else if (kind === opKinds.read) this.handleRead(request);
    else if (kind === opKinds.write) this.handleWrite(request, session);
    else this.refuse(client, type, xid);
    this.large.add(client, end - start);
  }

  /** Replies to an unknown operation with UNIMPLEMENTED and zxid −1, then closes the connection. */
  private refuse(client: Client, type: number, xid: number): void {
    if (type === ops.deleteContainer.code) return client.io.drop('clients may not send deleteContainer');
    const writer = client.io.output();
    endReply(writer, beginReply(writer, xid, -1, -1, errorCodes.UNIMPLEMENTED));
    countAnswer(client, this.meter);
    endConnection(client);
  }

  private handleRead(request: Request): void {
    const { client } = request;
    if (client.writesBegun === client.writesDone) return this.answerRead(request, request.acceptedMs);
    client.waitingReads.push(request);
    this.waitingReads += 1;
  }

  /** A sync is ordered like a write: later requests of its session are answered after it. */
  private handleSync(request: Request): void {
    if (!this.path!.canLag) return this.handleRead(request);
    const { client, xid, acceptedMs } = request;
    client.writesBegun += 1;
    client.syncs.push(request);
    this.path!.sync(client, xid, acceptedMs);
  }

  syncDone(client: Client, nowMs: number): void {
    const sync = client.syncs.shift();
    this.writeDone(client);
    if (sync === undefined || client.phase !== 'open') return;
    this.answerRead(sync, nowMs);
    if (client.waitingReads.size > 0) this.runWaitingReads(client, nowMs);
  }

  private answerRead({ client, type, xid, body, authInfo, arrivedMs }: Request, nowMs: number): void {
    const sent = this.reads.answer(client, type, xid, body, authInfo);
    const latencyMs = this.answered(client, type, xid, this.database.tree.lastZxid, arrivedMs, nowMs);
    // Pings overtake waiting requests, so those of many idle clients would hide a backlog in the mean.
    this.meter.readDone(type === ops.ping.code && this.hasBacklog() ? null : latencyMs, sent);
    this.meter.operationDone(type);
    if (type === ops.closeSession.code) this.endLocal(client, client.session!);
  }

  /** Records a reply in the connection's statistics, and returns its latency. */
  private answered(
    { stats }: Client,
    type: number,
    xid: number,
    zxid: bigint,
    arrivedMs: number,
    nowMs: number,
  ): number {
    const doneMs = Math.max(nowMs, this.meter.clockMs());
    stats.packetsSent += 1;
    stats.answered(shortName(type), xid, zxid, doneMs, doneMs - arrivedMs);
    return doneMs - arrivedMs;
  }

  private handleWrite(request: Request, session: Session): void {
    const { client, type, xid, body, acceptedMs: nowMs, arrivedMs } = request;
    // Requests that follow a close are dropped, as they would be after the session has ended.
    if (type === ops.closeSession.code) session.closing = true;
    let ephemeralFault = 0;
    if (type === ops.reconfig.code && !this.isReadOnly && !isReconfig(request.peek()))
      return this.handleRead(request);
    if (session.scope === 'local') {
      if (type === ops.closeSession.code) return this.handleRead(request);
      ephemeralFault = this.upgrade(client, session, type, request.peek(), nowMs);
    }
    client.writesBegun += 1;
    this.submit(client, arrivedMs, {
      type,
      xid,
      sessionId: session.sessionId,
      session,
      fault: 0,
      ephemeralFault,
      authInfo: client.authInfo,
      body,
      asked: this.audit?.describeRequest(type, request.peek(), client.authInfo) ?? null,
      withStat: type === ops.multi.code ? partsWithStat(body.bytes.subarray(body.offset, body.end)) : null,
    });
  }

  /** Upgrades a local session if its write creates an ephemeral. Returns an error code if upgrading is off, or 0. */
  private upgrade(client: Client, session: Session, type: number, body: JuteReader, nowMs: number): number {
    if (this.isReadOnly || !makesEphemeral(type, body)) return 0;
    if (!this.settings.localSessionsUpgradingEnabled) return errorCodes.EPHEMERALONLOCALSESSION;
    this.locals!.beginUpgrade(session);
    const { sessionId, timeoutMs } = session;
    this.submit(null, nowMs, this.connections.createSession(client, sessionId, timeoutMs));
    return 0;
  }

  /** Ends a local session. No other server needs to know. */
  private endLocal(requester: Client | null, session: Session): void {
    this.locals!.close(session);
    this.connections.forget(session, requester);
    if (requester !== null) endConnection(requester);
  }

  refused(client: Client, type: number, xid: number, err: number): void {
    const { lastZxidHigh, lastZxidLow } = this.database.tree;
    if (type === ops.sync.code) client.syncs.shift();
    this.writeDone(client);
    const writer = client.io.output();
    endReply(writer, beginReply(writer, xid, lastZxidHigh, lastZxidLow, err));
    countAnswer(client, this.meter);
    if (client.phase === 'connecting') endConnection(client);
  }

  revalidated(sessionId: bigint, valid: boolean, nowMs: number): void {
    this.connections.revalidated(sessionId, valid, nowMs);
  }

  takeTouched(): Iterable<readonly [sessionId: bigint, timeoutMs: number]> {
    return this.connections.takeTouched();
  }

  private submit(client: Client | null, receivedMs: number, request: WriteRequest): void {
    this.path!.submit(request, client, receivedMs);
  }

  finish(write: PendingWrite, nowMs: number): void {
    this.meter.applyBegins(write.txn.timeMs);
    this.applyWrite(write, nowMs);
    this.meter.applyDone();
  }

  private applyWrite(write: PendingWrite, nowMs: number): void {
    const { client, txn, type } = write;
    const closed = txn.type === ops.closeSession.code ? this.database.sessions.get(txn.clientId) : undefined;
    if (txn.type === ops.createSession.code) this.adoptUpgraded(txn.clientId);
    const sent = this.final.finish(write);
    if (closed !== undefined) {
      this.connections.forget(closed, client);
      this.expiry.closed(closed);
    }
    if (client === null) return;
    this.writeDone(client);
    if (txn.type !== ops.error.code) this.meter.operationDone(type);
    if (type === ops.createSession.code) return this.connections.created(client, txn.clientId, nowMs);
    if (client.phase !== 'open') return;
    if (txn.err === errorCodes.SESSIONMOVED) return client.io.drop('its session is served by another server');
    this.meter.writeDone(this.answered(client, type, txn.cxid, txn.zxid, write.receivedMs, nowMs), sent);
    if (type === ops.closeSession.code) return endConnection(client);
    if (client.waitingReads.size > 0) this.runWaitingReads(client, nowMs);
  }

  /** An upgraded session remains the same object, so its connection needs no update. */
  private adoptUpgraded(sessionId: bigint): void {
    const session = this.locals?.takeUpgraded(sessionId);
    if (session !== undefined) this.database.sessions.adopt(session);
  }

  private runWaitingReads(client: Client, nowMs: number): void {
    while (client.phase === 'open') {
      const read = client.waitingReads.at(0);
      if (read === undefined || read.afterWrites > client.writesDone) return;
      client.waitingReads.shift();
      this.waitingReads -= 1;
      this.answerRead(read, nowMs);
      this.meter.readWaited(nowMs - read.acceptedMs);
      client.io.spill();
    }
  }

  /** Applies a transaction that no local client requested, before clients are served. */
  applyLearned(payload: Buffer, nowMs: number): void {
    const txn = readTxn(payload);
    this.applyWrite({ txn, type: txn.type, client: null, receivedMs: nowMs }, nowMs);
  }

  /** Handles a closed socket. The session stays alive until it expires, so the client can reconnect. */
  disconnected(client: Client): void {
    client.phase = 'closed';
    this.connections.disconnected(client);
    this.waitingReads -= client.waitingReads.size;
    client.waitingReads.clear();
    client.syncs.length = 0;
    this.runCleanup(this.database.tree.dataWatches.removeWatcher(client));
    this.runCleanup(this.database.tree.childWatches.removeWatcher(client));
  }

  /** Expires local sessions, and global ones if this server is the primary. */
  tick(nowMs: number): void {
    if (this.path === null) return;
    for (const session of this.locals?.takeExpired(nowMs) ?? []) {
      this.meter.sessionExpired(session);
      this.endLocal(null, session);
    }
    if (!this.path.isPrimary) return;
    this.expiry.tick(nowMs);
    this.continueExpiry(nowMs);
  }

  /** Closes further sessions that were due at the last tick. Call this after writes have finished. */
  continueExpiry(nowMs: number): void {
    if (this.path !== null) this.expiry.advance(this.path, nowMs);
  }

  /** Returns the containers and TTL znodes to delete (see `./sweep`). Empty unless this server is the primary. */
  sweepable(wallMs: number, maxNeverUsedMs: number): readonly string[] {
    return this.path?.isPrimary ? sweepable(this.database.tree, wallMs, maxNeverUsedMs) : [];
  }

  /** Deletes a container or TTL znode, if it is still due. */
  deleteContainer(path: string, nowMs: number): void {
    if (!this.path?.isPrimary) return;
    const body = new JuteReader(Buffer.from(path, 'utf8'));
    const { code: type } = ops.deleteContainer;
    const request = { type, xid: 0, sessionId: 0n, session: null, ...noSessionErrors, authInfo: [], body };
    this.submit(null, nowMs, request);
  }
}
