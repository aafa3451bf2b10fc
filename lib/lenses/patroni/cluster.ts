import { joinPath } from '@/lib/protocol/path';
import type { Subject } from '../lens';
import { namedSubject } from '../subjects';
import { numberOf, type Fields } from '../values';

export interface Member {
  readonly name: string;
  readonly path: string;
  readonly state: string;
  readonly role: string;
  readonly timeline: number | null;
  /** Its position in the write-ahead log, in bytes. */
  readonly location: number | null;
  readonly pendingRestart: boolean;
  /** Its tags forbid it to become leader. */
  readonly isExcluded: boolean;
  /** A running replica whose release reports the state of replication, and that reports none. */
  readonly isDetached: boolean;
  readonly host: string;
  readonly since: number;
  readonly session: bigint;
}

export interface Cluster {
  readonly root: string;
  readonly scope: string;
  /** Null if it is unread. */
  readonly config: Fields | null;
  readonly configChangedAt: number | null;
  /** The name in the leader's znode. That member may be gone. */
  readonly leader: string | null;
  /** The session that holds the leader's znode. */
  readonly leaderSession: bigint | null;
  /** If the leader's znode is unread, `leader` and `leaderSession` are null although there may be a leader. */
  readonly isLockRead: boolean;
  /** The members that were read. */
  readonly members: readonly Member[];
  /** The names of the members whose znode is unread, or null if their list is incomplete. */
  readonly unreadMembers: readonly string[] | null;
  /**
   * With `failsafe_mode`, the leader keeps a list of all members. These are the ones that are not registered, or null if
   * that is unknown.
   */
  readonly missing: readonly string[] | null;
  /** Whether the `initialize` znode exists, or null if it is unread. */
  readonly isInitialized: boolean | null;
  /** Names are in lower case, because Patroni compares them so. Null if the mode or its znode is unread. */
  readonly sync: {
    readonly isOn: boolean;
    readonly leader: string;
    readonly standbys: readonly string[];
    readonly changedAt: number | null;
  } | null;
  /** The last position of a leader in the write-ahead log. */
  readonly end: number | null;
}

const defaultLagMax = 1_048_576;

export const isRunning = ({ state }: Member): boolean =>
  ['running', 'streaming', 'in archive recovery'].includes(state);
export const hasData = ({ role }: Member): boolean => role !== 'uninitialized';
export const isPrimary = (member: Member): boolean =>
  isRunning(member) && ['master', 'primary'].includes(member.role);
/** A manual failover accepts such a member, however far it is behind. */
export const isCandidate = (member: Member): boolean =>
  isRunning(member) && hasData(member) && !member.isExcluded;

export const leaderOf = ({ leader, members }: Cluster): Member | null =>
  members.find(({ name }) => name === leader) ?? null;

export const hasAllMembers = ({ unreadMembers }: Cluster): boolean => unreadMembers?.length === 0;

/** Whether the lock names a member, or null if that is unknown. */
export function hasLeader(cluster: Cluster): boolean | null {
  const { isLockRead, leader, unreadMembers } = cluster;
  if (!isLockRead) return null;
  if (leader === null) return false;
  return leaderOf(cluster) !== null || (unreadMembers && unreadMembers.includes(leader));
}

/** Returns the paths of these children of the root. */
export const pathsIn = ({ root }: Cluster, ...names: readonly string[]): string[] =>
  names.map((name) => joinPath(root, name));

export const lagOf = ({ end }: Cluster, { location }: Member): number =>
  end === null || location === null ? 0 : Math.max(0, end - location);
/** If the settings are unread, no lag is known to be too high. */
export const lagMaxOf = ({ config }: Cluster): number =>
  config === null ? Infinity : (numberOf(config['maximum_lag_on_failover']) ?? defaultLagMax);

export const memberSubject = ({ root }: Cluster, name: string): Subject =>
  namedSubject('member', name, joinPath(root, `members/${name}`));
