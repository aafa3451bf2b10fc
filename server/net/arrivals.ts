import type { Socket } from 'node:net';
import type { PollTimes } from '@/server/runtime/poll-times';

/**
 * Estimates when each chunk of a connection arrived, which is where the latency of its requests begins. A chunk that
 * waited in the kernel gets the middle of the period in which it can have arrived. Only statistics use these times. The
 * latency is too low for a client with more than about 128 KiB of unanswered requests, because the rest waits where the
 * server cannot see it. A pause of the whole process can be left out if the server was idle when it began.
 */

/** The chunks that wait in a paused stream. */
const buffered = new WeakMap<Buffer, number>();

export class Arrivals {
  /** Since when the socket has been left unread on purpose, or null. */
  private stoppedMs: number | null = null;
  /** The loop's counts when the connection caught up after that. The turn is null until then. */
  private resumedTurn: number | null = null;
  private resumedIdleMs = 0;

  constructor(
    socket: Pick<Socket, 'push' | 'isPaused'>,
    private readonly polls: PollTimes,
    private readonly replies: { readonly lastResponseTimeMs: number },
  ) {
    const push = socket.push.bind(socket);
    // A paused stream goes on reading until it is full.
    socket.push = (chunk: Buffer | null): boolean => {
      if (chunk !== null && socket.isPaused()) buffered.set(chunk, this.estimate());
      const hasRoom = push(chunk);
      if (!hasRoom) this.stopped();
      return hasRoom;
    };
  }

  /** Call this once for each chunk, when the socket delivers it. */
  of(chunk: Buffer): number {
    return buffered.get(chunk) ?? this.estimate();
  }

  private estimate(): number {
    const { polls, stoppedMs, resumedTurn } = this;
    polls.update();
    this.stoppedMs = null;
    const { earliestMs, latestMs } = polls;
    if (stoppedMs !== null && (resumedTurn === null || polls.follows(resumedTurn, this.resumedIdleMs)))
      return (stoppedMs + latestMs) / 2;
    // Most clients send a request only after a reply. The work for that reply must not count twice.
    return (Math.min(Math.max(earliestMs, this.replies.lastResponseTimeMs), latestMs) + latestMs) / 2;
  }

  /** Further input stays in the kernel after the chunk that was just read. */
  stopped(): void {
    this.stoppedMs ??= this.polls.clock.monotonicMs();
    this.resumedTurn = null;
  }

  /** All input is handled, and the socket is read again. Input that the next poll does not find has not waited. */
  caughtUp(): void {
    if (this.stoppedMs === null || this.resumedTurn !== null) return;
    this.resumedTurn = this.polls.loop.turns();
    this.resumedIdleMs = this.polls.loop.idleMs();
  }
}
