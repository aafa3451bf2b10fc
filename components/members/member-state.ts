import { isSharedAddress } from '@/lib/api/blind-spots';
import type { MemberRole, MemberView, OverviewResponse } from '@/lib/api/overview';

/** A member's role, or why it has none: it is restarting as planned, unreachable, removed, or behind a shared address. */
export type MemberState = MemberRole | 'restarting' | 'unreached' | 'removed' | 'several';

type Situation = Pick<OverviewResponse, 'problems' | 'restart'>;

export const isServing = (state: MemberState): boolean =>
  state === 'leader' ||
  state === 'follower' ||
  state === 'observer' ||
  state === 'standalone' ||
  state === 'several';

export function memberStateOf(
  { name, role, presence, blindSpots }: MemberView,
  { problems, restart }: Situation,
): MemberState {
  if (isServing(role)) return isSharedAddress({ blindSpots }) ? 'several' : role;
  if (problems.some(({ kind, member }) => kind === 'notInEnsemble' && member === name)) return 'removed';
  const isHidden = presence === 'serving' || problems.some(({ kind }) => kind === 'tunnel');
  const isSilent = role === 'down' || role === 'unknown';
  if (isSilent && isHidden) return 'unreached';
  if (restart?.isStepOpen === true && restart.member === name) return 'restarting';
  if (isSilent && presence === 'down') return 'down';
  return role === 'down' && presence === 'unknown' ? 'unreached' : role;
}
