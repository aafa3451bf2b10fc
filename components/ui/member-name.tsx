'use client';

import { cx } from './cx';
import { useMemberNames, type MemberStyle } from './member-names';

/** A piece of a chart's line. */
export function Swatch({ color, dash }: Pick<MemberStyle, 'color'> & Partial<MemberStyle>) {
  return (
    <svg aria-hidden width={12} height={4} className="shrink-0 self-center">
      <line x1={0} x2={12} y1={2} y2={2} stroke={color} strokeWidth={3} strokeDasharray={dash} />
    </svg>
  );
}

/** A member's colour and short name, with its address on hover. */
export function MemberName({
  address,
  className,
}: {
  readonly address: string;
  readonly className?: string;
}) {
  const { nameOf, styleOf } = useMemberNames();
  return (
    <span title={address} className={cx('inline-flex max-w-full min-w-0 items-baseline gap-1.5', className)}>
      <Swatch {...styleOf(address)} />
      <span className="truncate">{nameOf(address)}</span>
    </span>
  );
}
