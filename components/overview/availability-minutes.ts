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

const sharedMs = (one: Span, other: Span): number =>
  Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from));

const touches = (episode: Span, { from, to }: Span): boolean => episode.from < to && episode.to >= from;

const isSilence = ({ kind, member }: EpisodeView): boolean => kind === 'unanswered' && member === null;

function stateOf(minute: Span, { observed, episodes }: AvailabilityView['lastHour']): MinuteState {
  const own = episodes.filter((one) => touches(one, minute));
  const observedMs = observed.reduce((sum, one) => sum + sharedMs(one, minute), 0);
  // A brief stall is downtime too, but does not make the whole minute an outage.
  if (own.some((one) => one.isOutage && (one.kind !== 'stall' || one.to - one.from >= gapMs)))
    return 'danger';
  if (own.some(({ isOutage }) => isOutage)) return 'warn';
  if (observedMs === 0 || minute.to - minute.from - observedMs > gapMs) return 'unknown';
  // The cluster has worked in a silence that counts as observed.
  return own.every(isSilence) ? 'good' : 'warn';
}

/** Returns how long it is unknown whether clients could work, while the console got no answer or saw them gone. */
export function unknownMsOf({ observed, episodes, ...hour }: AvailabilityView['lastHour']): number {
  const knownMs = (span: Span) => observed.reduce((sum, one) => sum + sharedMs(one, span), 0);
  let [sum, from] = [0, hour.from];
  for (const one of episodes.filter((other) => isSilence(other) || other.kind === 'vanished')) {
    const span = { from: Math.max(from, one.from), to: Math.max(from, one.to) };
    sum += span.to - span.from - knownMs(span);
    from = span.to;
  }
  return sum;
}

export function minuteRuns(hour: AvailabilityView['lastHour']): MinuteRun[] {
  const readAt = hour.observed.at(-1)?.to ?? 0;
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
