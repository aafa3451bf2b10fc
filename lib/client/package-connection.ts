import ConnectionManager, {
  type OutgoingRequest,
  type Packet,
  type Watcher,
} from 'node-zookeeper-client/lib/ConnectionManager.js';
import Exception from 'node-zookeeper-client/lib/Exception.js';
import { Fifo } from '@/lib/base/fifo';
import type { ReplyHeader } from '@/lib/protocol/proto';
import type { Capabilities, Knowledge } from './capabilities';
import type { Frame } from './framing';
import { callSafely, safelyBy, type FaultReport } from './listeners';
import { ProtocolRequest } from './protocol-request';
import { type TrialEnd, Trials } from './trials';

/**
 * Extends the connection manager of node-zookeeper-client ("the package"). The package still provides the states, the
 * packet queue with back-pressure, the queue of requests in flight, xids, the session's id and password, and closing.
 * This class and its subclass `Connection` replace these parts:
 *
 * - framing: the package copies its whole buffer for every chunk, and recurses once per frame;
 * - dialling: it retries without backoff, waits a share of the session timeout for a hung member, and supports neither
 *   TLS nor IPv6;
 * - liveness: it sends pings, but never notices missing replies;
 * - sessions: it closes the client on expiry. `Connection` opens a new session, and sends no old request in it;
 * - order: it can deliver an event before a reply that arrived earlier;
 * - zxids: it stores the zxid of an error reply (-1) as the last one seen.
 */

/** The error codes that the package knows. It throws for any other. */
const packageCodes: ReadonlySet<unknown> = new Set([0, ...Object.values(Exception)]);
/** The offset of the error code in a frame, after the length, the xid and the zxid. */
const errorAt = 16;

/** The package's connection manager, protected against callbacks and watchers that throw. */
export abstract class PackageConnection extends ConnectionManager {
  /** These replace the package's arrays, whose `shift` moves all packets. Calls with callbacks have no limit. */
  override readonly pendingQueue = new Fifo<Packet>();
  private readonly unsent = new Fifo<Packet>();
  private readonly safely: (watcher: Watcher) => Watcher;
  /** `host:port` of the current or last dialled member. */
  protected member: string | null = null;
  protected readonly trials = new Trials({
    knows: (code) => this.knowledgeOf(code),
    learn: (code, has) => this.capabilities.learn(this.member ?? '', code, has),
    ping: () => this.ping(),
  });

  constructor(
    connectionString: string,
    options: object,
    stateListener: (state: number) => void,
    private readonly capabilities: Capabilities,
    private readonly report: FaultReport,
  ) {
    super(connectionString, options, stateListener);
    this.safely = safelyBy(report);
    this.packetQueue.queue = { push: (packet) => this.unsent.push(packet), shift: () => this.nextToSend() };
  }

  abstract get attached(): boolean;
  protected abstract ping(): void;
  protected abstract noteSent(count: number): void;

  get isKeeper(): boolean {
    return this.capabilities.isKeeper(this.member ?? '');
  }

  /** Whether the current member supports the operation with this code. */
  knowledgeOf(code: number): Knowledge {
    return this.capabilities.of(this.member ?? '', code);
  }

  /** Gives the package the next queued packet, unless that must wait for a trial. */
  private nextToSend(): Packet | undefined {
    const packet = this.unsent.at(0);
    if (packet === undefined) return undefined;
    return !this.attached || this.trials.admits(packet, this.pendingQueue.size)
      ? this.unsent.shift()
      : undefined;
  }

  override onPacketQueueReadable(): void {
    const queued = this.unsent.size;
    this.trials.beginBatch();
    super.onPacketQueueReadable();
    if (this.attached && this.unsent.size < queued) this.noteSent(queued - this.unsent.size);
  }

  /** Queues several of our requests, and writes them to the socket together. */
  queueAll(packets: readonly Packet[]): void {
    if (!this.attached) return packets.forEach(({ request, callback }) => this.queue(request, callback));
    const { socket } = this;
    for (const packet of packets) this.unsent.push(packet);
    socket?.cork();
    this.onPacketQueueReadable();
    socket?.uncork();
  }

  /** Sends a frame ahead of the queue. */
  protected send(frame: Buffer): void {
    this.noteSent(1);
    this.socket?.write(frame);
  }

  protected resume(): void {
    if (this.trials.canResume) this.onPacketQueueReadable();
  }

  /** Members before 3.6 reject an unknown operation out of order, before the replies to earlier requests. */
  protected moveRefusedFirst({ xid }: ReplyHeader): void {
    const isRefused = (packet?: Packet): boolean => packet?.request.header?.xid === xid;
    if (isRefused(this.pendingQueue.at(0))) return;
    const packets = takeAll(this.pendingQueue);
    for (const packet of packets) if (isRefused(packet)) this.pendingQueue.push(packet);
    for (const packet of packets) if (!isRefused(packet)) this.pendingQueue.push(packet);
  }

  /** Removes the request that made the member close the connection from the requests in flight. */
  protected withdraw({ withdrawn, isRepeated }: TrialEnd): void {
    for (const packet of takeAll(this.pendingQueue)) if (packet !== withdrawn) this.pendingQueue.push(packet);
    if (withdrawn !== null && isRepeated)
      for (const packet of [withdrawn, ...takeAll(this.unsent)]) this.unsent.push(packet);
  }

  override queue(request: OutgoingRequest, callback: Packet['callback'] = () => undefined): void {
    if (request instanceof ProtocolRequest) return super.queue(request, callback);
    super.queue(request, (...answer) => callSafely(callback, answer, this.report));
  }

  override registerDataWatcher(path: string, watcher: Watcher): void {
    super.registerDataWatcher(path, this.safely(watcher));
    this.emit('watched', 'data', path);
  }

  override registerExistenceWatcher(path: string, watcher: Watcher): void {
    super.registerExistenceWatcher(path, this.safely(watcher));
    this.emit('watched', 'exist', path);
  }

  override registerChildWatcher(path: string, watcher: Watcher): void {
    super.registerChildWatcher(path, this.safely(watcher));
    this.emit('watched', 'child', path);
  }

  /** Passes a reply to the package, which expects a complete frame. */
  protected answerPackage({ err }: ReplyHeader, { bytes }: Frame): void {
    const whole = Buffer.alloc(4 + bytes.length);
    whole.writeInt32BE(bytes.length, 0);
    whole.set(bytes, 4);
    if (!packageCodes.has(err)) whole.writeInt32BE(Exception.SYSTEM_ERROR, errorAt);
    super.onSocketData(whole);
  }

  /**
   * Removes and returns our unsent requests, which must fail now, because the member may never come back. The package's
   * own requests wait for the next connection, as its users expect, unless their session has ended.
   */
  protected takeUnsent(): Packet[] {
    const { STATES } = ConnectionManager;
    const isOurs = ({ request }: Packet): boolean => request instanceof ProtocolRequest;
    const queued = takeAll(this.unsent);
    const others = queued.filter((packet) => !isOurs(packet));
    if (this.state === STATES.SESSION_EXPIRED) failAll(others, Exception.SESSION_EXPIRED);
    else if (this.state === STATES.AUTHENTICATION_FAILED) failAll(others, Exception.AUTH_FAILED);
    else for (const packet of others) this.unsent.push(packet);
    return queued.filter(isOurs);
  }

  protected failUnsent(): void {
    failAll(takeAll(this.unsent), Exception.CONNECTION_LOSS);
  }
}

export function takeAll(queue: Fifo<Packet>): Packet[] {
  const packets = [...queue];
  queue.clear();
  return packets;
}

function failAll(packets: readonly Packet[], code: number): void {
  for (const { callback } of packets) callback(Exception.create(code));
}
