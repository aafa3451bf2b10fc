import { clock } from '@/lib/config/clock';
import { JuteWriter } from '@/lib/jute/writer';
import { failureOf, readMultiReply, writeMultiRequest } from '@/lib/protocol/multi';
import { ops } from '@/lib/protocol/ops';
import { existsRequest, syncRequest } from '@/lib/protocol/proto';
import { withMeasurement, type Measurement, type ProbeKind } from './measurements';
import type { ProbeConnection, ProbeReply } from './probe-connection';
import type { SessionLedger } from './probe-session';
import { memberMs, RequestTimer, RoundTrip } from './timing';

/** Times single requests on one member, and keeps the results. No request changes a znode or sets a watch. */

function checkOf(path: string): Uint8Array {
  const writer = new JuteWriter(64);
  writeMultiRequest(writer, [{ op: 'check', path, version: -1 }]);
  return writer.copy();
}

/**
 * The write probe is a multi with one check. A failed check is written to disk too, but members log an error for it, so
 * the probe then switches paths: an ACL may deny access to the root, and ClickHouse Keeper has no /zookeeper.
 */
const checks = [checkOf('/zookeeper'), checkOf('/')] as const;
/** The root's ACL does not matter: a denied read passes through the same request processors. */
const read = existsRequest.encode({ path: '/', watch: false });
const sync = syncRequest.encode({ path: '/' });
const codes = { read: ops.exists.code, sync: ops.sync.code, write: ops.multi.code } as const;

/** A request that has had no reply for this long is reported while it is still waiting. */
export const overdueMs = 1_000;
/** A quicker sync hardly changes the mean of the reads. */
const notableSyncMs = 5;
/** About an hour of probes. */
const zxidsKept = 400;

interface Request extends Pick<Measurement, 'sample' | 'from'> {
  readonly kind: ProbeKind;
  readonly timer: RequestTimer;
}

export class MemberProbe implements SessionLedger {
  ids: readonly bigint[] = [];
  lapsed = 0;
  /** Members count a sync as a read, although it waits for writes. These totals are subtracted from their read latency. */
  readonly slowSyncs = { count: 0, sumMs: 0 };
  /** The transactions of recent write probes. */
  readonly zxids = new Set<bigint>();
  readonly roundTrip = new RoundTrip();
  private readonly results: Record<ProbeKind, readonly Measurement[]> = { read: [], sync: [], write: [] };
  /** The write probe in flight. It resolves after its zxid has been added to `zxids`. */
  writing: Promise<Measurement | null> | null = null;
  /** Resolves when the request that is on its way has ended. */
  ending: Promise<unknown> = Promise.resolve();
  private readonly extras: Partial<Record<ProbeKind, Measurement>> = {};
  private readonly endedLast: Partial<Record<ProbeKind, Measurement>> = {};
  private pending: Request | null = null;
  private check: 0 | 1 = 0;

  get isWaiting(): boolean {
    return this.pending !== null;
  }

  /** Oldest first. The last one may be a request that is still waiting. */
  measurements(kind: ProbeKind): readonly Measurement[] {
    const overdue = this.pending?.kind === kind ? this.overdue() : null;
    return overdue === null ? this.results[kind] : [...this.results[kind], overdue];
  }

  /** The last result of `timeExtra`, and the stalls that kept it from running. */
  extraMeasurements(kind: ProbeKind): readonly Measurement[] {
    const stalls = this.measurements(kind).filter(({ ms }) => ms >= overdueMs);
    const extra = this.extras[kind];
    return extra === undefined ? stalls : [...stalls, extra];
  }

  /** Like `measurements`, but a later result of `timeExtra` replaces them. */
  newest(kind: ProbeKind): readonly Measurement[] {
    const all = this.measurements(kind);
    const extra = this.extras[kind];
    const isOverdue = all !== this.results[kind];
    return extra !== undefined && this.endedLast[kind] === extra && !isOverdue ? [extra] : all;
  }

  private overdue(): Measurement | null {
    const { sample, from, timer } = this.pending!;
    const ms = memberMs(timer.read(), this.roundTrip.ms ?? 0) ?? 0;
    // Rounded down to whole seconds, so that the figure does not change with each call.
    const seconds = Math.floor(ms / 1_000) * 1_000;
    return ms < overdueMs ? null : { sample, from, to: from + seconds, ms: seconds, atLeast: true };
  }

  /**
   * Does nothing while an earlier request is waiting, because the member answers them in order. A result below `keptFromMs`
   * is returned, but not kept.
   */
  async time(
    kind: ProbeKind,
    connection: ProbeConnection,
    sample: number,
    keptFromMs = 0,
  ): Promise<Measurement | null> {
    if (this.pending !== null) return null;
    const measured = (this.ending = this.measure(kind, connection, sample, keptFromMs));
    if (kind === 'write') this.writing = measured.finally(() => (this.writing = null));
    return this.writing ?? measured;
  }

  /** The diagnosis depends on the number of `measurements`, so an extra result is added to them only if it shows a stall. */
  async timeExtra(kind: ProbeKind, connection: ProbeConnection, sample: number): Promise<void> {
    const result = await this.time(kind, connection, sample, overdueMs);
    if (result !== null) this.extras[kind] = this.endedLast[kind] = result;
  }

  private async measure(
    kind: ProbeKind,
    connection: ProbeConnection,
    sample: number,
    keptFromMs: number,
  ): Promise<Measurement | null> {
    const body = kind === 'write' ? checks[this.check] : kind === 'read' ? read : sync;
    const request = (this.pending = { kind, sample, from: clock.now(), timer: new RequestTimer() });
    const reply = await connection.request(codes[kind], body);
    const result = reply === null ? this.overdue() : this.answered(request, reply);
    request.timer.stop();
    this.pending = null;
    if (result === null || result.ms < keptFromMs) return result;
    this.results[kind] = withMeasurement(this.results[kind], result);
    this.endedLast[kind] = result;
    return result;
  }

  private answered({ kind, sample, from, timer }: Request, reply: ProbeReply): Measurement | null {
    const elapsed = timer.read();
    this.roundTrip.add(elapsed.totalMs);
    const ms = memberMs(elapsed, this.roundTrip.ms!);
    // A member that throttles or is read-only refuses a request without processing it.
    const isProcessed = kind === 'write' ? this.wasWritten(reply) : kind === 'read' || reply.header.err === 0;
    if (ms === null || !isProcessed) return null;
    if (kind === 'sync' && ms >= notableSyncMs) {
      this.slowSyncs.count += 1;
      this.slowSyncs.sumMs += ms;
    }
    const result = { sample, from, to: clock.now(), ms, atLeast: false };
    // A read or a sync can take no time in the member, but a write cannot.
    return kind === 'write' && this.roundTrip.hides(ms, elapsed.totalMs)
      ? { ...result, isUnresolved: true }
      : result;
  }

  private wasWritten({ header, body }: ProbeReply): boolean {
    if (body.remaining === 0) return false;
    try {
      if (failureOf(readMultiReply(body)) !== null) this.check = this.check === 0 ? 1 : 0;
    } catch {
      return false;
    }
    this.zxids.add(header.zxid);
    if (this.zxids.size > zxidsKept) this.zxids.delete(this.zxids.values().next().value!);
    return true;
  }
}
