import type { MemberRole, MemberView, OverviewResponse } from '@/lib/api/overview';

/** A member's role, or the reason why it has none: a planned restart, or a fault between it and the console. */
export type MemberState = MemberRole | 'restarting' | 'unreached';

type Situation = Pick<OverviewResponse, 'problems' | 'restart'>;

export const isServing = (state: MemberState): boolean =>
  state === 'leader' || state === 'follower' || state === 'observer' || state === 'standalone';

export function memberStateOf({ name, role, up }: MemberView, { problems, restart }: Situation): MemberState {
  if (isServing(role)) return role;
  const isHidden = problems.some(
    ({ kind, member }) => kind === 'tunnel' || (kind === 'outOfReach' && member === name),
  );
  if (!up && isHidden) return 'unreached';
  return restart?.isStepOpen === true && restart.member === name ? 'restarting' : role;
}
