/**
 * Decides how fast bulk work may read and write, from the members' reports and the console's own round trips. It slows
 * down at once, and speeds up in steps. Pure: the caller passes the time.
 */

export interface Pace {
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  /** The reads that are sent together. A request of another client may have to wait for all of them. */
  readonly batchSize: number;
  /** The operations of one transaction. A member applies them in one piece. */
  readonly transactionSize: number;
}

/** A member's reply to `srvr`. Its counters run since the member started. */
export interface LoadReport {
  readonly atMs: number;
  readonly received: number;
  readonly connections: number;
  readonly outstanding: number;
  readonly averageLatencyMs: number;
  /** Bounds on how many of the received requests were the console's, apart from a constant. */
  readonly own: { readonly least: number; readonly most: number };
}

/** Reads per second. `unknown` applies to small amounts of work, and if no member reports its load. */
const rates = { idle: 200_000, unknown: 8_000, busy: 500, least: 250 };
/** Requests of other clients per second, on all members. */
const othersPerSecond = { idle: 50, busy: 500 };
/** On a busy ensemble, bulk work adds this share to the other clients' requests, but at least `rates.busy`. */
const busyShare = 0.05;
/** Idle sessions send pings, and nobody waits for those. */
const pingsPerSecond = 0.2;
/** A member counts four-letter words as requests, including the report itself. */
const wordsPerReport = 2;
/** Any of these means that a member is congested. */
const congested = { outstanding: 10, latencyMs: 50, extraRoundTripMs: 50 };
/** The average latency of fewer requests says little. */
const latencySamplesMin = 20;
const growth = 5;
/** The usual round trip follows a lasting change by this share in each step. */
const roundTripDrift = 0.05;
/** Older reports are ignored. */
const reportValidMs = 4_000;

const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));

function paceAt(readsPerSecond: number): Pace {
  return {
    readsPerSecond,
    writesPerSecond: Math.max(readsPerSecond / 2, Math.min(readsPerSecond, rates.busy)),
    // Apache's members throttle all clients from 250 outstanding requests in an ensemble of five.
    batchSize: clamp(Math.round(readsPerSecond / 125), 8, 240),
    transactionSize: clamp(Math.round(readsPerSecond / 30), 32, 1_000),
  };
}

export const fastestPace = paceAt(rates.idle);
export const defaultPace = paceAt(rates.unknown);

interface MemberLoad {
  readonly report: LoadReport;
  /** Null until there are two reports. */
  readonly othersPerSecond: number | null;
  readonly isCongested: boolean;
}

/** Members round their average, so that of an interval follows only if the interval has enough weight in it. */
function latencyBetween(before: LoadReport, after: LoadReport): number {
  const count = after.received - before.received;
  if (count < latencySamplesMin) return 0;
  // Older releases report whole milliseconds. Newer ones report four decimals, which are sometimes all zero.
  const precision = [before, after].every((one) => Number.isInteger(one.averageLatencyMs)) ? 1 : 0.0001;
  if ((precision * after.received) / count > congested.latencyMs / 5) return after.averageLatencyMs;
  return (after.averageLatencyMs * after.received - before.averageLatencyMs * before.received) / count;
}

function loadOf(before: LoadReport | undefined, report: LoadReport): MemberLoad {
  const isQueued = report.outstanding - (report.own.most - report.own.least) >= congested.outstanding;
  // A restart resets the counters.
  if (before === undefined || report.received < before.received || report.atMs <= before.atMs)
    return { report, othersPerSecond: null, isCongested: isQueued };
  const others = report.received - before.received - (report.own.most - before.own.least) - wordsPerReport;
  const perSecond = (others * 1_000) / (report.atMs - before.atMs) - report.connections * pingsPerSecond;
  return {
    report,
    othersPerSecond: Math.max(0, perSecond),
    isCongested: isQueued || latencyBetween(before, report) >= congested.latencyMs,
  };
}

function rateBeside(others: number): number {
  const { idle, busy } = othersPerSecond;
  if (others >= busy) return clamp(others * busyShare, rates.busy, rates.unknown);
  const share = Math.log(Math.max(others, idle) / idle) / Math.log(busy / idle);
  return rates.idle * (rates.busy / rates.idle) ** share;
}

export class PaceControl {
  private readonly members = new Map<string, MemberLoad>();
  private current = defaultPace;
  private decidedAtMs = -Infinity;
  /** Whether `current` is only a guess, which the next decision may exceed by any factor. */
  private isGuess = true;
  private usualRoundTripMs = Infinity;
  /** The shortest round trip since the last decision. Longer ones may be the console's own delays. */
  private roundTripMs = Infinity;

  paceAt(nowMs: number): Pace {
    return nowMs - this.decidedAtMs > reportValidMs ? defaultPace : this.current;
  }

  /** Whether one more report would replace a guess. */
  get needsReport(): boolean {
    return this.isGuess && this.members.size > 0;
  }

  noteReport(member: string, report: LoadReport): void {
    const before = this.members.get(member)?.report;
    const isRecent = before !== undefined && report.atMs - before.atMs <= reportValidMs;
    this.members.set(member, loadOf(isRecent ? before : undefined, report));
  }

  noteRoundTrip(ms: number): void {
    this.roundTripMs = Math.min(this.roundTripMs, ms);
  }

  /** Call this after each round of reports, even if no member replied. */
  decide(nowMs: number): void {
    if (nowMs - this.decidedAtMs > reportValidMs) {
      this.isGuess = true;
      this.current = defaultPace;
      this.usualRoundTripMs = Infinity;
    }
    for (const [name, { report }] of this.members)
      if (nowMs - report.atMs > reportValidMs) this.members.delete(name);
    const loads = [...this.members.values()];
    const measured = loads.flatMap((load) => load.othersPerSecond ?? []);
    const isCongested = this.isRoundTripSlow() || loads.some((load) => load.isCongested);
    const before = this.current.readsPerSecond;
    let rate = loads.length > 0 ? rates.busy : rates.unknown;
    if (measured.length > 0) rate = rateBeside(measured.reduce((sum, others) => sum + others, 0));
    // A single pause of an otherwise idle member costs little, and lasting congestion leads to the lowest rate.
    if (isCongested) rate = Math.max(rates.least, Math.min(rate, before, rates.unknown) / growth);
    else if (!this.isGuess) rate = Math.min(rate, before * growth);
    this.isGuess &&= !isCongested && measured.length === 0;
    this.current = paceAt(rate);
    this.decidedAtMs = nowMs;
  }

  private isRoundTripSlow(): boolean {
    const latest = this.roundTripMs;
    this.roundTripMs = Infinity;
    if (latest === Infinity) return false;
    const extraMs = Math.max(0, latest - this.usualRoundTripMs);
    this.usualRoundTripMs = Math.min(latest, this.usualRoundTripMs + extraMs * roundTripDrift);
    return extraMs >= congested.extraRoundTripMs;
  }
}
