/** Keys are the values of MemberRole, and the further states of MemberState. */
export const roles = {
  leader: 'Leader',
  follower: 'Follower',
  observer: 'Observer',
  standalone: 'Standalone',
  readOnly: 'Read-only',
  looking: 'Electing',
  unknown: 'Unknown',
  down: 'Down',
  restarting: 'Restarting',
  unreached: 'Unreachable',
  removed: 'Not a member',
  several: 'Several members',
} as const;
