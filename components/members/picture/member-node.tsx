'use client';

import { Check } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { MemberName } from '@/components/ui/member-name';
import { useMemberNames } from '@/components/ui/member-names';
import type { MemberView } from '@/lib/api/overview';
import { pagePaths } from '@/lib/queries/paths';
import { isServing, type MemberState } from '../member-state';
import { stateStyles } from '../member-state-badge';
import type { Point } from './layout';

export interface MemberNodeProps {
  readonly cluster: string;
  readonly member: MemberView;
  readonly state: MemberState;
  readonly at: Point;
  readonly isHub: boolean;
  readonly isCrowded: boolean;
  /** Its place in a running restart. */
  readonly step: 'done' | 'current' | null;
}

/** A transform, unlike `left` and `top`, moves smoothly and does not count as a layout shift. */
export const placedAt = ({ x, y }: Point) => ({
  transform: `translate(calc(${x}cqw - 50%), calc(${y}cqh - 50%))`,
});

/** One member of the picture, which links to its page. It glides to the middle when it becomes the leader. */
export function MemberNode({ cluster, member, state, at, isHub, isCrowded, step }: MemberNodeProps) {
  const { nameOf } = useMemberNames();
  const t = useTranslations('overview.picture');
  const roles = useTranslations('roles');
  const { icon: Icon, color } = stateStyles[state];
  const { name, connections } = member;
  const count = isServing(state) ? connections : null;
  const description = [nameOf(name), roles(state), count !== null && t('connections', { count })]
    .filter(Boolean)
    .join(', ');
  return (
    <Link
      href={pagePaths.member(cluster, name)}
      aria-label={description}
      title={`${description}\n${name}`}
      data-state={state}
      style={placedAt(at)}
      className={cx(
        'group absolute top-0 left-0 flex items-center justify-center !rounded-full bg-surface transition-transform duration-700',
        isHub ? 'size-9' : 'size-7',
        color,
      )}
    >
      <span
        className={cx(
          'absolute inset-0 rounded-full border-[1.5px] border-current bg-current/10 transition-colors group-hover:bg-current/20',
          isHub && 'ring-3 ring-current/8',
          !isServing(state) && 'border-dashed',
          state === 'looking' && 'animate-pulse',
        )}
      />
      {step === 'current' && (
        <span className="absolute -inset-1 animate-spin rounded-full border-2 border-accent-text/20 border-t-accent-text" />
      )}
      <Icon aria-hidden size={isHub ? 18 : 14} strokeWidth={1.75} className="relative" />
      {step === 'done' && (
        <span className="absolute -right-0.5 -bottom-0.5 flex size-4 items-center justify-center rounded-full bg-good text-surface">
          <Check aria-hidden size={11} strokeWidth={3} />
        </span>
      )}
      <span
        className={cx(
          'absolute left-1/2 flex -translate-x-1/2 flex-col items-center rounded-base bg-surface px-0.5 text-xs whitespace-nowrap',
          at.y < 50 ? 'bottom-full mb-1' : 'top-full mt-1',
          isCrowded ? 'max-w-[22cqw]' : 'max-w-[30cqw]',
        )}
      >
        <MemberName address={name} className="font-semibold text-ink group-hover:underline" />
      </span>
    </Link>
  );
}
