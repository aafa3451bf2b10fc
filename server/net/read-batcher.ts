import type { Clock } from '@/server/runtime/clock';

/**
 * Lets the requests of busy, pipelining clients share system calls. Such clients send each request in its own packet,
 * and a server that keeps up pays a wake-up, a read and a write for each, and a log write for every few. So on a busy
 * server their sockets are polled together every few milliseconds. All other sockets are still read at once.
 *
 * Waiting slows down a client that needs its replies before it can send more. So a short survey first measures each
 * connection's rate without waiting, and a connection that falls behind that rate is released.
 */

export const pollEveryMs = 4;
const surveyMs = 40;
/** After this time the rates are measured again. */
const pollingMsMax = 1_000;
/** Below this total, the server needs too little CPU time to justify any delay. */
const busyRequestsPerMs = 5;
/** Polling must at least halve a connection's reads. */
const readsPerPollMin = 2;
/** A faster client would need a very deep pipeline to keep its rate. */
const requestsPerPollMax = 24;
/** The share of its surveyed rate that a polled connection must keep. The rest allows for noise. */
const rateShareMin = 0.85;
/** How far a connection may fall behind: little at first, and more once it has kept up for a while. */
const slackMsFirst = pollEveryMs;
const slackMsMax = 5 * pollEveryMs;
/** A connection that falls behind this early is left alone for a time, which doubles with each such attempt. */
const earlyMs = 100;
const restMsMax = 10_000;

export interface PolledSocket {
  /** Stops reading on arrival. Returns false if the socket cannot be polled. */
  startPolling(): boolean;
  /** Handles the bytes that have arrived. Returns false if the socket cannot be polled any longer. */
  poll(): boolean;
  stopPolling(): void;
}

/** The measured input of one connection. */
export class Inflow {
  /** Counted since the survey began, or since the last poll. */
  reads = 0;
  requests = 0;
  /** Whether the client has sent a request before the previous one was answered. */
  isPipelining = false;
  isPolled = false;
  /** The surveyed rate, and how much further the connection may fall behind it. */
  requestsPerMs = 0;
  slackMs = 0;
  restMs = 0;
  restsUntilMs = 0;

  constructor(readonly socket: PolledSocket) {}
}

export class ReadBatcher {
  private surveyed: Inflow[] = [];
  private readonly polled = new Set<Inflow>();
  /** When the current survey or polling period began. */
  private beganMs = 0;
  private polledMs = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(private readonly clock: Clock) {}

  /** Records one read with this many requests. `overlaps` means that earlier requests were still unanswered. */
  noteRead(inflow: Inflow, requests: number, overlaps: boolean, nowMs: number): void {
    if (overlaps || requests > 1) inflow.isPipelining = true;
    if (this.polled.size > 0 && !inflow.isPolled) return;
    if (inflow.reads === 0 && !inflow.isPolled) this.surveyed.push(inflow);
    inflow.reads += 1;
    inflow.requests += requests;
    if (this.polled.size === 0 && nowMs - this.beganMs >= surveyMs) this.endSurvey(nowMs);
  }

  private endSurvey(nowMs: number): void {
    const ms = nowMs - this.beganMs;
    const isBusy = this.surveyed.reduce((sum, { requests }) => sum + requests, 0) >= busyRequestsPerMs * ms;
    const polls = ms / pollEveryMs;
    for (const inflow of this.surveyed) {
      const { reads, requests, isPipelining } = inflow;
      inflow.reads = inflow.requests = 0;
      const gains = isBusy && reads >= readsPerPollMin * polls && requests <= requestsPerPollMax * polls;
      // Old evidence must not count: the client may send one request at a time by now.
      if (!gains) inflow.isPipelining = false;
      if (!gains || !isPipelining || nowMs < inflow.restsUntilMs || !inflow.socket.startPolling()) continue;
      inflow.isPolled = true;
      inflow.isPipelining = false;
      inflow.requestsPerMs = requests / ms;
      inflow.slackMs = slackMsFirst;
      this.polled.add(inflow);
    }
    this.surveyed = [];
    this.beganMs = this.polledMs = nowMs;
    if (this.polled.size > 0) this.timer = setInterval(() => this.pollAll(), pollEveryMs);
  }

  private pollAll(): void {
    const nowMs = this.clock.monotonicMs();
    const dueMs = (nowMs - this.polledMs) * rateShareMin;
    const ageMs = nowMs - this.beganMs;
    this.polledMs = nowMs;
    for (const inflow of this.polled) {
      const isOpen = inflow.socket.poll();
      inflow.slackMs = Math.min(inflow.slackMs + inflow.requests / inflow.requestsPerMs - dueMs, slackMsMax);
      inflow.reads = inflow.requests = 0;
      if (isOpen && inflow.slackMs >= 0 && ageMs < pollingMsMax) continue;
      inflow.restMs = ageMs < earlyMs ? Math.min(2 * inflow.restMs + pollEveryMs, restMsMax) : 0;
      inflow.restsUntilMs = nowMs + inflow.restMs;
      inflow.isPolled = false;
      inflow.socket.stopPolling();
      this.polled.delete(inflow);
    }
    if (this.polled.size > 0) return;
    clearInterval(this.timer);
    this.beganMs = nowMs;
  }
}
