import type { SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';

type Samples = Pick<MetricsResponse, 'members' | 'sharedAddresses'>;

/** Facts about the ensemble, and the console's own measurements. */
const common: ReadonlySet<string> = new Set<SeriesName>([
  'znodes',
  'ephemerals',
  'dataBytes',
  'writesPerSecond',
  'stallMs',
  'probeMs',
  'readProbeMs',
  'syncProbeMs',
  'writeProbeMs',
  'networkMs',
]);

/** Drops the per-member series of shared addresses, which were sampled before the console noticed the load balancer. */
export function attributedMembers({ members, sharedAddresses = [] }: Samples): Samples['members'] {
  return members.map((member) => {
    if (!sharedAddresses.includes(member.name)) return member;
    const kept = Object.entries(member.series).filter(([name]) => common.has(name));
    return { ...member, series: Object.fromEntries(kept) };
  });
}

export const isAllShared = ({ members, sharedAddresses = [] }: Samples): boolean =>
  members.length > 0 && members.every(({ name }) => sharedAddresses.includes(name));
