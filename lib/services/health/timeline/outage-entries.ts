import type { ClusterEvent, LeaderTerm } from '@/lib/api/overview';
import type { TimelineEntry } from '@/lib/api/timeline';
import { faultCodeOf } from '@/lib/services/core/four-letter/fault-codes';

/** Pairs events into outages: a member that was down, or the console without a session. Pure. */

/** Changes between these roles are part of every election, which has its own timeline entry. */
const electionRoles: readonly (string | null)[] = ['leader', 'follower', 'looking'];

const instant = (at: number) => ({ at, until: null, lasts: false });

/** `events` must be oldest first. An outage without an end is ongoing. */
export function outageEntriesOf(events: readonly ClusterEvent[]): TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  const down = new Map<string, { readonly at: number; readonly role: string | null }>();
  let sessionless: Pick<Extract<TimelineEntry, { kind: 'console' }>, 'at' | 'fault' | 'faultCode'> | null =
    null;
  for (const { at, kind, member, from, to } of events) {
    const key = member ?? '';
    const entry = (what: Extract<TimelineEntry, { kind: 'member' }>['what'], role: string | null) =>
      entries.push({ ...instant(at), kind: 'member', what, member, role });
    if (kind === 'memberDown') down.set(key, { at, role: from });
    else if (kind === 'memberUp') {
      const since = down.get(key);
      down.delete(key);
      if (since === undefined) entry('back', to);
      else entries.push({ kind: 'member', what: 'away', member, ...since, until: at, lasts: false });
    } else if (kind === 'memberRestarted') entry('restarted', to);
    else if (kind === 'setBack' || kind === 'lossAcknowledged' || kind === 'lossReopened') entry(kind, null);
    else if (kind === 'roleChanged') {
      if (!electionRoles.includes(from) || !electionRoles.includes(to)) entry('role', to);
    } else if (kind === 'sessionLost') sessionless = { at, fault: from, faultCode: faultCodeOf(from) };
    else {
      if (sessionless !== null) entries.push({ kind: 'console', ...sessionless, until: at, lasts: false });
      sessionless = null;
    }
  }
  const open = { until: null, lasts: true };
  for (const [member, since] of down)
    entries.push({ kind: 'member', what: 'away', member, ...since, ...open });
  if (sessionless !== null) entries.push({ kind: 'console', ...sessionless, ...open });
  return entries;
}

/** `terms` must be newest first. Each begins with an election, and the next term in the list has the previous leader. */
export function electionsOf(terms: readonly LeaderTerm[]): TimelineEntry[] {
  return terms.map((term, index) => {
    const before = terms[index + 1]?.leader ?? null;
    return { ...instant(term.from), kind: 'leader', term, before };
  });
}
