import { z } from 'zod';

/**
 * An ensemble has no name. The console writes no marker into it, because that would be a write, and a copy would have
 * it too. So it compares what the members said at two addresses, or at two times. Only a new entry is compared with
 * stored evidence about other ensembles, because a copy resembles its stopped original.
 *
 * There is less to compare on ZooKeeper 3.4, and if the root is empty or unreadable, so the console asks more often.
 * With such a root, it can confuse two servers that have the same id and started in the same millisecond.
 */

const int64 = z.coerce.bigint();

/** A top-level znode. Equal ones show a common past, which a restored copy has too. */
const landmark = z.object({ path: z.string(), czxid: int64, ctime: int64 });
export type Landmark = z.output<typeof landmark>;

export const storedEvidence = z.object({
  zxid: int64,
  /** Ids of sessions that the members issued, at most one for each member. */
  sessions: z.array(int64),
  /** The quorum addresses in the members' own list. Empty for a standalone server, and null if unknown. */
  peers: z.array(z.string()).nullable(),
  /** The `ip:port` to which the configured addresses resolved. Empty behind a tunnel. */
  endpoints: z.array(z.string()),
  /** The oldest top-level znodes. */
  landmarks: z.array(landmark),
  /** No top-level znode that was created up to this zxid is missing in `landmarks`. Null if some were unreadable. */
  completeTo: int64.nullable(),
});
export type Evidence = z.output<typeof storedEvidence>;

export type EnsembleMatch = 'same' | 'different' | 'unsure';

/**
 * How two readings are ordered. `later`: the second was made after the first. `concurrent`: both were made just now, so
 * no member has restarted between them.
 */
export type Timing = 'later' | 'concurrent' | 'unknown';

/** A start that is one millisecond later adds 65,536 to a member's session ids. */
const sessionsApartMax = 10_000n;
/** A single znode may just have been deleted. */
const vanishedMin = 2;

export const overlaps = (one: readonly string[], other: readonly string[]): boolean =>
  one.some((item) => other.includes(item));
const epochOfEvidence = ({ zxid }: Evidence): bigint => zxid >> 32n;
const hostsOf = ({ endpoints }: Evidence): string[] => endpoints.map((one) => one.replace(/:\d+$/, ''));

/** Returns the quorum address of each server line, without the wildcard with which a member may list itself. */
export const quorumAddressesIn = (config: string): string[] =>
  [...config.matchAll(/^server\.-?\d+=(?!0\.0\.0\.0:|\[[0:]+\])([^;|\n]+?:\d+):\d/gm)].map(
    ([, peer]) => peer!,
  );

export const issuerOf = (session: bigint): bigint => BigInt.asUintN(8, session >> 56n);

/** ClickHouse Keeper counts its sessions from 1, so its ids are alike in all ensembles. */
export const hasStartTime = (session: bigint): boolean => BigInt.asUintN(56, session) >= 1n << 32n;

/** A session id is the member's id, the millisecond at which it began to serve, and a counter. */
export const areOfOneProcess = (one: bigint, other: bigint): boolean =>
  one !== other && one - other < sessionsApartMax && other - one < sessionsApartMax;

const somePair = (one: Evidence, other: Evidence, fits: (a: bigint, b: bigint) => boolean): boolean =>
  one.sessions.some((a) => other.sessions.some((b) => fits(a, b)));

const has = ({ landmarks }: Evidence, { path, czxid, ctime }: Landmark): boolean =>
  landmarks.some((one) => one.czxid === czxid && one.ctime === ctime && one.path === path);

const sharePast = (one: Evidence, other: Evidence): boolean => one.landmarks.some((mark) => has(other, mark));
const sharePeers = (one: Evidence, other: Evidence): boolean => overlaps(one.peers ?? [], other.peers ?? []);

const inOrder = (one: Evidence, other: Evidence): [Evidence, Evidence] =>
  one.zxid <= other.zxid ? [one, other] : [other, one];

/** The later reading has a znode that the earlier one would have listed. */
function contradict(one: Evidence, other: Evidence): boolean {
  const [earlier, later] = inOrder(one, other);
  const { completeTo } = earlier;
  return (
    completeTo !== null && later.landmarks.some((mark) => mark.czxid <= completeTo && !has(earlier, mark))
  );
}

/** Whether one running member answered both times. No copy can imitate that. */
export const isProvenSame = (one: Evidence, other: Evidence): boolean =>
  somePair(one, other, areOfOneProcess) && (sharePast(one, other) || !contradict(one, other));

/** Whether anything suggests that they are the same. Fresh ensembles, and those with a closed root, only look alike. */
export const areRelated = (one: Evidence, other: Evidence): boolean =>
  sharePast(one, other) || sharePeers(one, other);

function haveOtherPasts(before: Evidence, now: Evidence, timing: Timing): boolean {
  if (sharePast(before, now)) return false;
  if (contradict(before, now)) return true;
  const [earlier, later] = inOrder(before, now);
  if (later.completeTo !== null && earlier.landmarks.length >= vanishedMin) return true;
  return (
    timing === 'later' && now.zxid < before.zxid && now.completeTo !== null && before.completeTo !== null
  );
}

/** For concurrent readings that no single member has answered. */
function runSideBySide(one: Evidence, other: Evidence): boolean {
  if (epochOfEvidence(one) !== epochOfEvidence(other)) return true;
  if (somePair(one, other, (a, b) => issuerOf(a) === issuerOf(b))) return true;
  if (one.peers === null || other.peers === null) return false;
  if (one.peers.length === 0 || other.peers.length === 0) return true;
  // Members may know each other by different names.
  return !areRelated(one, other);
}

/** Both maps are by cluster id. */
export interface Readings {
  /** What the members have just said. */
  readonly evidence: ReadonlyMap<string, Evidence>;
  /** Read in new sessions, which were opened after all of `evidence` was complete. */
  readonly laterZxids: ReadonlyMap<string, bigint>;
}

/** Opening a session is a transaction. So within one ensemble, a new session is never behind an earlier reading. */
export function haveOtherZxids(
  { evidence, laterZxids }: Partial<Readings>,
  one: string,
  other: string,
): boolean {
  const isBehind = (id: string, ahead: string): boolean => {
    const earlier = evidence?.get(ahead)?.zxid;
    const later = laterZxids?.get(id);
    return earlier !== undefined && later !== undefined && later < earlier;
  };
  return isBehind(one, other) || isBehind(other, one);
}

export function compareEvidence(before: Evidence, now: Evidence, timing: Timing): EnsembleMatch {
  if (isProvenSame(before, now)) return 'same';
  if (haveOtherPasts(before, now, timing)) return 'different';
  if (timing === 'concurrent' && runSideBySide(before, now)) return 'different';
  if (timing === 'later' && now.zxid < before.zxid) return 'unsure';
  if (overlaps(before.endpoints, now.endpoints)) return 'same';
  // A copy in another network can have the same short names in its list, but it has elected a leader of its own.
  const isInPlace =
    epochOfEvidence(before) === epochOfEvidence(now) || overlaps(hostsOf(before), hostsOf(now));
  return sharePast(before, now) && sharePeers(before, now) && isInPlace ? 'same' : 'unsure';
}
