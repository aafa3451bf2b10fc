import { z } from 'zod';
import { episodeKinds, type Span } from '@/lib/api/availability';
import { dayMs, hourMs } from '@/lib/base/duration';

/** The periods in which a cluster's clients suffered, and the operations on them. Pure. */

/** Kinds for the diagnosis only. Browsers get neither them nor `value` and `count`. Only old records have `hostLimit`. */
const innerKinds = ['slowDisk', 'late', 'hostLimit'] as const;

export const episode = z.object({
  kind: z.enum([...episodeKinds, ...innerKinds]),
  /** Null if it concerns the whole cluster. */
  member: z.string().nullable(),
  from: z.number(),
  to: z.number(),
  /** The latest mean latency in milliseconds, the number of clients before they vanished, or a limit, depending on `kind`. */
  value: z.number().optional(),
  /** The slow requests, the sessions of a wave, or the clients that are left. */
  count: z.number().optional(),
  /**
   * - `paused`: the member accepted a connection and did not answer.
   * - `unreached`: the console could not reach the member meanwhile, so its clients may have worked.
   * - `severe`: the last intervals were all very slow.
   * - `expired`: most sessions of the vanished clients expired. `refused` and `retrying` are only in older records.
   */
  sign: z.enum(['paused', 'unreached', 'severe', 'refused', 'retrying', 'expired']).optional(),
  /** The vanished clients had stayed for longer than a batch job does. */
  wereResident: z.boolean().optional(),
  /** Set while slowness, late answers or vanished clients last. */
  isOpen: z.boolean().optional(),
});
export type Episode = Readonly<z.infer<typeof episode>>;
export type EpisodeKind = Episode['kind'];

/** A shorter wait is latency. Clients with short timeouts lose their connections in a longer one. */
export const stallMinMs = 3_000;

const keptMs = hourMs + hourMs / 10;
const keptMax = 1_000;
/** Periods in which no member served are kept for a week, for the charts. Stalls are not, because the samples store them. */
const bands = { keptMs: 7 * dayMs, keptMax: 300 };
const outageKinds: ReadonlySet<EpisodeKind> = new Set(['stall', 'noLeader', 'noAnswer', 'lockedOut']);

export const isShownKind = (kind: EpisodeKind): kind is (typeof episodeKinds)[number] =>
  !(innerKinds as readonly string[]).includes(kind);

/** Whether no client could write. */
export const isOutage = ({ kind, member }: Episode): boolean => member === null && outageKinds.has(kind);

/** Whether no member was seen to serve. */
export const isBand = ({ kind, member }: Episode): boolean =>
  member === null && (kind === 'noLeader' || kind === 'noAnswer' || kind === 'unanswered');

export const lengthOf = ({ from, to }: Span): number => to - from;

export const overlap = (one: Span, other: Span, slackMs = 0): boolean =>
  one.from <= other.to + slackMs && other.from <= one.to + slackMs;

/** Joins the spans that are at most `gapMs` apart. The result is in time order. */
export function unionOf(spans: readonly Span[], gapMs = 0): Span[] {
  const joined: Span[] = [];
  for (const { from, to } of [...spans].sort((left, right) => left.from - right.from)) {
    const last = joined.at(-1);
    if (last === undefined || from > last.to + gapMs) joined.push({ from, to });
    else joined[joined.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return joined;
}

/** Returns how much of `range` the spans cover. They must not overlap each other. */
export const coveredMs = (spans: readonly Span[], range: Span): number =>
  spans.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, range.to) - Math.max(from, range.from)),
    0,
  );

export const openEpisode = (
  all: readonly Episode[],
  kind: EpisodeKind,
  member: string | null,
): Episode | undefined =>
  all.findLast((one) => one.isOpen === true && one.kind === kind && one.member === member);

/** Outages this close together are one, because there can be a short gap when one kind turns into another. */
const sameOutageMs = 5_000;

/** Returns the episodes of the outage that lasted at this time, oldest first. */
export function outageAt(all: readonly Episode[], at: number): Episode[] {
  const outages = all.filter(isOutage);
  const span = unionOf(outages, sameOutageMs).findLast((one) =>
    overlap(one, { from: at, to: at }, sameOutageMs),
  );
  return outages
    .filter((one) => span !== undefined && overlap(one, span))
    .sort((left, right) => left.from - right.from);
}

/** Returns when requests last waited or failed on any member. */
export const lastStallAt = (all: readonly Episode[]): number =>
  all.reduce((at, { kind, to }) => (kind === 'stall' ? Math.max(at, to) : at), -Infinity);

/** The episodes of the last hour, and the bands of the last week. `all` is replaced with each change, so that callers can compare it by identity. */
export class EpisodeLog {
  constructor(public all: readonly Episode[] = []) {}

  /** Replaces the episodes of the same kind and member that it overlaps, and extends over them. */
  add(exact: Episode): Episode {
    const added = { ...exact, from: Math.round(exact.from), to: Math.round(exact.to) };
    const isSame = (one: Episode) =>
      one.kind === added.kind && one.member === added.member && overlap(one, added);
    const joined = this.all.filter(isSame).reduce(
      (sum, one): Episode => ({
        ...one,
        ...sum,
        from: Math.min(one.from, sum.from),
        to: Math.max(one.to, sum.to),
      }),
      added,
    );
    this.all = [...this.all.filter((one) => !isSame(one)), joined];
    return joined;
  }

  close(kind: EpisodeKind, member: string | null): void {
    const open = openEpisode(this.all, kind, member);
    if (open !== undefined)
      this.all = this.all.map((one) => (one === open ? { ...one, isOpen: false } : one));
  }

  /** Above the limit, the oldest episodes of single members go first. */
  prune(now: number): void {
    const kept = this.all.filter(isBand).slice(-bands.keptMax);
    const isKept = (one: Episode) =>
      one.from <= now && (now - one.to <= keptMs || (now - one.to <= bands.keptMs && kept.includes(one)));
    if (!this.all.every(isKept)) this.all = this.all.filter(isKept);
    if (this.all.length <= keptMax) return;
    const closed = this.all.filter(({ isOpen }) => isOpen !== true);
    const order = [...closed.filter((one) => !isOutage(one)), ...closed.filter(isOutage)];
    const dropped = new Set(order.slice(0, this.all.length - keptMax));
    this.all = this.all.filter((one) => !dropped.has(one));
  }
}
