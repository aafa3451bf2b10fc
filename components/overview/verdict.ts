import type { MemberView, OverviewResponse } from '@/lib/api/overview';

/** The ensemble's overall state, apart from its problems. The server computes those once, for all pages and alerts. */

export type EnsembleStatusKind =
  /** Some members have not been probed yet. */
  | 'reading'
  | 'standaloneUp'
  | 'noSpare'
  | 'degraded'
  | 'partly'
  | 'safe'
  | 'unknown'
  /** The ensemble accepts no writes. A problem explains why. */
  | 'stopped';

export interface EnsembleStatus {
  readonly kind: EnsembleStatusKind;
  /** The leader's name. The console may be unable to reach it. */
  readonly leader: string | null;
  readonly zxid: string | null;
  readonly voters: number;
  readonly votersUp: number;
  /** Null if the console cannot see some of the voters. */
  readonly canLose: number | null;
}

type Health = Pick<OverviewResponse, 'members' | 'quorum' | 'problems'>;

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer']);

function kindOf({ members, quorum }: Health, votersUp: number, voters: number): EnsembleStatusKind {
  if (members.some(({ role, up }) => role === 'unknown' && !up)) return 'reading';
  if (!members.some(({ up }) => up)) return 'stopped';
  if (quorum.mode === 'standalone') return 'standaloneUp';
  if (quorum.mode === 'unknown')
    return members.some(({ role }) => role === 'looking') ? 'stopped' : 'unknown';
  if (quorum.holds === false || !members.some(({ role }) => servingRoles.has(role))) return 'stopped';
  if (quorum.canLose === null) return 'partly';
  if (quorum.canLose <= 0) return 'noSpare';
  return votersUp < voters ? 'degraded' : 'safe';
}

export function ensembleStatusOf(health: Health): EnsembleStatus {
  const { members, quorum, problems } = health;
  const voters = quorum.voters ?? members.filter(({ role }) => role !== 'observer').length;
  const votersUp = quorum.votersUp ?? members.filter(({ role, up }) => up && role !== 'observer').length;
  const leader = members.find(({ role }) => role === 'leader') ?? null;
  // If the members follow a leader that the console cannot reach, the problem names that leader.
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

/** Returns how far a zxid is behind the newest, or null if unknown. Counters are comparable only within one epoch. */
export function lagOf(zxid: string | null, newest: string | null): Lag | null {
  if (zxid === null || newest === null) return null;
  const own = BigInt(zxid);
  const top = BigInt(newest);
  if (own >= top) return { kind: 'inStep' };
  // A new leader reports its new epoch before the first write, while a synced follower still reports the last write.
  if ((top & counterMask) === 0n) return { kind: 'inStep' };
  if (own >> epochShift !== top >> epochShift) return { kind: 'otherEpoch' };
  return { kind: 'behind', by: top - own };
}

/** Members are probed at different times, so a lag below this still counts as in sync. */
const lagToleranceMs = 1_000;

/** Returns a member's lag, allowing for the time at which it was probed. */
export function lagOfMember(
  { zxid, lag }: Pick<MemberView, 'zxid' | 'lag'>,
  newest: string | null,
): Lag | null {
  const distance = lagOf(zxid, newest);
  const isWithinTolerance = lag === null || (!lag.atLeast && lag.ms < lagToleranceMs);
  return distance?.kind === 'behind' && isWithinTolerance ? { kind: 'inStep' } : distance;
}

export function newestZxid(zxids: readonly (string | null)[]): string | null {
  return zxids.reduce<string | null>((best, zxid) => {
    if (zxid === null) return best;
    return best === null || BigInt(zxid) > BigInt(best) ? zxid : best;
  }, null);
}

export function epochOf(zxid: string | null): string | null {
  return zxid === null ? null : String(BigInt(zxid) >> epochShift);
}

/** Returns a member's epoch: the newest epoch if it is in sync (even with no writes yet), or else that of its zxid. */
export function epochIn(zxid: string | null, newest: string | null): string | null {
  return epochOf(lagOf(zxid, newest)?.kind === 'inStep' ? newest : zxid);
}

/** Returns the fill of the lag bar, from 0 to 1. Each factor of ten in transactions adds a quarter. */
export function lagFill(lag: Lag): number {
  if (lag.kind === 'inStep') return 0;
  if (lag.kind === 'otherEpoch') return 1;
  return Math.min(1, Math.log10(1 + Number(lag.by)) / 4);
}

/** The members that share a reason for missing data, with the configuration line that fixes it. */
export interface BlindGroup {
  readonly what: MemberView['blindSpots'][number]['what'] | 'cannotJoin' | 'unlisted' | 'noConfig' | 'noIds';
  readonly enableWith: string | null;
  readonly members: readonly string[];
  /** The original error messages, if no configuration line fixes the problem. */
  readonly details: readonly string[];
}

export function blindGroups(members: readonly MemberView[]): BlindGroup[] {
  const groups = new Map<string, BlindGroup>();
  const othersServe = members.some(({ role }) => servingRoles.has(role));
  for (const { name, blindSpots, lastSeen } of members) {
    for (const { what: spot, enableWith, message } of blindSpots) {
      // Only a serving member reports a zxid. This one did so on the same port, so TLS or a limit is an unlikely cause.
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

/** Returns the blind spots that concern the ensemble as a whole. */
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
