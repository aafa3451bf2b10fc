import {
  parseInjectedFailure,
  slowDiskMs,
  type InjectedFailureMessage,
  type InjectedFailure,
} from '@/lib/api/injected-failures';
import type { Log } from '@/server/runtime/log';
import { CuttableTransport } from '@/server/transport/cuttable-transport';
import type { PeerTransport } from '@/server/transport/transport';

/**
 * Injects failures into a bundled member for the console's guided scenes. A timer in this process ends each one, so it
 * also ends if the console is gone.
 */
export class FailureInjector {
  private transport: CuttableTransport | null = null;
  private readonly timers = new Map<InjectedFailure, NodeJS.Timeout>();

  constructor(private readonly log: Log) {}

  listenTo(parent: Pick<NodeJS.Process, 'on' | 'channel'>): void {
    parent.on('message', (message: unknown) => {
      const fault = parseInjectedFailure(message);
      if (fault !== null) this.begin(fault);
    });
    // The listener must not keep the process alive.
    parent.channel?.unref();
  }

  begin({ fault, forMs }: InjectedFailureMessage): void {
    clearTimeout(this.timers.get(fault));
    if (forMs === 0) return this.end(fault);
    this.timers.set(
      fault,
      setTimeout(() => this.end(fault), forMs),
    );
    this.log.warn('A guided scene is injecting a failure into this member.', { fault, ms: forMs });
    if (fault === 'cutOff') this.transport?.cut();
  }

  private end(fault: InjectedFailure): void {
    if (!this.timers.delete(fault)) return;
    this.log.info('The disturbance ended.', { fault });
    if (fault === 'cutOff') this.transport?.heal();
  }

  /** Wraps the transport to other members, so that it can be cut. */
  wrap(transport: PeerTransport): PeerTransport {
    this.transport = new CuttableTransport(transport);
    return this.transport;
  }

  /** Returns the current extra delay of a log write. */
  readonly diskDelayMs = (): number => (this.timers.has('slowDisk') ? slowDiskMs : 0);
}
