import type { Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';
import type { Availability } from '../quorum/quorum';
import { type Episode, type EpisodeLog, overlap, unionOf } from './episodes';
import { SilentPeriod } from './silent-period';
import type { Uptime } from './uptime';

/**
 * Decides for each period whether the cluster worked or failed. Both are observed time, and a failed period also has an
 * outage in the log. All other time is unknown. Pure.
 */

type Failure = 'stall' | 'noLeader' | 'noAnswer';
/** `serves`: members report a role, but nothing shows that requests complete. */
export type ServiceObservation = 'worked' | Failure | 'serves' | 'silent' | null;

/** Not every reading has evidence of progress. A gap of up to this length between two known states counts as observed. */
const bridgedMs = 15_000;
/** Members come back one by one, so a silence is judged again for this long. */
const judgedForMs = minuteMs;

const isFailure = (finding: ServiceObservation): finding is Failure =>
  finding === 'stall' || finding === 'noLeader' || finding === 'noAnswer';
const isKnown = (finding: ServiceObservation): boolean => finding === 'worked' || isFailure(finding);
const isServing = (finding: ServiceObservation): boolean => finding === 'worked' || finding === 'serves';

export class Timeline {
  last: { readonly at: number; readonly finding: ServiceObservation } | null = null;
  /** Since when the console has been observing without a break, and has had answers from the members. */
  watchedSince = Infinity;
  lostAt = -Infinity;
  private knownAt = -Infinity;
  private silence: { readonly period: SilentPeriod; endedAt: number | null } | null = null;

  constructor(
    private readonly log: EpisodeLog,
    private readonly uptime: Uptime,
  ) {}

  /** After more than `gapMaxMs`, the time since the last finding is unknown. */
  add(at: number, finding: ServiceObservation, found: Availability, gapMaxMs: number): void {
    const last = this.last !== null && at >= this.last.at && at - this.last.at <= gapMaxMs ? this.last : null;
    this.last = { at, finding };
    if (last === null || finding === 'silent' || last.finding === 'silent') {
      this.watchedSince = at;
      this.knownAt = -Infinity;
    }
    if (finding === 'silent' && this.silence?.endedAt !== null)
      this.silence = { period: new SilentPeriod(found), endedAt: null };
    if (last !== null) this.addStep(last, this.last, found);
    if (isKnown(finding)) this.knownAt = at;
    if (isServing(finding)) this.judgeSilence(at, found);
  }

  private addStep(last: NonNullable<Timeline['last']>, next: typeof last, found: Availability): void {
    const step = { from: last.at, to: next.at };
    if (isKnown(last.finding) && isKnown(next.finding)) this.uptime.add(step);
    else if (isKnown(next.finding) && next.at - this.knownAt <= bridgedMs)
      this.uptime.add({ from: this.knownAt, to: next.at });
    // The state changed between the two readings. Use the time of a lost connection if there was one, or else the midpoint.
    const isDated = isServing(last.finding) && this.lostAt > last.at && this.lostAt <= next.at;
    const middle = isDated ? this.lostAt : Math.round((last.at + next.at) / 2);
    for (const [finding, half] of [
      [last.finding, { from: last.at, to: middle }],
      [next.finding, { from: middle, to: next.at }],
    ] as const) {
      if (isFailure(finding)) this.log.add({ kind: finding, member: null, ...half });
      if (finding !== 'silent' || this.silence === null) continue;
      const { period } = this.silence;
      period.watched = unionOf([...period.watched, step]);
      period.silent = unionOf([...period.silent, half]);
      const isAnswered = found.members.some(({ row }) => row.reading?.role === 'looking');
      if (!isAnswered) this.log.add({ kind: 'unanswered', member: null, ...half });
    }
  }

  /** Adds a stall of all writes, which is recognised only some time after it began. */
  addStall({ from, to }: Span): void {
    this.log.add({ kind: 'stall', member: null, from, to });
    if (to > this.watchedSince) this.uptime.add({ from: Math.max(from, this.watchedSince), to });
  }

  private judgeSilence(at: number, found: Availability): void {
    const { silence, log } = this;
    if (silence === null) return;
    silence.endedAt ??= at;
    const { period } = silence;
    const result = period.judge(found);
    if (result !== null || Math.abs(at - silence.endedAt) >= judgedForMs) this.silence = null;
    if (result === null) return;
    // These were not stalls: the console's requests waited for its own network, or for members that were not running.
    const isExplained = (one: Episode) =>
      (one.member === null ? one.kind === 'unanswered' && result === 'failed' : isWait(one)) &&
      period.silent.some((span) => overlap(one, span));
    log.all = log.all.filter((one) => !isExplained(one));
    if (result === 'failed')
      for (const span of period.silent) log.add({ kind: 'noAnswer', member: null, ...span });
    for (const span of period.watched) this.uptime.addLate(span, log.all);
  }
}

const isWait = ({ kind }: Episode): boolean => kind === 'unanswered' || kind === 'stall';
