import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { kindOfVersion } from '@/lib/client/capabilities';
import { parentPath } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import { figureOf } from '../evidence/differences';
import { evidenceOf } from '../evidence/evidence';
import { mainSubtree } from './holders';

/**
 * Finds a session whose end would be too large a transaction. Since 3.6, Apache's leader lists the paths of all its
 * ephemerals in one record, which no member can read beyond a limit (ZOOKEEPER-4306). Pure.
 */

/** The session whose ephemerals have the longest paths together. */
export interface LargestSession {
  readonly at: number;
  readonly id: bigint;
  readonly count: number;
  /** The size of its paths in a transaction. It is a lower bound if the member's reply was truncated. */
  readonly bytes: number;
  /** The subtree with most of its ephemerals. */
  readonly path: string | null;
  readonly address: string | null;
}

/** The last `dump`, and the member's count of ephemerals at that time. */
export interface EphemeralsRead {
  readonly at: number;
  readonly ephemerals: number;
  readonly replyBytes: number;
  readonly isLarge: boolean;
}

const warnShare = 0.7;
const lengthBytes = 4;
/** Members count characters, and a character takes up to three bytes. */
const bytesPerCharacter = 3;
/** Fewer ephemerals would need paths of several kilobytes. A list of more is too expensive to read. */
export const ephemeralsRead = { least: 100, most: 200_000 };
/** A member sends about this many bytes per millisecond on average, and never a list more often than `leastMs`. */
const pace = { bytesPerMs: 20, leastMs: 15_000, largeMs: 2 * minuteMs, calmMs: 30 * minuteMs };
const changedShare = 0.1;

export const isLargeSession = (bytes: number, limit: number): boolean => bytes >= limit * warnShare;

/** Whether the members' counters allow a large session, and the last list no longer rules it out. */
export function needsEphemerals(
  trails: readonly MemberTrail[],
  limit: number,
  last: EphemeralsRead | null,
  now: number,
): boolean {
  const count = figureOf(trails, 'ephemerals') ?? 0;
  if (count < ephemeralsRead.least || count > ephemeralsRead.most) return false;
  // The data size includes the paths of all znodes.
  const bytesMax = (figureOf(trails, 'dataBytes') ?? Infinity) * bytesPerCharacter + count * lengthBytes;
  if (!isLargeSession(bytesMax, limit)) return false;
  if (last === null) return true;
  const ageMs = Math.abs(now - last.at);
  if (ageMs < Math.max(pace.leastMs, last.replyBytes / pace.bytesPerMs)) return false;
  const added = count - last.ephemerals;
  const hasChanged = (last.isLarge ? Math.abs(added) : added) >= last.ephemerals * changedShare;
  return hasChanged || ageMs >= (last.isLarge ? pace.largeMs : pace.calmMs);
}

/** `shown` converts a member's path to the console's, or returns null for one outside the chroot. */
export function largestSessionOf(
  ephemerals: ReadonlyMap<bigint, readonly string[]>,
  shown: (path: string) => string | null,
): Omit<LargestSession, 'at' | 'address'> | null {
  let top: { id: bigint; bytes: number } | null = null;
  for (const [id, paths] of ephemerals) {
    const bytes = paths.reduce((sum, path) => sum + Buffer.byteLength(path) + lengthBytes, 0);
    if (bytes > (top?.bytes ?? 0)) top = { id, bytes };
  }
  if (top === null) return null;
  const paths = ephemerals.get(top.id)!;
  const parents = new Map<string, number>();
  for (const parent of paths.map(parentPath)) parents.set(parent, (parents.get(parent) ?? 0) + 1);
  const main = mainSubtree(parents);
  // The copy lets go of the whole reply, which a substring would retain.
  return { ...top, count: paths.length, path: main && shown(Buffer.from(main.of).toString()) };
}

function listsAllPaths({ readings }: MemberTrail): boolean {
  const { product = null, version = null } = readings.findLast((one) => one.version !== null) ?? {};
  const kind = kindOfVersion(version);
  if (product === 'zoodeck' || kind?.product !== 'zookeeper') return false;
  const [major, minor] = kind.release;
  return major > 3 || minor >= 6;
}

/** The part of `Facts` that is needed here. Importing that type would be circular, because its readers import this file. */
interface SizeFacts {
  readonly trails: readonly MemberTrail[];
  readonly clients: { readonly largest: LargestSession | null };
  readonly answerLimit: number;
}

export function largeSessions({
  trails,
  clients: { largest },
  answerLimit,
}: SizeFacts): ProblemOf<'largeSession'>[] {
  if (largest === null || !isLargeSession(largest.bytes, answerLimit)) return [];
  const { at, id, count, bytes, path, address } = largest;
  // The session has ended or deleted its znodes since the reading.
  if ((figureOf(trails, 'ephemerals') ?? count) < count * warnShare) return [];
  const isAffected = trails.some(listsAllPaths);
  const session = formatSessionId(id);
  const problem: ProblemOf<'largeSession'> = {
    kind: 'largeSession',
    tone: !isAffected ? 'note' : bytes >= answerLimit ? 'danger' : 'warn',
    member: null,
    since: at,
    value: bytes,
    against: answerLimit,
    isCertain: true,
    words: { affected: isAffected ? 'yes' : 'no', exceeds: bytes >= answerLimit ? 'yes' : 'no' },
    origin: {
      place: path === null ? null : { path, count, watches: null },
      client: { address: address ?? session, session, count, isCertain: true },
    },
    evidence: evidenceOf([observed('ephemeralPaths', null, 'dump', at, { count, bytes })]),
  };
  return [problem];
}
