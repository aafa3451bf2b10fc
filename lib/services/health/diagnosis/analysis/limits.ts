import type { Problem, ProblemOf } from '@/lib/api/problems';
import { dayMs } from '@/lib/base/duration';
import type { NearLimit } from '@/lib/services/core/clusters/large-znodes';
import type { Validity } from '@/lib/services/core/clusters/certificates';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';

/** Warns about limits before they are reached. Pure. */

export type LimitKind =
  | 'certificateNearEnd'
  | 'sequenceNearEnd'
  | 'answerNearLimit'
  | 'quotaZnodesNearLimit'
  | 'quotaDataNearLimit';

export interface QuotaUse {
  readonly path: string;
  readonly used: number;
  readonly limit: number;
  readonly unit: 'znodes' | 'bytes';
}

export interface LimitFacts {
  readonly znodes: readonly NearLimit[];
  /** A null member means the console itself. */
  readonly certificates: readonly { readonly member: string | null; readonly validity: Validity }[];
  readonly quotas: readonly QuotaUse[];
  readonly quotasAt: number;
}

const nearShare = 0.9;
/** Short-lived certificates are always close to expiry, so the threshold is at most this share of their lifetime. */
const certificateShare = 0.2;
const certificateMs = 21 * dayMs;

export const isNearLimit = ({ used, limit }: QuotaUse): boolean => used >= limit * nearShare;

const atPath = (path: string): Pick<Problem, 'origin'> => ({
  origin: { place: { path, count: 0, watches: null }, client: null },
});

/** The item closest to its limit represents its kind. */
function worst<Of extends { readonly value: number; readonly against: number }>(all: readonly Of[]): Of[] {
  return [...all].sort((left, right) => right.value / right.against - left.value / left.against).slice(0, 1);
}

function certificates({ certificates: all }: LimitFacts, now: number): ProblemOf<LimitKind>[] {
  return all.flatMap(({ member, validity: { from, to } }): ProblemOf<LimitKind>[] => {
    const near = Math.min(certificateMs, (to - from) * certificateShare);
    if (to - now > near) return [];
    return [
      {
        kind: 'certificateNearEnd',
        member,
        since: to - near,
        isCertain: true,
        against: null,
        value: Math.max(0, to - now),
        tone: to - now < near / 4 ? 'danger' : 'warn',
      },
    ];
  });
}

function znodes({ znodes: all }: LimitFacts): ProblemOf<LimitKind>[] {
  const problem =
    (kind: 'sequenceNearEnd' | 'answerNearLimit') =>
    (near: NearLimit): ProblemOf<LimitKind> & { against: number } => ({
      kind,
      tone: 'warn',
      member: null,
      since: near.since,
      isCertain: true,
      value: near.value,
      against: near.limit,
      ...(kind === 'answerNearLimit' && { words: { why: near.kind } }),
      ...atPath(near.path),
    });
  const isSequence = ({ kind }: NearLimit) => kind === 'sequence';
  return [
    ...worst(all.filter(isSequence).map(problem('sequenceNearEnd'))),
    ...worst(all.filter((near) => !isSequence(near)).map(problem('answerNearLimit'))),
  ];
}

function quotas({ quotas: all, quotasAt }: LimitFacts): ProblemOf<LimitKind>[] {
  const near = all.filter(isNearLimit);
  return (['znodes', 'bytes'] as const).flatMap((wanted) =>
    worst(
      near
        .filter(({ unit }) => unit === wanted)
        .map(({ path, used, limit }): ProblemOf<LimitKind> & { against: number } => ({
          kind: wanted === 'znodes' ? 'quotaZnodesNearLimit' : 'quotaDataNearLimit',
          member: null,
          tone: used >= limit ? 'danger' : 'warn',
          since: quotasAt,
          isCertain: true,
          value: used,
          against: limit,
          ...atPath(path),
        })),
    ),
  );
}

export interface LargeAnswer {
  readonly member: string;
  readonly at: number;
  readonly bytes: number;
}

/** A member reports its largest reply until it restarts, so the value only counts when it grows. */
export function largeAnswers(trails: readonly MemberTrail[], limit: number): LargeAnswer[] {
  return trails.flatMap(({ name, readings }) => {
    const grew = readings.findLast((reading, index) => {
      const before: ProbeReading | undefined = readings[index - 1];
      const was = before?.largestAnswer ?? null;
      const is = reading.largestAnswer;
      return was !== null && is !== null && is > was && is >= limit * nearShare;
    });
    return grew === undefined ? [] : [{ member: name, at: grew.at, bytes: grew.largestAnswer! }];
  });
}

const answers = (trails: readonly MemberTrail[], limit: number): ProblemOf<LimitKind>[] =>
  worst(
    largeAnswers(trails, limit).map(({ member, at, bytes }): ProblemOf<LimitKind> & { against: number } => ({
      kind: 'answerNearLimit',
      tone: 'warn',
      member,
      since: at,
      value: bytes,
      isCertain: true,
      against: limit,
    })),
  );

export function limitProblems(
  facts: LimitFacts,
  trails: readonly MemberTrail[],
  answerLimit: number,
  now: number,
): ProblemOf<LimitKind>[] {
  const ofZnodes = znodes(facts);
  // A known znode is more useful than the size of a reply.
  const isKnown = ofZnodes.some(({ kind }) => kind === 'answerNearLimit');
  return [
    ...certificates(facts, now),
    ...ofZnodes,
    ...(isKnown ? [] : answers(trails, answerLimit)),
    ...quotas(facts),
  ];
}
