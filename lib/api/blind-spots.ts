import type { BlindSpot, MemberView, OverviewResponse } from './overview';

/** The members that share a reason for missing data, with the configuration line that fixes it. */
export interface BlindGroup {
  readonly what: MemberView['blindSpots'][number]['what'] | 'unlisted' | 'noConfig' | 'noIds';
  readonly enableWith: string | null;
  readonly members: readonly string[];
  /** The original errors, if no configuration line fixes the problem. */
  readonly details: readonly Pick<BlindSpot, 'message' | 'faultCode'>[];
  /** The addresses of the AdminServers that were tried. */
  readonly endpoints?: readonly string[];
}

export const isSharedAddress = ({ blindSpots }: Pick<MemberView, 'blindSpots'>): boolean =>
  blindSpots.some(({ what }) => what === 'sharedAddress');

/** Whether the data is missing because a command or a port is not open to the console, and not because of a failure. */
export const isNotExposed = ({ what }: BlindGroup): boolean =>
  what === 'mntr' || what === 'srvr' || what === 'ruok' || what === 'adminServer';

export function blindGroups(members: readonly MemberView[]): BlindGroup[] {
  const groups = new Map<string, BlindGroup>();
  for (const { name, blindSpots } of members) {
    for (const { what, enableWith, message, faultCode, endpoint } of blindSpots) {
      const key = `${what} ${enableWith ?? ''}`;
      const group = groups.get(key);
      const isExplained = enableWith !== null || what === 'sharedAddress' || endpoint !== undefined;
      const earlier = group?.details ?? [];
      const isNew = !isExplained && earlier.every((one) => one.message !== message);
      const details = isNew ? [...earlier, { message, faultCode }] : earlier;
      const tried = endpoint !== undefined && {
        endpoints: [...new Set([...(group?.endpoints ?? []), endpoint])],
      };
      groups.set(key, { what, enableWith, details, ...tried, members: [...(group?.members ?? []), name] });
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
  const nameless = members
    .filter((one) => one.serverId === null && !isSharedAddress(one))
    .map(({ name }) => name);
  return [
    ...(unlisted.length > 0 ? [group('unlisted', unlisted)] : []),
    ...(configVersion === null ? [group('noConfig', ['/zookeeper/config'])] : []),
    ...(configVersion !== null && nameless.length > 0
      ? [group('noIds', nameless, 'server.N=host:2888:3888;host:2181')]
      : []),
  ];
}

/** Not worth a warning: the first two belong to a failure that is reported as a problem, and the others hide no metric. */
const minorSpots: ReadonlySet<BlindGroup['what']> = new Set([
  'unreachable',
  'notServing',
  'noConfig',
  'noIds',
]);

/** Returns the blind spots that leave gaps in the Overview. A member that is down gets no advice on its settings. */
export function lastingBlindGroups({
  members,
  quorum,
}: Pick<OverviewResponse, 'members' | 'quorum'>): BlindGroup[] {
  const groups = [...blindGroups(members.filter(({ up }) => up)), ...ensembleBlindGroups(members, quorum)];
  return groups.filter(({ what }) => !minorSpots.has(what));
}
