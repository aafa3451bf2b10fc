import type { MemberView, OverviewResponse } from '@/lib/api/overview';

/**
 * How the ensemble stands where nothing is wrong, and how many voters it can lose. What is wrong stands in the list of problems,
 * which the console makes once for all pages and alerts. Pure.
 */

export type StandingKind =
  /** Some members were not read yet. */
  | 'reading'
  | 'standaloneUp'
  | 'noSpare'
  | 'degraded'
  | 'partly'
  | 'safe'
  | 'unknown'
  /** It takes no writes; a problem says why. */
  | 'stopped';

export interface Standing {
  readonly kind: StandingKind;
  /** The name of the leader, which the console need not reach. */
  readonly leader: string | null;
  readonly zxid: string | null;
  readonly voters: number;
  readonly votersUp: number;
  /** Null where voters are out of the console's sight. */
  readonly canLose: number | null;
}

type Health = Pick<OverviewResponse, 'members' | 'quorum' | 'problems'>;

const followed: ReadonlySet<string> = new Set(['leader', 'follower', 'observer']);

function kindOf({ members, quorum }: Health, votersUp: number, voters: number): StandingKind {
  if (members.some(({ role, up }) => role === 'unknown' && !up)) return 'reading';
  if (!members.some(({ up }) => up)) return 'stopped';
  if (quorum.mode === 'standalone') return 'standaloneUp';
  if (quorum.mode === 'unknown')
    return members.some(({ role }) => role === 'looking') ? 'stopped' : 'unknown';
  if (quorum.holds === false || !members.some(({ role }) => followed.has(role))) return 'stopped';
  if (quorum.canLose === null) return 'partly';
  if (quorum.canLose <= 0) return 'noSpare';
  return votersUp < voters ? 'degraded' : 'safe';
}

export function standingOf(health: Health): Standing {
  const { members, quorum, problems } = health;
  const voters = quorum.voters ?? members.filter(({ role }) => role !== 'observer').length;
  const votersUp = quorum.votersUp ?? members.filter(({ role, up }) => up && role !== 'observer').length;
  const leader = members.find(({ role }) => role === 'leader') ?? null;
  // Where the members follow one that is out of reach, it is the one that the problem names.
  const hidden = problems.find(({ kind }) => kind === 'outOfReach')?.member ?? null;
  const kind = kindOf(health, votersUp, voters);
  return {
    kind,
    leader: leader?.name ?? (kind === 'stopped' ? null : hidden),
    zxid: leader?.zxid ?? null,
    voters,
    votersUp,
    canLose: quorum.canLose,
  };
}

const epochShift = 32n;
const counterMask = 0xffff_ffffn;

export type Lag =
  | { readonly kind: 'inStep' }
  | { readonly kind: 'behind'; readonly by: bigint }
  | { readonly kind: 'otherEpoch' };

/** How far a member's last zxid is behind the newest; counters compare within one epoch only. Null when not known. */
export function lagOf(zxid: string | null, newest: string | null): Lag | null {
  if (zxid === null || newest === null) return null;
  const own = BigInt(zxid);
  const top = BigInt(newest);
  if (own >= top) return { kind: 'inStep' };
  // A new leader's zxid begins its epoch before anything is written in it; a follower it synced still shows the last write.
  if ((top & counterMask) === 0n) return { kind: 'inStep' };
  if (own >> epochShift !== top >> epochShift) return { kind: 'otherEpoch' };
  return { kind: 'behind', by: top - own };
}

/** Members are asked one after the other: one that was at the newest zxid less than this before is as good as in step. */
const momentMs = 1_000;

/** How far a member is behind, judged by when it was asked. */
export function lagOfMember(
  { zxid, lag }: Pick<MemberView, 'zxid' | 'lag'>,
  newest: string | null,
): Lag | null {
  const distance = lagOf(zxid, newest);
  const isMoment = lag === null || (!lag.atLeast && lag.ms < momentMs);
  return distance?.kind === 'behind' && isMoment ? { kind: 'inStep' } : distance;
}

/** The newest of some zxids in hex, or null of none. */
export function newestZxid(zxids: readonly (string | null)[]): string | null {
  return zxids.reduce<string | null>((best, zxid) => {
    if (zxid === null) return best;
    return best === null || BigInt(zxid) > BigInt(best) ? zxid : best;
  }, null);
}

/** The epoch in a zxid, as text; null where the zxid is not known. */
export function epochOf(zxid: string | null): string | null {
  return zxid === null ? null : String(BigInt(zxid) >> epochShift);
}

/**
 * The epoch a member is in: its last transaction's, and where it holds all that a newer epoch has, which may have nothing
 * yet, that one.
 */
export function epochIn(zxid: string | null, newest: string | null): string | null {
  return epochOf(lagOf(zxid, newest)?.kind === 'inStep' ? newest : zxid);
}

/** How much of the lag bar is filled, 0 to 1: each tenfold of transactions is another quarter. */
export function lagFill(lag: Lag): number {
  if (lag.kind === 'inStep') return 0;
  if (lag.kind === 'otherEpoch') return 1;
  return Math.min(1, Math.log10(1 + Number(lag.by)) / 4);
}

/** Members of one reason that the console is blind, with the line that would change it. */
export interface BlindGroup {
  readonly what: MemberView['blindSpots'][number]['what'] | 'cannotJoin' | 'unlisted' | 'noConfig' | 'noIds';
  readonly enableWith: string | null;
  readonly members: readonly string[];
  /** What happened at each member where no line of configuration changes it, in the server's words. */
  readonly details: readonly string[];
}

export function blindGroups(members: readonly MemberView[]): BlindGroup[] {
  const groups = new Map<string, BlindGroup>();
  const othersServe = members.some(({ role }) => followed.has(role));
  for (const { name, blindSpots, lastSeen } of members) {
    for (const { what: spot, enableWith, message } of blindSpots) {
      // Only one that serves tells a zxid. It did so at this very port, so neither TLS nor a limit is the likely cause.
      const what = spot === 'closes' && othersServe && lastSeen.zxid !== null ? 'cannotJoin' : spot;
      const key = `${what} ${enableWith ?? ''}`;
      const group = groups.get(key);
      const isExplained = enableWith !== null || what === 'cannotJoin';
      const details = [...new Set([...(group?.details ?? []), ...(isExplained ? [] : [message])])];
      groups.set(key, { what, enableWith, details, members: [...(group?.members ?? []), name] });
    }
  }
  return [...groups.values()];
}

/** What is hidden of the ensemble as a whole. */
export function ensembleBlindGroups(
  members: readonly MemberView[],
  { mode, unlisted, configVersion }: OverviewResponse['quorum'],
): BlindGroup[] {
  if (mode !== 'ensemble') return [];
  const group = (what: BlindGroup['what'], names: readonly string[], enableWith: string | null = null) => ({
    what,
    enableWith,
    members: names,
    details: [],
  });
  const nameless = members.filter(({ serverId }) => serverId === null).map(({ name }) => name);
  return [
    ...(unlisted.length > 0 ? [group('unlisted', unlisted)] : []),
    ...(configVersion === null ? [group('noConfig', ['/zookeeper/config'])] : []),
    ...(configVersion !== null && nameless.length > 0
      ? [group('noIds', nameless, 'server.N=host:2888:3888;host:2181')]
      : []),
  ];
}
