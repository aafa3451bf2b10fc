import { PaceControl, type Pace } from '@/lib/data/subtree/pace-control';

/** A queueing model: bulk work and other clients share one member, which serves whole bursts in the order of arrival. */

export interface Conditions {
  readonly kind: 'read' | 'write';
  /** The member's time for one operation of a burst, and for one request of another client. */
  readonly operationMs: number;
  readonly requestMs: number;
  readonly othersPerSecond: number;
  readonly othersWritesPerSecond: number;
  readonly idleSessions: number;
  readonly linkMs: number;
  readonly diskMs: number;
  readonly readsWaitForWrites: boolean;
  /** Each burst takes this much longer, for a reason outside the model. */
  readonly delayMs: number;
  /** The member pauses after this many writes, as for a garbage collection. */
  readonly pause: { readonly everyWrites: number; readonly ms: number } | null;
  /** The console is blocked during this share of its bursts. */
  readonly stall: { readonly share: number; readonly ms: number } | null;
  /** The outstanding requests of a second member, which has 1,000 requests a second. */
  readonly leaderQueue: number | null;
  readonly hasReports: boolean;
}

const usual: Conditions = {
  kind: 'read',
  operationMs: 0.03,
  requestMs: 0.1,
  othersPerSecond: 600,
  othersWritesPerSecond: 0,
  idleSessions: 1,
  linkMs: 0.3,
  diskMs: 0.5,
  readsWaitForWrites: true,
  delayMs: 0,
  pause: null,
  stall: null,
  leaderQueue: null,
  hasReports: true,
};

export interface Outcome {
  readonly perSecond: number;
  readonly p99Ms: number;
  /** The pace at the end. */
  readonly pace: Pace;
}

export class PaceModel {
  private readonly control = new PaceControl();
  private conditions: Conditions;
  private nowMs = 0;
  private dueMs = 0;
  private freeMs = 0;
  private busyUntilMs = 0;
  private arrivalMs = 0;
  private answerTimes: number[] = [];
  private latencies: number[] = [];
  private readonly counts = { own: 0, others: 0, transactions: 0, writes: 0 };

  constructor(
    private readonly random: () => number,
    conditions: Partial<Conditions>,
  ) {
    this.conditions = { ...usual, ...conditions };
  }

  /** Runs bulk work for a while. Changes of the conditions last. */
  run(ms: number, changes: Partial<Conditions> = {}): Outcome {
    this.conditions = { ...this.conditions, ...changes };
    const fromMs = this.nowMs;
    const { kind } = this.conditions;
    let done = 0;
    this.latencies = [];
    while (this.nowMs < fromMs + ms) {
      if (this.nowMs >= this.dueMs) this.report();
      const pace = this.control.paceAt(this.nowMs);
      const count = kind === 'read' ? pace.batchSize : pace.transactionSize;
      this.nowMs = Math.max(this.nowMs, this.freeMs);
      this.freeMs =
        this.nowMs + (count * 1_000) / (kind === 'read' ? pace.readsPerSecond : pace.writesPerSecond);
      this.send(kind, count);
      done += count;
    }
    const perSecond = (done * 1_000) / (this.nowMs - fromMs);
    return { perSecond, p99Ms: this.p99Ms(), pace: this.control.paceAt(this.nowMs) };
  }

  /** Returns the p99 of the other clients without bulk work. */
  rest(ms: number): number {
    this.latencies = [];
    this.serveOthers((this.nowMs += ms));
    return this.p99Ms();
  }

  private p99Ms(): number {
    return Float64Array.from(this.latencies).sort()[Math.floor(this.latencies.length * 0.99)] ?? 0;
  }

  private serveOthers(untilMs: number): void {
    const { othersPerSecond, requestMs } = this.conditions;
    if (othersPerSecond === 0) this.arrivalMs = untilMs;
    while (this.arrivalMs < untilMs) {
      this.busyUntilMs = Math.max(this.busyUntilMs, this.arrivalMs) + requestMs;
      this.latencies.push(this.busyUntilMs - this.arrivalMs);
      this.answerTimes.push(this.busyUntilMs);
      this.counts.others += 1;
      this.arrivalMs -= (Math.log(1 - this.random()) * 1_000) / othersPerSecond;
    }
  }

  private send(kind: Conditions['kind'], count: number): void {
    const { operationMs, linkMs, diskMs, readsWaitForWrites, delayMs, pause, stall } = this.conditions;
    const { counts, nowMs: sentMs } = this;
    this.serveOthers(sentMs + linkMs / 2);
    const startMs = Math.max(this.busyUntilMs, sentMs + linkMs / 2);
    this.busyUntilMs = startMs + count * operationMs * (0.8 + 0.4 * this.random());
    let replyMs = this.busyUntilMs;
    counts.own += kind === 'read' ? count : 1;
    if (kind === 'write') {
      counts.transactions += 1;
      counts.writes += count;
      if (pause !== null && counts.writes % pause.everyWrites < count) this.busyUntilMs += pause.ms;
      replyMs = this.busyUntilMs + diskMs;
      if (readsWaitForWrites) this.busyUntilMs = replyMs;
    }
    const backMs = delayMs + (linkMs / 2) * (1 + 0.1 * this.random()) - sentMs;
    const blockedMs = stall !== null && this.random() < stall.share ? stall.ms : 0;
    const totalMs = Math.max(replyMs + backMs, blockedMs);
    const firstMs = kind === 'read' ? Math.max(startMs + operationMs + backMs, blockedMs) : undefined;
    this.nowMs += totalMs;
    this.control.noteBurst({
      kind,
      count,
      endedAtMs: this.nowMs,
      totalMs,
      idleMs: totalMs - blockedMs,
      firstMs,
    });
  }

  private report(): void {
    const { kind, hasReports, idleSessions, othersWritesPerSecond, readsWaitForWrites, leaderQueue } =
      this.conditions;
    const { control, counts, nowMs: atMs } = this;
    this.serveOthers(atMs);
    this.answerTimes = this.answerTimes.filter((ms) => ms > atMs);
    const transactions = counts.transactions + Math.floor((othersWritesPerSecond * atMs) / 1_000);
    const shared = { atMs, connections: idleSessions, transactions, readsWaitForWrites };
    // Each idle session pings every ten seconds.
    const received = counts.own + counts.others + Math.floor((idleSessions * atMs) / 10_000);
    const own = { least: counts.own, most: counts.own };
    if (hasReports)
      control.noteReport('zk1', { ...shared, received, outstanding: this.answerTimes.length, own });
    if (leaderQueue !== null) {
      const counted = { received: Math.floor(atMs), outstanding: leaderQueue, own: { least: 0, most: 0 } };
      control.noteReport('zk2', { ...shared, ...counted });
    }
    control.decide(atMs);
    this.dueMs = atMs + (control.needsReport ? 150 : 400);
    if (kind === 'write') this.send('read', 1);
  }
}
