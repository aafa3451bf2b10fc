/** Derives the load of other clients from a member's reports. Pure: the caller passes the time. */

/** A member's reply to `srvr`. Its counters run since the member started. */
export interface LoadReport {
  readonly atMs: number;
  readonly received: number;
  readonly connections: number;
  readonly outstanding: number;
  /** The lower half of its zxid, which counts the transactions of the whole ensemble. */
  readonly transactions: number;
  /** Whether a write of one session delays the reads of others until it is on disk. */
  readonly readsWaitForWrites: boolean;
  /** Bounds on how many of the received requests were the console's, apart from a constant. */
  readonly own: { readonly least: number; readonly most: number };
}

/** The rise of other clients' latency that bulk work may cause. */
export const allowanceMs = (usualMs: number): number => Math.max(5, usualMs * 0.2);

/** Other clients count as present for this long after their last requests. */
const historyMs = 3_000;
/** Idle sessions send pings, and nobody waits for those. */
const pingsPerSecond = 0.2;
/** Members count four-letter words too, some of them twice. */
const unexplainedRequests = 4;
/** A shorter queue may be chance. */
const queueMin = 4;
/** Apache's members throttle all clients from 250 outstanding requests in an ensemble of five. */
const overload = { queue: 100, slowQueue: 10, waitMs: 200 };
/** The usual wait follows a change by this share with each report. */
const drift = 0.1;

/** What the console knows about its own bulk work. */
export interface OwnWork {
  readonly transactions: number;
  /** It is too slow to be the cause of a longer wait. */
  readonly isResting: boolean;
  /** How long other clients may wait for the disk without it. */
  readonly diskWaitMs: number;
}

interface Entry {
  readonly report: LoadReport;
  readonly ownTransactions: number;
}

/** The requests of other clients that a member has not answered yet, and how long they wait. */
interface Queue {
  readonly length: number;
  readonly waitMs: number;
}

const secondsBetween = (before: LoadReport, after: LoadReport): number => (after.atMs - before.atMs) / 1_000;

/** A lower bound, so that the console never takes its own requests for a client's. */
function othersBetween(before: LoadReport, after: LoadReport): number {
  const count = after.received - before.received - (after.own.most - before.own.least) - unexplainedRequests;
  return Math.max(0, count / secondsBetween(before, after) - after.connections * pingsPerSecond);
}

export class MemberLoad {
  /** Null until there are two reports. */
  othersPerSecond: number | null = null;
  othersWritesPerSecond = 0;
  /** `slower`: other clients wait longer than they did without bulk work. */
  state: 'usual' | 'slower' | 'overloaded' = 'usual';
  private entries: Entry[] = [];
  private queue: Queue | null = null;
  private usualWaitMs: number | null = null;

  get latest(): LoadReport {
    return this.entries.at(-1)!.report;
  }

  note(report: LoadReport, work: OwnWork): void {
    const ownTransactions = work.transactions;
    const last = this.entries.at(-1);
    // A restart resets the counters.
    const earlier = this.entries
      .filter((entry) => entry === last || report.atMs - entry.report.atMs <= historyMs)
      .filter((entry) => entry.report.received <= report.received && entry.report.atMs < report.atMs);
    this.entries = [...earlier, { report, ownTransactions }];
    const [oldest] = earlier;
    this.othersPerSecond = null;
    if (oldest !== undefined) {
      this.othersPerSecond = Math.max(...earlier.map((entry) => othersBetween(entry.report, report)));
      const all = report.transactions - oldest.report.transactions;
      // One of the console's transactions may be under way.
      const others = all - (ownTransactions - oldest.ownTransactions) - 1;
      this.othersWritesPerSecond = Math.max(0, others) / secondsBetween(oldest.report, report);
    }
    this.judgeQueue(report, work);
  }

  /** The average latency in a report includes the console's requests, and covers the member's whole life. So this uses Little's law. */
  private judgeQueue({ outstanding, own }: LoadReport, { isResting, diskWaitMs }: OwnWork): void {
    const length = Math.max(0, outstanding - (own.most - own.least));
    const waitMs = length < queueMin ? 0 : (length * 1_000) / Math.max(this.othersPerSecond ?? Infinity, 1);
    // A queue counts only if two reports in a row show it.
    const before = this.queue ?? { length, waitMs };
    const lasting = { length: Math.min(length, before.length), waitMs: Math.min(waitMs, before.waitMs) };
    this.queue = this.othersPerSecond === null ? null : { length, waitMs };
    const usualMs = this.usualWaitMs ?? lasting.waitMs;
    const isOverloaded =
      lasting.length >= overload.queue ||
      (lasting.length >= overload.slowQueue && lasting.waitMs >= overload.waitMs);
    const isSlower = lasting.waitMs > Math.max(usualMs, diskWaitMs) + allowanceMs(usualMs);
    this.state = isOverloaded ? 'overloaded' : isSlower ? 'slower' : 'usual';
    if (this.othersPerSecond === null) return;
    const follows = isResting || waitMs < usualMs;
    this.usualWaitMs = follows ? usualMs + (waitMs - usualMs) * drift : usualMs;
  }
}
