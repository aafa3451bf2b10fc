import type { EventStore } from '@/lib/services/core/databases/events';
import type { ProbeReading } from '../readings/reading';

/**
 * Settles the outages that were open when the console last stopped observing a cluster. Only a member that is still
 * down continues its outage. Returns the function to call with each reading.
 */
export function settleInheritedOutages(
  events: EventStore,
  cluster: string,
  members: readonly string[],
): (member: string, reading: Pick<ProbeReading, 'up' | 'silence'>) => void {
  const open = events.openOutages(cluster);
  for (const [member, row] of open)
    if (member === null || !members.includes(member)) events.markEndUnknown(row);
  return (member, { up, silence }) => {
    const row = open.get(member);
    // A jump host that fails says nothing about the member.
    if (row === undefined || silence === 'hop') return;
    open.delete(member);
    if (up) events.markEndUnknown(row);
  };
}
