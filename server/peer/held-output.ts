import { Fifo } from '@/lib/base/fifo';
import type { LinkHandler, PeerLink, SaveState } from '@/server/zab/contract';
import type { PeerPorts } from './ports';

/**
 * Holds everything that a member sends to other members while it saves an epoch, its voters or a config. So nobody hears
 * of a promise, or of anything that follows from it, before it is on disk. The order of the output is kept. Clients are
 * served meanwhile: what they get is committed, and so does not depend on this member's files. Leaders and followers
 * therefore need no waiting states. If saving takes a leader longer than `syncLimit`, there is an election.
 */
export function withHeldOutput(ports: PeerPorts): PeerPorts {
  const { election, quorum } = ports;
  const output = new HeldOutput(ports.storage);
  return {
    ...ports,
    election: {
      send: (to, notification) => output.run(() => election.send(to, notification)),
      connectAll: () => election.connectAll(),
      configure: (config, next) => election.configure(config, next),
    },
    quorum: {
      dial: (addresses, timeoutMs, connected, failed) =>
        quorum.dial(
          addresses,
          timeoutMs,
          (link, nowMs, address) => {
            const held = new HeldLink(link, output);
            return held.attach(connected(held, nowMs, address));
          },
          failed,
        ),
      listen: (addresses, connected) =>
        quorum.listen(addresses, (link, nowMs) => {
          const held = new HeldLink(link, output);
          const handler = connected(held, nowMs);
          return handler && held.attach(handler);
        }),
    },
  };
}

export class HeldOutput {
  private readonly held = new Fifo<() => void>();

  constructor(private readonly saves: SaveState) {}

  get isHolding(): boolean {
    return this.saves.isSaving || this.held.size > 0;
  }

  run(output: () => void): void {
    if (!this.isHolding) return output();
    this.held.push(output);
    if (this.held.size === 1) this.saves.whenSaved(this.release);
  }

  private readonly release = (): void => {
    if (this.saves.isSaving) return this.saves.whenSaved(this.release);
    while (this.held.size > 0) this.held.shift()!();
  };
}

class HeldLink implements PeerLink {
  private heldBytes = 0;
  /** Null once the role has closed the link, although held bytes may still have to be sent. */
  private handler: LinkHandler | null = null;
  private isGone = false;

  constructor(
    private readonly link: PeerLink,
    private readonly output: HeldOutput,
  ) {}

  attach(handler: LinkHandler): LinkHandler {
    this.handler = handler;
    return {
      bytes: (chunk, nowMs) => this.handler?.bytes(chunk, nowMs),
      closed: (reason, nowMs) => {
        this.isGone = true;
        this.handler?.closed(reason, nowMs);
      },
    };
  }

  get remote(): string {
    return this.link.remote;
  }

  get queuedBytes(): number {
    return this.heldBytes + this.link.queuedBytes;
  }

  send(bytes: Buffer): void {
    if (!this.output.isHolding) return this.link.send(bytes);
    this.heldBytes += bytes.length;
    this.output.run(() => {
      this.heldBytes -= bytes.length;
      if (!this.isGone) this.link.send(bytes);
    });
  }

  whenDrained(event: () => void): void {
    this.output.run(() => this.link.whenDrained(() => this.handler !== null && event()));
  }

  pause(): void {
    this.link.pause();
  }

  resume(): void {
    this.link.resume();
  }

  yields(): boolean {
    return this.link.yields?.() ?? false;
  }

  close(reason: string): void {
    this.handler = null;
    this.output.run(() => this.link.close(reason));
  }
}
