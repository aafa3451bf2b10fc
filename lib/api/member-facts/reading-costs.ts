/**
 * Estimates the cost of expensive readings, so that pages can decide whether to fetch them automatically. Listing sessions
 * or watches pauses a member.
 */

/** A page asks the user before it reads more than this from the members. */
export const ownReadBytesMax = 1_000_000;

const connectionBytes = 250;
const ephemeralBytes = 80;
const watchedPathBytes = 80;
const watchBytes = 20;

/** From the regular probe. Null if the member does not report the count. */
export interface MemberCounts {
  readonly connections: number | null;
  readonly ephemerals: number | null;
}

/** Estimates the response size of `cons` on every member. */
export const connectionsBytes = (connections: readonly (number | null)[]): number =>
  connections.reduce((sum: number, count) => sum + (count ?? 0), 0) * connectionBytes;

/** Estimates the response size of `cons` on every member and `dump` on one. Members without counts add nothing. */
export function sessionsBytes(members: readonly MemberCounts[]): number {
  const connections = members.reduce((sum, member) => sum + (member.connections ?? 0), 0);
  const ephemerals = Math.max(0, ...members.map((member) => member.ephemerals ?? 0));
  return connections * connectionBytes + ephemerals * ephemeralBytes;
}

/** Estimates the response size of `wchp` on every member. */
export function watchesBytes(counts: { readonly paths: number; readonly watches: number }): number {
  return counts.paths * watchedPathBytes + counts.watches * watchBytes;
}

const warnsForMs = 60_000;

/** Whether a reading is recent enough to justify a warning. Sessions and watches change quickly. */
export function mayWarn(readAt: number, now: number): boolean {
  return now - readAt <= warnsForMs;
}

/** The minimum interval between expensive readings, across all users. */
export const readingEveryMs = 10_000;

/** Whether any member answered. A reading without an answer says nothing about the cluster. */
export const hasAnswer = (reading: {
  readonly sources: readonly { readonly fault: string | null }[];
}): boolean => reading.sources.some(({ fault }) => fault === null);

/** Returns the four-letter words that the members do not allow, or none if a member failed only for another reason. */
export function refusedWords(
  sources: readonly {
    readonly member: string;
    readonly asked: string;
    readonly fault: string | null;
    readonly enableWith: string | null;
  }[],
): string[] {
  const failed = sources.filter(({ fault }) => fault !== null);
  const refused = failed.filter(({ enableWith }) => enableWith !== null);
  const isOnlyReason = failed.every(({ member }) => refused.some((one) => one.member === member));
  return isOnlyReason ? [...new Set(refused.map(({ asked }) => asked))] : [];
}
