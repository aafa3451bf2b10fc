import ConnectionManager, {
  type OutgoingRequest,
  type Packet,
  type Watcher,
} from 'node-zookeeper-client/lib/ConnectionManager.js';
import Exception from 'node-zookeeper-client/lib/Exception.js';
import type { ReplyHeader } from '@/lib/protocol/proto';
import type { Capabilities, Knowledge } from './capabilities';
import type { Frame } from './framing';
import { callSafely, safelyBy, type FaultReport } from './listeners';
import { ProtocolRequest } from './protocol-request';
import { type TrialEnd, Trials } from './trials';

/** The error codes that the package knows. It throws for any other. */
const packageCodes: ReadonlySet<unknown> = new Set([0, ...Object.values(Exception)]);
/** The offset of the error code in a frame, after the length, the xid and the zxid. */
const errorAt = 16;

/** The package's connection manager, protected against callbacks and watchers that throw. */
export abstract class PackageConnection extends ConnectionManager {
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

  /** Lets the package send the queued packets, except those that must wait for a trial. */
  override onPacketQueueReadable(): void {
    const { queue } = this.packetQueue;
    if (!this.attached) return super.onPacketQueueReadable();
    const held = queue.splice(this.trials.sendable(queue, this.pendingQueue.length));
    const sendable = queue.length;
    super.onPacketQueueReadable();
    if (queue.length < sendable) this.noteSent(sendable - queue.length);
    for (const packet of held) queue.push(packet);
  }

  /** Queues several of our requests, and writes them to the socket together. */
  queueAll(packets: readonly Packet[]): void {
    if (!this.attached) return packets.forEach(({ request, callback }) => this.queue(request, callback));
    const { socket } = this;
    for (const packet of packets) this.packetQueue.queue.push(packet);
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
    const at = this.pendingQueue.findIndex(({ request }) => request.header?.xid === xid);
    if (at > 0) this.pendingQueue.unshift(...this.pendingQueue.splice(at, 1));
  }

  /** Removes the request that made the member close the connection from the requests in flight. */
  protected withdraw({ withdrawn }: TrialEnd): void {
    this.pendingQueue = this.pendingQueue.filter((packet) => packet !== withdrawn);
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
    const queued = this.packetQueue.queue.splice(0);
    const others = queued.filter((packet) => !isOurs(packet));
    if (this.state === STATES.SESSION_EXPIRED) failAll(others, Exception.SESSION_EXPIRED);
    else if (this.state === STATES.AUTHENTICATION_FAILED) failAll(others, Exception.AUTH_FAILED);
    else for (const packet of others) this.packetQueue.queue.push(packet);
    return queued.filter(isOurs);
  }

  protected failUnsent(): void {
    failAll(this.packetQueue.queue.splice(0), Exception.CONNECTION_LOSS);
  }
}

function failAll(packets: readonly Packet[], code: number): void {
  for (const { callback } of packets) callback(Exception.create(code));
}
