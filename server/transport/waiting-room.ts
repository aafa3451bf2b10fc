import type { Socket } from 'node:net';

/**
 * Connections whose peer has not identified itself yet. Each has a fixed deadline, however slowly it sends. If there
 * are too many, the oldest from the address with the most connections is closed, so a flood from one machine evicts
 * only its own connections.
 */
const waitingMaxDefault = 64;

interface Waiting {
  readonly socket: Socket;
  readonly host: string;
  readonly timer: NodeJS.Timeout;
  readonly deadlineMs: number;
  readonly timeoutReason: string;
}

export class WaitingRoom {
  private readonly waiting = new Map<Socket, Waiting>();

  /** `dropped` is called with the reason when this class closes a connection. */
  constructor(
    private readonly dropped: (socket: Socket, reason: string, phrase?: string) => void,
    private readonly waitingMax = waitingMaxDefault,
  ) {}

  get size(): number {
    return this.waiting.size;
  }

  /** Holds a connection until `leave` or until it closes. `task` names what it must do, for the timeout message. */
  enter(socket: Socket, timeoutMs: number, task: string): void {
    this.add(socket, timeoutMs, `it did not ${task} within ${timeoutMs} ms`);
    const onClose = (): void => this.leave(socket);
    socket.on('error', onClose);
    socket.on('close', onClose);
  }

  private add(socket: Socket, leftMs: number, timeoutReason: string): void {
    if (this.waiting.size >= this.waitingMax) this.evict();
    const timer = setTimeout(() => this.drop(socket, timeoutReason), leftMs);
    const deadlineMs = performance.now() + leftMs;
    this.waiting.set(socket, { socket, host: socket.remoteAddress ?? '', timer, deadlineMs, timeoutReason });
  }

  /** Takes a connection out until the returned function is called. Its deadline moves by that time. */
  stepOut(socket: Socket): () => void {
    const one = this.waiting.get(socket);
    if (one === undefined) return () => {};
    const leftMs = Math.max(Math.ceil(one.deadlineMs - performance.now()), 1);
    this.leave(socket);
    return () => this.add(socket, leftMs, one.timeoutReason);
  }

  leave(socket: Socket): void {
    const one = this.waiting.get(socket);
    if (one === undefined) return;
    clearTimeout(one.timer);
    this.waiting.delete(socket);
  }

  /** `phrase` is what Apache logs for this reason. */
  drop(socket: Socket, reason: string, phrase?: string): void {
    this.leave(socket);
    this.dropped(socket, reason, phrase);
    socket.destroy();
  }

  private evict(): void {
    const counts = new Map<string, number>();
    for (const { host } of this.waiting.values()) counts.set(host, (counts.get(host) ?? 0) + 1);
    const most = Math.max(...counts.values());
    for (const { socket, host } of this.waiting.values()) {
      if (counts.get(host) === most)
        return this.drop(
          socket,
          `${this.waitingMax} connections are waiting to identify themselves, most of them from ${host}`,
        );
    }
  }

  close(): void {
    for (const { socket } of [...this.waiting.values()]) {
      this.leave(socket);
      socket.destroy();
    }
  }
}
