import 'server-only';
import { shortMemberNames } from '@/lib/api/member-facts/member-names';
import type { ClusterSettings } from '@/lib/config/settings';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { recoveryMonitor } from './recovery-monitor';

/** A member keeps its name while it is down, also after a restart of the console, because the layout stores its id. */
export function shortNamesOf(cluster: ClusterSettings): Record<string, string> {
  const stored = recoveryMonitor(cluster).layout.members;
  return shortMemberNames(
    availabilityNow(cluster).members.map(({ name, member, id, row }) => ({
      ...member,
      // An address that leads to several members has no id of its own.
      serverId: row.sharedAt === null ? (id ?? stored[name]?.serverId ?? null) : null,
    })),
  );
}
