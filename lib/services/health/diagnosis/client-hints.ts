import type { ClientCounts, Reading } from '@/lib/services/core/probes/reading';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import { between, type Interval, type Lasting } from '@/lib/services/core/probes/intervals';

/** What the regular readings hint at: a client that costs a member much, or that cannot keep its connection. Pure. */

export interface Hint extends Lasting {
  readonly member: string;
}

export interface ClientHints {
  /** Members that send so many bytes per second. */
  readonly heavy: readonly Hint[];
  /** Members at which so many sessions per second are opened and end again. */
  readonly passing: readonly Hint[];
  /** Members to which sessions come back all the time, so many in the last minute. */
  readonly returning: readonly Hint[];
  /** Members with which TLS fails all the time, so often in the last minute. Nobody can say more about it. */
  readonly unencrypted: readonly Hint[];
  /** The same of logins. */
  readonly refused: readonly Hint[];
}

const heavyBytesPerSecond = 3_000_000;
const passingPerSecond = 5;
const minuteMs = 60_000;
/** Clients of a member that restarts come back within less. */
const returnsForMs = 25_000;

function rise(before: Reading, after: Reading, figure: keyof ClientCounts): number | null {
  const [was, is] = [before[figure], after[figure]];
  return was === null || is === null || is < was ? null : is - was;
}

const perSecond = (before: Reading, after: Reading, count: number | null): number | null =>
  count === null ? null : (count * 1_000) / Math.max(1, after.at - before.at);

const sent = (readings: readonly Reading[]): Interval[] =>
  between(readings, (before, after) => perSecond(before, after, rise(before, after, 'answerBytes')));

/** Sessions that stay are those of clients that start. */
const passing = (readings: readonly Reading[]): Interval[] =>
  between(readings, (before, after) => {
    const opened = rise(before, after, 'connects');
    if (opened === null) return null;
    const stay = Math.max(0, (after.connections ?? 0) - (before.connections ?? 0));
    const came = opened - (rise(before, after, 'reconnects') ?? 0) - stay;
    return perSecond(before, after, Math.max(0, came));
  });

/** What is less than this part of the bound is a pause. */
const pauseShare = 0.25;
const sustainedMs = 8_000;
const meanOverMs = 20_000;

/** Since when a rate is as high on average; a busy machine makes it rise and fall. */
function sustained(intervals: readonly Interval[], bound: number, now: number): Lasting | null {
  const last = intervals.at(-1);
  if (last === undefined || now - last.to > minuteMs) return null;
  const high = intervals.slice(intervals.findLastIndex(({ value }) => value < bound * pauseShare) + 1);
  if (high.length === 0 || last.to - high[0]!.from < sustainedMs) return null;
  const recent = high.filter(({ to }) => last.to - to < meanOverMs);
  const lengths = recent.reduce((sum, { from, to }) => sum + to - from, 0);
  const value = recent.reduce((sum, one) => sum + one.value * (one.to - one.from), 0) / lengths;
  return value >= bound ? { since: high[0]!.from, value } : null;
}

/** Since when something happens in every interval, or in every other: a client waits between two attempts. */
function keepsHappening(intervals: readonly Interval[], now: number): Lasting | null {
  const recent = intervals.filter(({ from }) => now - from <= minuteMs);
  const quiet = recent.findLastIndex(({ value }, index) => value === 0 && recent[index - 1]?.value === 0);
  const [first, ...rest] = recent.slice(quiet + 1);
  if (first === undefined || (rest.at(-1) ?? first).to - first.from < returnsForMs) return null;
  return { since: first.from, value: [first, ...rest].reduce((sum, { value }) => sum + value, 0) };
}

const counted = (readings: readonly Reading[], figure: keyof ClientCounts): Interval[] =>
  between(readings, (before, after) => rise(before, after, figure));

const logins = (readings: readonly Reading[]): Interval[] =>
  between(readings, (before, after) => {
    const failed = rise(before, after, 'failedLogins');
    return failed === null ? null : Math.max(0, failed - (rise(before, after, 'failedHandshakes') ?? 0));
  });

export function clientHints(trails: readonly MemberTrail[], now: number): ClientHints {
  const hints = (find: (readings: readonly Reading[]) => Lasting | null): Hint[] =>
    trails.flatMap(({ name, readings }) => {
      const found = find(readings);
      return found === null ? [] : [{ member: name, ...found }];
    });
  return {
    heavy: hints((readings) => sustained(sent(readings), heavyBytesPerSecond, now)),
    passing: hints((readings) => sustained(passing(readings), passingPerSecond, now)),
    returning: hints((readings) => keepsHappening(counted(readings, 'reconnects'), now)),
    refused: hints((readings) => keepsHappening(logins(readings), now)),
    unencrypted: hints((readings) => keepsHappening(counted(readings, 'failedHandshakes'), now)),
  };
}

/** Of the hints that members can say more about. */
export const keysOf = ({ heavy, passing: come, returning }: ClientHints): string[] =>
  Object.entries({ heavy, come, returning }).flatMap(([kind, hints]) =>
    hints.map(({ member }) => `${kind} ${member}`),
  );
