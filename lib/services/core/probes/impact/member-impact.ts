import type { Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import { type Measurement, probeKinds, type ProbeResults } from '../../latency/measurements';
import { isShared, isSwitchBetween, type ProbeReading } from '../readings/reading';
import { type Episode, type EpisodeLog, lengthOf, overlap, stallMinMs } from './episodes';
import { meanBetween, SlowSigns, verySlowMs, wordsMs } from './slow-signs';
import { serves, type Stall, stallMs, StallSigns } from './stall-signs';

/** Turns the readings and the latency probe of one member into episodes. Pure. */

/** A member that has just joined is slow while it accepts its clients. */
const warmUpMs = 20_000;
/** After this time without an answer, the member's clients have moved to others. */
export const abandonedMs = minuteMs;
/** A probe and a reading that see the same stall end a little apart. */
const sameStallMs = 2_000;

const timesOut = ({ silence }: ProbeReading): boolean =>
  silence === 'hangs' || silence === 'unreachable' || silence === 'noRoute';

export class MemberImpact {
  stall: Stall | null = null;
  /** When a request last waited for a second or more. */
  signAt = -Infinity;
  /** The stalls that were added or extended since the caller last emptied this list. */
  readonly fresh: Episode[] = [];
  private signs = new StallSigns();
  private slow: SlowSigns;
  private last: ProbeReading | null = null;
  private served: ProbeReading | null = null;
  private warmAt = -Infinity;
  /** The time of the last reading before the zxid last changed. */
  private movedAt = -Infinity;
  private hasMoved = false;
  private unreached: Span | null = null;
  private readonly taken = new WeakSet<Measurement>();
  private isProbeWaiting = false;
  /** When the member's own metrics last showed that requests waited. */
  private statedAt = -Infinity;

  constructor(
    private readonly member: string,
    private readonly log: EpisodeLog,
    private readonly results: ProbeResults,
  ) {
    this.slow = new SlowSigns(member, log);
  }

  /** Whether a few more readings would soon confirm or refute a stall. `hasProbe`: the latency probe has a session. */
  needsReading(hasProbe: boolean): boolean {
    const { stall, last, signs } = this;
    if (last === null || stall?.isConfirmed === true) return false;
    if (last.shared?.isQueueing === true) return true;
    if (stall === null || last.at - stall.since > 2 * stallMs)
      return hasProbe ? this.isProbeWaiting && stall === null : signs.isQueueing;
    // A suspected disk stall needs more readings only while the zxid keeps advancing. A single write proves nothing.
    return stall.of === 'requests' || this.hasMoved;
  }

  /** Whether the member itself has shown that requests waited since this stall began. */
  hasStated({ from }: Span): boolean {
    return this.statedAt >= from;
  }

  add(after: ProbeReading): void {
    // Readings of different members must not be compared, and the clock may have been set back.
    if (this.last !== null && (isShared(after) || isShared(this.last) || after.at < this.last.at))
      this.forget();
    const { last: before, served } = this;
    this.last = after;
    if (serves(after)) this.served = after;
    else if (!timesOut(after)) this.warmAt = after.at + warmUpMs;
    this.hasMoved = before !== null && before.zxid !== after.zxid;
    if (this.hasMoved && after.zxid !== null && before!.zxid !== null) this.movedAt = before!.at;
    if (after.outstanding && before !== null && serves(before) && wordsMs(after) < verySlowMs)
      this.statedAt = after.at;
    const piled = this.signs.add(after, this.results);
    if (piled !== null) this.addStall(piled);
    this.slow.add(after);
    if (before !== null && served !== null && after.at - served.at <= abandonedMs)
      this.addWords(before, after);
    this.addProbes();
  }

  /** While no member answers, the timeouts say nothing about this one. */
  forgetLateAnswers(): void {
    this.slow.forgetLate();
  }

  private forget(): void {
    this.last = this.served = null;
    this.signs = new StallSigns();
    this.slow = new SlowSigns(this.member, this.log);
    this.warmAt = this.movedAt = this.statedAt = -Infinity;
    for (const { kind, member, isOpen } of this.log.all)
      if (isOpen === true && member === this.member) this.log.close(kind, member);
  }

  private addWords(before: ProbeReading, after: ProbeReading): void {
    const span = { from: timesOut(before) ? before.at : after.at, to: after.at + wordsMs(after) };
    const isPaused = after.silence === 'hangs';
    if (timesOut(after)) {
      this.log.add({ kind: 'unanswered', member: this.member, ...span });
      this.signAt = span.to;
      if (!isPaused) this.unreached = span;
    }
    // A distant member is always slow to answer, so the time must also be far above that of the previous probe.
    const isLate = serves(after) && wordsMs(after) >= Math.max(verySlowMs, 3 * wordsMs(before));
    if (isPaused || isLate) this.addStall(span, 'paused');
  }

  /**
   * Adds a stall that only the member's latency counters show. They do not say when it happened, so it is aligned with a
   * stall that a probe has seen. `addOthers` first collects the probe results of the other members for that.
   */
  addCounted(before: ProbeReading, after: ProbeReading, addOthers: () => void): void {
    if (before.role !== after.role || isShared(after) || isSwitchBetween(before, after)) return;
    const highest = (after.latencyMax ?? 0) > (before.latencyMax ?? Infinity) ? after.latencyMax! : 0;
    const ms = Math.max(highest, meanBetween(before, after, 'update')?.ms ?? 0);
    // A longer stall would have shown in the readings, so such a value means that the whole machine was suspended.
    if (ms < verySlowMs || ms > abandonedMs) return;
    this.statedAt = after.at;
    addOthers();
    const interval = { from: before.at, to: after.at };
    const seen = this.log.all.findLast((one) => one.kind === 'stall' && overlap(one, interval, sameStallMs));
    const to = seen?.to ?? after.at;
    this.addStall({ from: to - ms, to });
  }

  /** Takes the results of the latency probe that are new, or still waiting. */
  addProbes(): void {
    this.isProbeWaiting = false;
    for (const kind of probeKinds)
      for (const result of this.results(kind))
        if (result.ms >= verySlowMs && !this.taken.has(result)) this.addProbe(result);
    const stall = (this.stall = this.signs.current(this.results));
    if (stall?.of === 'requests' && stall.isConfirmed)
      this.addStall({ from: stall.since, to: this.last!.at });
  }

  private addProbe(result: Measurement): void {
    const { member, last, unreached } = this;
    this.taken.add(result);
    const span = { from: result.to - result.ms, to: result.to };
    const isUnreached = unreached !== null && overlap(unreached, span);
    if (!result.atLeast) return this.addStall(span, isUnreached ? 'unreached' : undefined);
    this.signAt = Math.max(this.signAt, span.to);
    this.isProbeWaiting = result.ms <= 2 * stallMs;
    if (result.ms >= stallMinMs) this.log.add({ kind: 'unanswered', member, ...span });
    // It is a stall only if the member reports outstanding requests. Otherwise the probe's connection may be broken.
    if (last !== null && last.at >= span.from && last.outstanding && !isUnreached)
      this.addStall({ from: Math.max(span.from, this.movedAt), to: span.to });
  }

  private addStall(span: Span, sign?: Episode['sign']): void {
    if (span.from < this.warmAt && lengthOf(span) < stallMs) return;
    // Only a short stall triggers more frequent probes. The regular ones are enough to follow a long stall.
    if (lengthOf(span) <= abandonedMs) this.signAt = Math.max(this.signAt, span.to);
    // A four-letter word times out after two seconds, which is below `stallMinMs`, but the pause may be much longer.
    const isTimeout = sign === 'paused' && this.last?.silence === 'hangs';
    if (lengthOf(span) < stallMinMs && !isTimeout) return;
    this.fresh.push(this.log.add({ kind: 'stall', member: this.member, ...span, ...(sign && { sign }) }));
  }
}
