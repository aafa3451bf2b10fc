import type { MemberRow } from './member-row';
import type { Silence } from './silence';

/**
 * Which members take part in the ensemble though the console does not reach them. What the console sees is one witness, and what
 * the members say of each other is another. Pure.
 */

/** For so long the others may count a member that is gone. They notice at once that a process ended, but not that a host did. */
const noticedWithinMs = 10_000;
const hostNoticedWithinMs = 60_000;
const mayBeHost: ReadonlySet<Silence> = new Set(['hangs', 'unreachable', 'noRoute']);

/** The console's session may still be on one that is. */
const isSilent = ({ reading }: MemberRow): boolean =>
  reading !== null && (!reading.up || reading.silence !== undefined);
const isObserver = ({ reading, lastRole }: MemberRow): boolean =>
  reading?.role === 'observer' || lastRole === 'observer';

/** Whether it went so lately that the others need not know yet. */
export function isJustLost(row: MemberRow): boolean {
  const { reading, since } = row;
  if (reading === null || reading.up) return false;
  const isHost = mayBeHost.has(reading.silence ?? 'unreachable');
  return reading.at - since < (isHost ? hostNoticedWithinMs : noticedWithinMs);
}

const rolesOf = (rows: readonly MemberRow[]) =>
  rows.flatMap(({ reading }) => (reading?.up === true ? [reading.role] : []));

/** Who follows has a leader, whether the console sees it or not. */
export function hasLeader(rows: readonly MemberRow[]): boolean {
  return rolesOf(rows).some((role) => role === 'leader' || role === 'follower' || role === 'observer');
}

/** Their names; empty where it cannot be told which ones they are. */
export function outOfReach(rows: readonly MemberRow[]): readonly string[] {
  const voters = rows.filter((row) => !isObserver(row));
  const silent = voters.filter(isSilent);
  const size = Math.max(0, ...rows.map(({ reading }) => reading?.quorumSize ?? 0));
  // A voter that the connection string leaves out may be the one that the others mean.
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
