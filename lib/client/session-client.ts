import type { Socket } from 'node:net';
import { createClient } from 'node-zookeeper-client';
import { runAfter, timerMsMax } from './run-after';
import type { JuteReader } from '@/lib/jute/reader';
import type { RecordCodec } from '@/lib/jute/codec';
import { errorCodes, errorName, KeeperError } from '@/lib/protocol/errors';
import { type OpName, ops, type Op } from '@/lib/protocol/ops';
import { absolutePath, isSystem, isSystemOfKeeper, isWithin } from '@/lib/protocol/path';
import * as proto from '@/lib/protocol/proto';
import { Capabilities, type Knowledge } from './capabilities';
import type { ClientOptions } from './client-options';
import { Connection } from './connection';
import { dialerOf } from './transports';
import { ConnectionFault } from './faults';
import { callSafely, warnOf, type FaultReport } from './listeners';
import { frameBytesOf, ProtocolRequest, type RawReply } from './protocol-request';
import type { RequestShape } from './request-shape';
import type { SessionStatus, WatchEvent, WatchNotification } from './session-status';
import { Subscriptions, type Listener } from './subscriptions';
import { watchByReading, type OneTimeKind } from './watch-reads';
import { WatchRegistry, type WatchOwner } from './watch-registry';

/**
 * The base of the client: every request is a promise with a timeout, so none waits forever for a member that may never
 * come back. The operations are in operations.ts.
 */

/** An operation's result, with the member that replied and its latest zxid at that time. */
export interface Answered<T> {
  readonly value: T;
  readonly member: string;
  readonly zxid: bigint;
  /** Epoch milliseconds. */
  readonly at: number;
}

export type { WatchEvent };

export const jutemaxbufferDefault = 1_048_575;
export const replyBytesMaxDefault = 67_108_864;
const connectTimeoutMsDefault = 3_000;
const requestTimeoutMsDefault = 5_000;
/** The limit on a client's pending requests. It bounds memory, and is far above ordinary use. */
export const requestsMax = 5_000;
/** How long requests wait for a reconnection. A session usually resumes on another member at once. */
const reattachWaitMs = 3_000;

const eventNames = new Map<number, proto.EventName>(
  Object.entries(proto.eventTypes).map(([name, type]) => [type, name as proto.EventName]),
);

// The package exports a factory function, but not the client's class.
type PackageClient = ReturnType<typeof createClient>;
export const PackageClientClass = Object.getPrototypeOf(createClient('localhost:1')).constructor as new (
  connectionString: string,
) => PackageClient;

export class SessionClient extends PackageClientClass {
  declare connectionManager: Connection;
  protected readonly watches = new WatchRegistry();
  readonly subscriptions = new Subscriptions();
  protected inFlight = 0;
  protected readonly requestTimeoutMs: number;
  private readonly requestBytesMax: number;
  /** Empty if there is no chroot. */
  readonly chroot: string;
  protected readonly onRequest: () => void;
  protected readonly onStat: NonNullable<ClientOptions['onStat']>;
  protected readonly onRefused: NonNullable<ClientOptions['onRefused']>;
  /** Receives the errors that listeners and watchers throw. */
  readonly report: FaultReport;
  private readonly capabilities: Capabilities;
  /** The last zxid seen before the watches were lost, while they wait to be restored by reading. Otherwise null. */
  private unwatchedSince: bigint | null = null;
  private hasLostWatches = false;
  /** Listeners have not been notified of the new session yet. */
  private isNewSession = false;

  constructor(options: ClientOptions) {
    super('localhost:1');
    this.setMaxListeners(0);
    this.chroot = options.connection.chroot;
    this.onRequest = options.onRequest ?? (() => undefined);
    this.onStat = options.onStat ?? (() => undefined);
    this.onRefused = options.onRefused ?? (() => undefined);
    this.report = options.onListenerFault ?? warnOf;
    this.requestTimeoutMs = options.requestTimeoutMs ?? requestTimeoutMsDefault;
    this.requestBytesMax = options.requestBytesMax ?? jutemaxbufferDefault;
    this.capabilities = new Capabilities(options.versionOf ?? (() => null));
    const connection = new Connection(
      {
        connection: options.connection,
        // The protocol's field has 32 bits. Members reduce the timeout further.
        sessionTimeoutMs: Math.min(options.sessionTimeoutMs, timerMsMax),
        connectTimeoutMs: options.connectTimeoutMs ?? connectTimeoutMsDefault,
        replyBytesMax: options.replyBytesMax ?? replyBytesMaxDefault,
        dialer: dialerOf(options),
        sasl: options.sasl ?? null,
        random: options.random ?? Math.random,
        readOnly: options.readOnly ?? false,
        report: this.report,
        capabilities: this.capabilities,
        onSent: options.onSent ?? (() => undefined),
        watchFrames: (member, zxid) => this.watchFrames(member, zxid),
      },
      this.onConnectionManagerState.bind(this),
    );
    this.connectionManager = connection;
    for (const { scheme, auth } of options.credentials ?? []) this.addAuthInfo(scheme, auth);
    connection.on('status', (status: SessionStatus) => this.emit('status', status));
    connection.on('attached', (how: { newSession: boolean }) => void this.onConnected(how));
    connection.on('overdue', () => this.emit('overdue'));
    connection.on('watched', (kind: 'data' | 'exist' | 'child', path: string) =>
      this.watches.add(kind, this.toWire(path)),
    );
    connection.on('notification', (event: WatchNotification) => this.onNotification(event));
    // Only members before 3.6 refuse. Drop the persistent watches, because a retry would close the connection.
    connection.on('watchesRefused', (member: string) => {
      for (const { code } of [ops.setWatches2, ops.addWatch]) this.capabilities.learn(member, code, false);
      this.watches.clearPersistent();
      this.emit('watchesLost');
    });
  }

  // --- members that lack operations -------------------------------------------------------------------------------

  /** Whether the current member is known not to support an operation, so that a call would reject with UNIMPLEMENTED. */
  lacks(op: OpName): boolean {
    return this.knowledgeOf(ops[op]) === 'lacks';
  }

  /** Whether this is a system znode, which members manage themselves. It cannot be deleted, and copies omit it. */
  isSystem(path: string): boolean {
    const wire = this.toWire(path);
    return isSystem(wire) || (isSystemOfKeeper(wire) && this.connectionManager.isKeeper);
  }

  private knowledgeOf({ code }: Op): Knowledge {
    return this.connectionManager.knowledgeOf(code);
  }

  /** Returns the frames that restore this session's watches on a new connection, as far as the member supports them. */
  private watchFrames(member: string, lastZxid: bigint): Buffer[] {
    const knows = ({ code }: Op) => this.capabilities.of(member, code);
    const hasSetWatches = knows(ops.setWatches) === 'has';
    if (this.watches.hasPersistent && (!hasSetWatches || knows(ops.setWatches2) === 'lacks')) {
      this.watches.clearPersistent();
      this.hasLostWatches = true;
    }
    if (hasSetWatches) {
      const since = this.unwatchedSince ?? lastZxid;
      this.unwatchedSince = null;
      return this.watches.frames(since);
    }
    if (this.watches.size > 0) this.unwatchedSince ??= lastZxid;
    return [];
  }

  private async onConnected({ newSession }: { newSession: boolean }): Promise<void> {
    this.isNewSession ||= newSession;
    if (this.unwatchedSince !== null) {
      try {
        await this.watchByReading(this.unwatchedSince);
      } catch {
        // The connection was lost again. The next one will retry.
        return;
      }
      this.unwatchedSince = null;
    }
    if (this.hasLostWatches) this.emit('watchesLost');
    this.hasLostWatches = false;
    const how = { newSession: this.isNewSession };
    this.isNewSession = false;
    this.emit('attached', how);
  }

  private watchByReading(since: bigint): Promise<void> {
    return watchByReading(
      this.watches.oneTime(),
      since,
      async (read) => (await this.request(read)).value,
      (event, path) => this.onNotification({ type: proto.eventTypes[event], path, zxid: null }),
    );
  }

  /** Isolates the listeners: if one throws, the others still get the event. */
  override emit(event: string | symbol, ...given: unknown[]): boolean {
    const listeners = [...this.subscriptions.of(event, given[0]), ...this.rawListeners(event)] as Listener[];
    for (const listener of listeners) callSafely(listener.bind(this), given, this.report);
    return listeners.length > 0;
  }

  /** Closes the session, which deletes its ephemeral znodes. Resolves when it is closed or no member can be reached. */
  override close(): Promise<void> {
    return this.connectionManager.close();
  }

  get status(): SessionStatus {
    return this.connectionManager.status;
  }

  /**
   * How long this session is guaranteed to stay alive without further replies, or 0 if it may have expired. Anything
   * that depends on the session, such as a lock, is only safe for this long.
   */
  get certainForMs(): number {
    return this.connectionManager.lease.leftMs;
  }

  get lastZxid(): bigint {
    return this.connectionManager.lastZxid;
  }

  /** The number of watches that this session has on the server. */
  get watchCount(): number {
    return this.watches.size;
  }

  /** Whether the owner's one-time watch is set on the member, and has not fired. */
  hasWatch(owner: WatchOwner, kind: OneTimeKind, path: string): boolean {
    return this.unwatchedSince === null && this.watches.has(kind, this.toWire(path), owner);
  }

  /** The local address of the connection. Members see the same address, unless NAT or a proxy changes it. */
  get localAddress(): string | null {
    const { socket } = this.connectionManager;
    return (socket as Partial<Socket> | undefined)?.localAddress ?? null;
  }

  onStatus(listener: (status: SessionStatus) => void): () => void {
    this.on('status', listener);
    return () => this.off('status', listener);
  }

  /** Reports that the session may have expired while this process was paused, before buffered messages are handled. */
  onOverdue(listener: () => void): () => void {
    this.on('overdue', listener);
    return () => this.off('overdue', listener);
  }

  /** Reports each (re)connection, after watches are restored. With `newSession`, the old ephemeral znodes are gone. */
  onAttached(listener: (how: { newSession: boolean }) => void): () => void {
    this.on('attached', listener);
    return () => this.off('attached', listener);
  }

  onWatch(listener: (event: WatchEvent) => void): () => void {
    this.on('watch', listener);
    return () => this.off('watch', listener);
  }

  /** Reports that the persistent watches were lost, because this member could not restore them. */
  onWatchesLost(listener: () => void): () => void {
    this.on('watchesLost', listener);
    return () => this.off('watchesLost', listener);
  }

  private onNotification(notification: WatchNotification): void {
    const type = eventNames.get(notification.type);
    if (type === undefined) return;
    this.watches.fired(notification.type, notification.path);
    const event: WatchEvent = { type, path: this.fromWire(notification.path), zxid: notification.zxid };
    this.emit('watch', event);
    this.connectionManager.watcherManager.emit({ type: notification.type, path: event.path });
  }

  /**
   * Releases the one-time watches of `owner` on the paths, and removes those that have no other owner. Call it once per
   * owner. Resolves when the removal has succeeded or failed.
   */
  async releaseWatches(owner: WatchOwner, paths: readonly string[]): Promise<void> {
    const requests = paths.flatMap((path) => {
      const kinds = this.watches.release(owner, this.toWire(path));
      if (!this.connectionManager.attached || this.lacks('removeWatches')) return [];
      const types = new Set(kinds.map((kind) => (kind === 'child' ? 'children' : 'data')));
      return [...types].map((type) => this.removeWatch(path, type));
    });
    await Promise.all(requests);
  }

  private async removeWatch(path: string, type: 'children' | 'data'): Promise<void> {
    const fields = { path, type: proto.watcherTypes[type] };
    // If this fails, the watch stays until it fires.
    await this.call(ops.removeWatches, proto.removeWatchesRequest, fields, () => undefined).catch(() => null);
  }

  // --- sending requests -------------------------------------------------------------------------------------------

  protected toWire(path: string): string {
    if (this.chroot === '') return path;
    // With the chroot /app, a relative path would become /appPATH, which is outside the chroot.
    if (!path.startsWith('/'))
      throw new KeeperError('BADARGUMENTS', { path, reason: 'the path does not start with /' });
    return absolutePath(this.chroot, path);
  }

  /** Removes the chroot. Paths outside it, such as that of the ensemble's configuration, are returned unchanged. */
  protected fromWire(path: string): string {
    if (path === this.chroot) return '/';
    return this.isBelowChroot(path) ? path.slice(this.chroot.length) : path;
  }

  protected isBelowChroot(path: string): boolean {
    return isWithin(path, this.chroot);
  }

  protected answered<T>(value: T, member: string, zxid: bigint): Answered<T> {
    return { value, member, zxid: zxid > 0n ? zxid : this.lastZxid, at: Date.now() };
  }

  /** Sends an operation whose request is one record with a path. */
  protected call<
    Fields extends { path: string } | { path: string | null } | { prefixPath: string | null },
    T,
  >(
    op: Op,
    record: RecordCodec<Fields>,
    fields: Fields,
    read: (body: JuteReader) => T,
  ): Promise<Answered<T>> {
    const path = 'path' in fields ? (fields.path ?? '/') : '/';
    const wired = 'path' in fields ? { ...fields, path: this.toWire(path) } : fields;
    return this.request({ op, path, body: record.encode(wired), read });
  }

  protected async request<T>(asked: RequestShape<T>): Promise<Answered<T>> {
    const frameBytes = frameBytesOf(asked.body);
    if (frameBytes > this.requestBytesMax) {
      throw new ConnectionFault(
        'tooLarge',
        `the request has ${frameBytes} bytes, but members accept at most ${this.requestBytesMax} (jute.maxbuffer)`,
        frameBytes,
        this.requestBytesMax,
      );
    }
    if (this.inFlight >= requestsMax) {
      throw new ConnectionFault('busy', `${requestsMax} requests are already pending`);
    }
    const deadline = Date.now() + this.requestTimeoutMs;
    const { sessionNumber } = this.connectionManager;
    this.inFlight += 1;
    this.onRequest();
    try {
      if (!this.connectionManager.attached) await this.waitForSession(deadline);
      // A write may depend on locks of the old session, so it must not be sent in a new one.
      if (asked.op.write && sessionNumber !== this.connectionManager.sessionNumber)
        throw new ConnectionFault('sessionEnded', 'the session ended while the request waited to be sent');
      return await this.send(this.adapt(asked), Math.max(1, deadline - Date.now()));
    } finally {
      this.inFlight -= 1;
    }
  }

  /** Adapts a request to the member. Throws for an unsupported operation, which would close the connection. */
  private adapt<T>(asked: RequestShape<T>): RequestShape<T> {
    const replacement = asked.replace?.((op) => this.knowledgeOf(op)) ?? null;
    const shape = replacement === null ? asked : { ...asked, ...replacement };
    if (this.knowledgeOf(shape.op) === 'lacks') throw new KeeperError('UNIMPLEMENTED', { path: shape.path });
    return shape;
  }

  private send<T>(shape: RequestShape<T>, timeoutMs: number): Promise<Answered<T>> {
    const request = new ProtocolRequest(shape.op.code, shape.body);
    return new Promise((resolve, reject) => {
      const cancel = runAfter(timeoutMs, () => {
        reject(this.unanswered(request, shape, `no answer within ${this.requestTimeoutMs} ms`, 'timeout'));
        if (request.sentAt !== null) this.connectionManager.suspect(request.sentAt.wallMs);
      });
      this.connectionManager.queue(request, (error, response) => {
        cancel();
        if (error instanceof ConnectionFault && ['tooLarge', 'authFailed'].includes(error.kind))
          return reject(error);
        if (error !== null) return reject(this.unanswered(request, shape, 'the connection ended', 'lost'));
        const { header, body, member } = response as RawReply;
        shape.onAnswer?.(header.err);
        if (header.err === errorCodes.NOAUTH && (shape.reportsRefusal ?? !shape.op.write))
          this.onRefused(shape.path);
        if (header.err !== 0) return reject(keeperError(header.err, shape.path));
        try {
          resolve(this.answered(shape.read(body), member, header.zxid));
        } catch (cause) {
          reject(cause as Error);
        }
      });
    });
  }

  /** Returns the error for a request without a reply: never sent, a failed read, or a write with an unknown outcome. */
  private unanswered<T>(
    request: ProtocolRequest,
    shape: RequestShape<T>,
    reason: string,
    readKind: 'timeout' | 'lost',
  ): ConnectionFault {
    if (request.sentAt === null)
      return this.status.state === 'closed'
        ? closedFault()
        : new ConnectionFault('disconnected', `nothing was sent: ${reason}`);
    return new ConnectionFault(shape.op.write ? 'outcomeUnknown' : readKind, reason);
  }

  private refusal(): ConnectionFault | null {
    const { state, fault, sessionId } = this.status;
    const lostForMs = this.connectionManager.lostForMs ?? Number.POSITIVE_INFINITY;
    const why = fault ?? 'no member was reached yet';
    if (state === 'authFailed') return new ConnectionFault('authFailed', why, null, null, sessionId !== null);
    if (state === 'closed') return closedFault();
    return state === 'connecting' || lostForMs < reattachWaitMs
      ? null
      : new ConnectionFault('disconnected', why);
  }

  /** Waits while the client connects or reconnects. Fails at once if the outage is longer than `reattachWaitMs`. */
  protected waitForSession(deadline: number): Promise<void> {
    return new Promise((resolve, reject) => {
      let timer: NodeJS.Timeout | undefined;
      const check = (): void => {
        clearTimeout(timer);
        const { attached } = this.connectionManager;
        const refusal = attached ? null : this.refusal();
        const leftMs = deadline - Date.now();
        if (!attached && refusal === null && leftMs > 0)
          return void (timer = setTimeout(check, Math.min(leftMs, reattachWaitMs / 10)));
        off();
        if (attached) return resolve();
        reject(
          refusal ??
            new ConnectionFault('disconnected', this.status.fault ?? 'no member was reached in time'),
        );
      };
      // Each request listens only once, so that they all continue in the order in which they were made.
      const off = this.subscriptions.on('status', check);
      check();
    });
  }
}

const closedFault = (): ConnectionFault => new ConnectionFault('closed', 'the session was closed');

export function keeperError(code: number, path: string): KeeperError {
  const name = errorName(code);
  if (name !== null) return new KeeperError(name, { path });
  return new KeeperError('SYSTEMERROR', {
    path,
    reason: `the member answered with the unknown code ${code}`,
  });
}
