import type { DigestView } from '@/lib/api/members';
import { listOf, recordOf } from '@/lib/services/core/command-output/text';

/**
 * Checks that members had the same tree at the same zxid. With digests enabled, a member logs one every 128
 * transactions (`hash`, ZooKeeper 3.6 and newer). Different digests for one zxid mean that the trees have diverged.
 */

/** Maps a hexadecimal zxid to an unsigned decimal digest. */
export type DigestLog = ReadonlyMap<string, string>;

function entry(zxid: bigint, digest: string): [string, string] {
  return [`0x${BigInt.asUintN(64, zxid).toString(16)}`, BigInt.asUintN(64, BigInt(digest)).toString()];
}

/** Parses lines such as `100000080: 1371985504`: a hexadecimal zxid and a decimal digest. */
export function parseHash(text: string): DigestLog {
  return new Map(
    text.split('\n').flatMap((line) => {
      const match = /^([0-9a-f]{1,16}): (-?\d{1,20})$/.exec(line.trim());
      return match === null ? [] : [entry(BigInt(`0x${match[1]!}`), match[2]!)];
    }),
  );
}

/** Reads AdminServer's parsed reply, in which 64-bit integers are strings. */
export function hashFromJson(reply: unknown): DigestLog {
  return new Map(
    listOf(recordOf(reply)['digests']).flatMap((item) => {
      const { zxid, digest } = recordOf(item);
      const at = String(zxid);
      const value = String(digest);
      return /^-?\d{1,20}$/.test(at) && /^-?\d{1,20}$/.test(value) ? [entry(BigInt(at), value)] : [];
    }),
  );
}

/** Returns the newest zxid that both members have logged, or null. */
export function newestCommonZxid(left: DigestLog, right: DigestLog): string | null {
  return [...left.keys()]
    .filter((zxid) => right.has(zxid))
    .reduce<string | null>(
      (best, zxid) => (best === null || BigInt(zxid) > BigInt(best) ? zxid : best),
      null,
    );
}

/** Whether the newest common digests of some two members differ. */
export function haveDifferentDigests(logs: readonly DigestLog[]): boolean {
  return logs.some((left, index) =>
    logs.slice(index + 1).some((right) => {
      const zxid = newestCommonZxid(left, right);
      return zxid !== null && left.get(zxid) !== right.get(zxid);
    }),
  );
}

export interface MemberDigests {
  readonly member: string;
  /** Null if the member does not report digests. */
  readonly log: DigestLog | null;
  /** Whether it answers at all. No configuration change is suggested for a member that is down. */
  readonly up: boolean;
  /** Its release has no digests, so neither waiting nor a setting helps. */
  readonly isTooOld?: boolean;
}

/**
 * Describes the zxids that at least two members have: the oldest divergence, or else the newest zxid. A divergence is
 * left out if it has ended, or if a later transaction has shown that the trees `areEqualNow`.
 */
export function compareDigests(
  members: readonly MemberDigests[],
  enableWith: string,
  areEqualNow = false,
): DigestView {
  const capable = members.filter(({ isTooOld }) => isTooOld !== true);
  const reporting = capable.filter((member) => member.log !== null);
  const refusing = capable.filter(({ log, up }) => log === null && up).map(({ member }) => member);
  const view = { refusing, enableWith: refusing.length > 0 ? enableWith : null, compared: 0 };
  const unknown = (why: DigestView['why']): DigestView => ({
    ...view,
    why,
    verdict: 'unknown',
    zxid: null,
    digests: [],
  });
  if (members.length < 2) return unknown('alone');
  if (capable.length < 2) return unknown('unsupported');
  if (reporting.length < 2) return unknown('refused');
  const zxids = [...new Set(reporting.flatMap(({ log }) => [...log!.keys()]))]
    .map((zxid) => ({ zxid, at: reporting.filter(({ log }) => log!.has(zxid)) }))
    .filter(({ at }) => at.length > 1)
    .sort((left, right) => (BigInt(left.zxid) < BigInt(right.zxid) ? -1 : 1));
  const differing = zxids.filter(({ zxid, at }) => new Set(at.map(({ log }) => log!.get(zxid))).size > 1);
  const isCurrent = !areEqualNow && haveDifferentDigests(reporting.map(({ log }) => log!));
  const diverged = isCurrent ? differing[0] : undefined;
  if (diverged === undefined && reporting.some(({ log }) => log!.size === 0)) return unknown('none');
  const shown = diverged ?? zxids.findLast((one) => !differing.includes(one));
  if (shown === undefined) return unknown('noCommon');
  return {
    ...view,
    compared: zxids.length - (isCurrent ? 0 : differing.length),
    verdict: diverged === undefined ? 'equal' : 'diverged',
    why: null,
    zxid: shown.zxid,
    digests: shown.at.map(({ member, log }) => ({ member, digest: log!.get(shown.zxid)! })),
  };
}
