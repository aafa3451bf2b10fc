import type { Duplex } from 'node:stream';

export interface LinkListeners {
  readonly opened: (stream: Duplex) => void;
  readonly data: (chunk: Buffer) => void;
  readonly drain: () => void;
  readonly error: (error: Error) => void;
  /** Called exactly once and last, even if the connection never opened. */
  readonly close: (hadError: boolean) => void;
}

/** One connection, from the attempt to open it until it closes. */
export class Link {
  private readonly controller = new AbortController();
  private stream: Duplex | null = null;
  private isClosed = false;

  constructor(
    open: (signal: AbortSignal) => Promise<Duplex>,
    private readonly listeners: LinkListeners,
  ) {
    open(this.controller.signal).then(
      (stream) => this.opened(stream),
      (error: Error) => this.failed(error),
    );
  }

  private opened(stream: Duplex): void {
    if (this.isClosed) return void stream.destroy();
    if (stream.destroyed) return this.closed(true);
    this.stream = stream;
    const { listeners } = this;
    const whileOpen = <Arguments extends unknown[]>(listener: (...received: Arguments) => void) => {
      return (...received: Arguments) => {
        if (!this.isClosed) listener(...received);
      };
    };
    stream.on('data', whileOpen(listeners.data));
    stream.on('drain', whileOpen(listeners.drain));
    stream.on('error', whileOpen(listeners.error));
    stream.on('close', (hadError?: boolean) => this.closed(hadError ?? false));
    listeners.opened(stream);
  }

  private failed(error: Error): void {
    if (this.isClosed) return;
    this.listeners.error(error);
    this.closed(true);
  }

  private closed(hadError: boolean): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.listeners.close(hadError);
  }

  /** Closes the connection. The `close` listener is called afterwards. */
  end(): void {
    if (this.stream !== null) return void this.stream.destroy();
    queueMicrotask(() => this.closed(false));
    this.controller.abort();
  }

  /** Closes the connection without calling any listener. */
  abandon(): void {
    this.isClosed = true;
    this.stream?.destroy();
    this.controller.abort();
  }
}
