import type { TimelineEntry } from '@/lib/api/timeline';
import type { StoredEvent } from '@/lib/services/core/databases/events';
import { faultCodeOf } from '@/lib/services/core/four-letter/fault-codes';

/** Pairs events into outages: a member that was down, or the console without a session. Pure. */

/** Changes between these roles are part of every election, which has its own timeline entry. */
const electionRoles: readonly (string | null)[] = ['leader', 'follower', 'looking'];

const instant = (at: number) => ({ at, until: null, lasts: false });

type Ending = Pick<TimelineEntry, 'until' | 'lasts' | 'isEndUnknown'>;
const unobserved: Ending = { until: null, lasts: false, isEndUnknown: true };

const outageOf = ({ at, member, from }: StoredEvent, ending: Ending): TimelineEntry =>
  member === null
    ? { kind: 'console', at, fault: from, faultCode: faultCodeOf(from), ...ending }
    : { kind: 'member', what: 'away', member, at, role: from, ...ending };

/** `events` must be oldest first. An outage without an end is ongoing, unless the console missed that end. */
export function outageEntriesOf(events: readonly StoredEvent[]): TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  /** The console's session has the key null. */
  const open = new Map<string | null, StoredEvent>();
  const close = (member: string | null, ending: Ending): boolean => {
    const start = open.get(member);
    if (start !== undefined) entries.push(outageOf(start, ending));
    return open.delete(member);
  };
  for (const event of events) {
    const { at, kind, member, from, to } = event;
    if (kind === 'election') continue;
    const entry = (what: Extract<TimelineEntry, { kind: 'member' }>['what'], role: string | null) =>
      entries.push({ ...instant(at), kind: 'member', what, member, role });
    if (kind === 'memberDown' || kind === 'sessionLost') {
      close(member, unobserved);
      open.set(member, event);
      if (event.isEndUnknown === true) close(member, unobserved);
    } else if (kind === 'memberUp' || kind === 'sessionBack') {
      if (!close(member, { until: at, lasts: false }) && kind === 'memberUp') entry('back', to);
    } else if (kind === 'memberRestarted') entry('restarted', to);
    else if (kind !== 'roleChanged') entry(kind, null);
    else if (!electionRoles.includes(from) || !electionRoles.includes(to)) entry('role', to);
  }
  return [...entries, ...open.values().map((start) => outageOf(start, { until: null, lasts: true }))];
}
