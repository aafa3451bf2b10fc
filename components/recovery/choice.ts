import type { RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import type { RestorableSpan } from '@/lib/api/recovery-span';
import { hourMs } from '@/lib/base/duration';
import { isValidOut } from './commands';

/**
 * Completes the choices in the page's address with those that fit the state of the cluster. The choices are in the URL,
 * and the progress follows from observations, so that two people see the same steps. Pure.
 */

export const plans = ['quorum', 'member', 'time'] as const;
export type Plan = (typeof plans)[number];

export interface Query {
  readonly plan: Plan | null;
  readonly member: string | null;
  readonly source: string | null;
  readonly at: number | null;
  readonly out: string | null;
  /** When the point in time was chosen, or the download was built. */
  readonly since: number | null;
}

/** Data from which new folders can be built. With neither a member nor a span, it is a file of the user's. */
export interface Source {
  readonly key: string;
  readonly member?: RecoveryMember;
  readonly span?: RestorableSpan;
  /** The last zxid that it is known to have. */
  readonly zxid: string | null;
  /** Another source is known to have newer data. */
  readonly isBehind: boolean;
  /** It has the tree from after a loss of data. */
  readonly isAfterLoss?: boolean;
}

export interface Choice {
  readonly plan: Plan;
  readonly member: RecoveryMember;
  readonly sources: readonly Source[];
  readonly source: Source;
  readonly at: number | null;
  /** Null if the user's folder is invalid. */
  readonly out: string | null;
  /** It was made after the last outage had ended, so none of its steps has happened yet. */
  readonly isNewAttempt: boolean;
}

/** The key of the source whose folders the console has already built. */
export const downloadKey = 'download';
/** The placeholder for a source, until the user has chosen the one that `inspect` names. */
export const undecidedKey = 'undecided';

/** Members that are read within this time differ only because writes arrive between the probes. */
const roundMs = 400;

const orderOf = (zxid: string | null | undefined): bigint => (zxid ? BigInt(zxid) : -1n);

/** What a member had before the outage, or else has now. */
export const knownOf = ({ beforeOutage, lastServed }: RecoveryMember) => beforeOutage ?? lastServed;

function newestBy<Item>(items: readonly Item[], zxidOf: (item: Item) => string | null | undefined) {
  return items.find((one) => items.every((other) => orderOf(zxidOf(other)) <= orderOf(zxidOf(one))));
}

export function memberSources({ members, outage }: RecoveryResponse): Source[] {
  const hasBefore = members.some(({ beforeOutage }) => beforeOutage !== null);
  const comparable = (member: RecoveryMember) => (hasBefore ? member.beforeOutage : member.lastServed);
  const newest = newestBy(members.map(comparable), (seen) => seen?.zxid);
  return members.map((member) => {
    const { zxid = null, at = Infinity } = comparable(member) ?? {};
    const isBehind = orderOf(zxid) < orderOf(newest?.zxid) && (newest?.at ?? 0) - at > roundMs;
    const hasServedSince = (member.lastServed?.at ?? 0) > (member.beforeOutage?.at ?? 0);
    const isAfterLoss = outage?.hasLostData === true && hasServedSince;
    return { key: member.name, member, zxid, isBehind: isBehind || isAfterLoss, isAfterLoss };
  });
}

function sourcesOf(view: RecoveryResponse, spans: readonly RestorableSpan[]): Source[] {
  const members = memberSources(view);
  const newest = orderOf(newestBy(members, ({ zxid }) => zxid)?.zxid);
  const lostAt = view.outage?.hasLostData ? view.outage.incidentSince : Infinity;
  const recorded = spans.map((span) => {
    const key = span.ending === null ? 'recorder' : `recorder-${span.to.zxid}`;
    const { zxid } = span.to;
    const isAfterLoss = span.from.at >= lostAt;
    return { key, span, zxid, isBehind: orderOf(zxid) < newest || isAfterLoss, isAfterLoss };
  });
  const others = ['file', downloadKey].map((key) => ({ key, zxid: null, isBehind: false }));
  return [...members, ...recorded, ...others];
}

/** The members that may be stopped with writes that the serving members lack. */
export function membersToCompare({ members, situation }: RecoveryResponse): RecoveryMember[] {
  const all = members.filter(({ advice }) => advice === 'compare');
  const listed = members.filter(
    ({ state, isFailing }) => state !== 'unlisted' && (state !== 'serving' || isFailing),
  );
  // An unlisted server is suspect only if no listed member explains the failure.
  const isUnlistedDown = situation === 'memberFailing' && listed.length === 0;
  return all.filter(({ state }) => state !== 'unlisted' || isUnlistedDown);
}

/** Whether the zxids that the console saw may belong to different histories, so that they do not name the newest data. */
export const isNewestUnknown = ({ members, outage }: RecoveryResponse): boolean =>
  outage?.hasLostData !== true && members.some(({ isUnseen }) => isUnseen);

function defaultSource(sources: readonly Source[], at: number | null): Source {
  const covering = sources.find(({ span }) => span && at !== null && span.from.at <= at && at <= span.to.at);
  // A member whose zxid went back no longer has what it had before the outage.
  const left = sources.filter(
    ({ member, isAfterLoss }) =>
      !isAfterLoss && orderOf(member?.lastServed?.zxid) >= orderOf(member?.beforeOutage?.zxid),
  );
  return covering ?? newestBy(left, ({ zxid }) => zxid)!;
}

function defaultPlan(view: RecoveryResponse, member: string | null): Plan {
  const { at, kind, situation, outage, members } = view;
  if (situation !== 'healthy' && situation !== 'memberFailing') return 'quorum';
  if (kind === 'standalone') return outage === null ? 'time' : 'quorum';
  const end = outage?.end;
  const isInDoubt = end?.isRebuilt === false && (end.outcome === 'unknown' || end.outcome === 'mayBeOlder');
  if (isInDoubt && membersToCompare(view).length > 0) return 'member';
  // The page stays with a rebuild while its members come back.
  if (end && at - end.at < hourMs && (end.isRebuilt || end.outcome !== 'intact')) return 'quorum';
  if (member !== null || situation === 'memberFailing') return 'member';
  if (outage !== null) return 'quorum';
  return members.some(({ stoppedAt }) => stoppedAt !== null) ? 'member' : 'time';
}

function defaultMember(view: RecoveryResponse): RecoveryMember {
  const { members } = view;
  const lastStop = Math.max(...members.map(({ stoppedAt }) => stoppedAt ?? 0));
  return (
    membersToCompare(view)[0] ??
    members.find(({ isFailing }) => isFailing) ??
    members.find(({ state }) => state !== 'serving' && state !== 'unlisted') ??
    members.find(({ stoppedAt }) => stoppedAt === lastStop) ??
    members[0]!
  );
}

const stampOf = (ms: number): string =>
  new Date(ms).toISOString().replace(/[-:]/g, '').replace('T', '-').slice(0, 15);

/** Whether a member has served since the outage. After a rebuild, it then has the new data. */
export const isBack = ({ state, lastServed }: RecoveryMember, since: number): boolean =>
  state === 'serving' || (lastServed !== null && lastServed.at > since);

/** Each incident, finished rebuild and point in time gets a folder of its own, so that an earlier build is not installed by mistake. */
export function defaultOut({ outage, at, members }: RecoveryResponse, point: number | null): string {
  const isInstalled = outage !== null && members.every((one) => isBack(one, outage.since));
  const from = isInstalled && outage.end?.isRebuilt ? outage.end.at : outage?.incidentSince;
  const stamp = from === undefined ? stampOf(at).slice(0, 8) : stampOf(from);
  return `/var/tmp/recovered-${stamp}${point === null ? '' : `-at-${stampOf(point)}`}`;
}

/** The range of times that a Date can hold and `--at` accepts. */
const isValidTime = (at: number | null): boolean => at !== null && at >= 0 && at < Date.UTC(10_000, 0);

export function choiceOf(view: RecoveryResponse, spans: readonly RestorableSpan[], query: Query): Choice {
  const wanted = query.plan === 'member' && view.kind === 'standalone' ? null : query.plan;
  const plan = wanted ?? defaultPlan(view, query.member);
  const at = plan === 'time' && isValidTime(query.at) ? query.at : null;
  const known = sourcesOf(view, spans);
  const isUndecided = plan === 'quorum' && isNewestUnknown(view);
  const undecided = isUndecided ? { key: undecidedKey, zxid: null, isBehind: false } : null;
  return {
    plan,
    member: view.members.find(({ name }) => name === query.member) ?? defaultMember(view),
    sources: undecided === null ? known : [undecided, ...known],
    source: known.find(({ key }) => key === query.source) ?? undecided ?? defaultSource(known, at),
    at,
    out: query.out === null ? defaultOut(view, at) : isValidOut(query.out) ? query.out : null,
    isNewAttempt: (query.since ?? 0) > (view.outage?.end?.at ?? Infinity),
  };
}
