import type { AvailabilityView, EpisodeView, Span } from '@/lib/api/availability';
import { minuteMs } from '@/lib/base/duration';

/** Divides the last hour into minutes, and joins neighbours of the same kind. */

export type MinuteState = 'good' | 'warn' | 'danger' | 'unknown';

export interface MinuteRun extends Span {
  readonly kind: 'good' | 'trouble' | 'unknown';
  readonly minutes: readonly MinuteState[];
  readonly episodes: readonly EpisodeView[];
}

const minutesShown = 60;
/** The next reading is due within this time, and a shorter gap does not make a minute unknown. */
const gapMs = minuteMs / 2;
/** A moment without evidence is usual during an election. */
const briefMs = 5_000;

/** An election or the restart of a standalone server takes less. */
const outageMs = 10_000;

const sharedMs = (one: Span, other: Span): number =>
  Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from));

const touches = (episode: Span, { from, to }: Span): boolean => episode.from < to && episode.to >= from;

const isSilence = ({ kind, member }: EpisodeView): boolean => kind === 'unanswered' && member === null;

function stateOf(minute: Span, { observed, episodes }: AvailabilityView['lastHour']): MinuteState {
  // Clients that leave are no trouble. If they may be locked out, the time is unknown.
  const own = episodes.filter((one) => touches(one, minute) && one.kind !== 'vanished');
  const knownMs = (span: Span) => observed.reduce((sum, one) => sum + sharedMs(one, span), 0);
  const observedMs = knownMs(minute);
  const outages = own.filter(({ isOutage }) => isOutage);
  // An election or a brief stall is downtime too, but does not make the whole minute an outage.
  const stoppedMs = outages.reduce((sum, one) => sum + (one.kind === 'stall' ? 0 : one.to - one.from), 0);
  if (stoppedMs >= outageMs || outages.some((one) => one.to - one.from >= gapMs)) return 'danger';
  if (outages.length > 0) return 'warn';
  if (observedMs === 0 || minute.to - minute.from - observedMs > gapMs) return 'unknown';
  const isOpen = (one: EpisodeView) =>
    isSilence(one) && sharedMs(one, minute) > 0 && one.to - one.from - knownMs(one) > briefMs;
  if (own.some(isOpen)) return 'unknown';
  // The cluster has worked in a silence that counts as observed.
  return own.every(isSilence) ? 'good' : 'warn';
}

/** Returns the unknown time of the hour, from its first observation on. */
export function unknownMsOf({ observed, from, to }: AvailabilityView['lastHour']): number {
  return observed.reduce((sum, one, index) => {
    const next = observed[index + 1];
    const ms = (next?.from ?? to) - Math.max(from, one.to);
    return sum + (ms > (next === undefined ? gapMs : briefMs) ? ms : 0);
  }, 0);
}

export function minuteRuns(hour: AvailabilityView['lastHour']): MinuteRun[] {
  const readAt = Math.max(hour.observed.at(-1)?.to ?? 0, hour.episodes.findLast(isSilence)?.to ?? 0);
  const end = Math.abs(hour.to - readAt) <= gapMs ? readAt : hour.to;
  const start = (Math.ceil(end / minuteMs) - minutesShown) * minuteMs;
  const runs: (Omit<MinuteRun, 'episodes'> & { minutes: MinuteState[]; to: number })[] = [];
  for (let from = start; from < end; from += minuteMs) {
    const to = Math.min(end, from + minuteMs);
    const state = stateOf({ from, to }, hour);
    const kind = state === 'warn' || state === 'danger' ? 'trouble' : state;
    if (runs.at(-1)?.kind !== kind) runs.push({ kind, from, to, minutes: [] });
    runs.at(-1)!.minutes.push(state);
    runs.at(-1)!.to = to;
  }
  return runs.map((run) => ({ ...run, episodes: hour.episodes.filter((one) => touches(one, run)) }));
}
