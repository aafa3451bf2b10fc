import type { LeaderTerm } from '@/lib/api/overview';
import { formatSpan } from '@/lib/base/format';

/** Returns the message parameters for a leader change (`overview.terms` in the catalogue). */
export function leaderChangeValues(
  { silence, withoutWrites }: NonNullable<LeaderTerm['departure']>,
  leader: string,
  locale: string,
) {
  const format = (ms: number | null) => (ms === null ? '' : formatSpan(ms, locale));
  const between = ({ leastMs, mostMs }: { leastMs: number; mostMs: number | null }) => {
    const least = format(leastMs);
    const most = format(mostMs);
    const isExact = least === most;
    const known = isExact ? 'exactly' : mostMs === null ? 'least' : leastMs === 0 ? 'most' : 'range';
    return { known, least, most };
  };
  const unknown = { known: 'no', least: '', most: '' };
  return {
    cause: { leader, ...(silence === null ? unknown : between(silence)) },
    writes: withoutWrites === null ? null : between(withoutWrites),
  };
}
