import type { MemberRow } from './member-row';
import type { Silence } from './silence';

/** Infers from the reachable members' reports which unreachable members still take part in the ensemble. */

/** How long the others may still count a lost member. They notice a dead process at once, but not a dead host. */
const noticedWithinMs = 10_000;
const hostNoticedWithinMs = 60_000;
const mayBeHost: ReadonlySet<Silence> = new Set(['hangs', 'unreachable', 'noRoute']);

/** A silent member may still count as up, if it holds the console's session. */
const isSilent = ({ reading }: MemberRow): boolean =>
  reading !== null && (!reading.up || reading.silence !== undefined);
const isObserver = ({ reading, lastRole }: MemberRow): boolean =>
  reading?.role === 'observer' || lastRole === 'observer';

/** Whether the member went down so recently that the others may not have noticed. */
export function isJustLost(row: MemberRow): boolean {
  const { reading, since } = row;
  if (reading === null || reading.up) return false;
  const isHost = mayBeHost.has(reading.silence ?? 'unreachable');
  return reading.at - since < (isHost ? hostNoticedWithinMs : noticedWithinMs);
}

const rolesOf = (rows: readonly MemberRow[]) =>
  rows.flatMap(({ reading }) => (reading?.up === true ? [reading.role] : []));

/** A follower or observer implies a leader, even if the console cannot reach it. */
export function hasLeader(rows: readonly MemberRow[]): boolean {
  return rolesOf(rows).some((role) => role === 'leader' || role === 'follower' || role === 'observer');
}

/** Returns the names of the unreachable members that participate, or none if they cannot be identified. */
export function unreachableParticipants(rows: readonly MemberRow[]): readonly string[] {
  const voters = rows.filter((row) => !isObserver(row));
  const silent = voters.filter(isSilent);
  const size = Math.max(0, ...rows.map(({ reading }) => reading?.quorumSize ?? 0));
  // The others' counts could refer to a voter that is missing from the connection string.
  if (silent.length === 0 || size > voters.length || silent.some(isJustLost) || !hasLeader(rows)) return [];
  const leader = rows.find(({ reading }) => reading?.up === true && reading.role === 'leader');
  if (leader === undefined) {
    const led = silent.filter(({ lastRole }) => lastRole === 'leader');
    return (silent.length === 1 ? silent : led.length === 1 ? led : []).map(({ name }) => name);
  }
  const followers = rolesOf(rows).filter((role) => role === 'follower').length;
  const hidden = (leader.reading?.syncedFollowers ?? 0) - followers;
  return hidden >= silent.length ? silent.map(({ name }) => name) : [];
}
