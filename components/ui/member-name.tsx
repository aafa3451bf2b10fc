'use client';

import { useTranslations } from 'use-intl';
import { cx } from './cx';
import { useMemberNames, type MemberStyle } from './member-names';
import { CopyButton } from './values';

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
      {/* Names differ at their ends, so the start is cut. */}
      <span dir="rtl" className="truncate">
        <bdi dir="ltr">{nameOf(address)}</bdi>
      </span>
    </span>
  );
}

/** A member's address beside its name, with a copy button. It is not repeated if it is the name. */
export function MemberAddress({
  address,
  className,
}: {
  readonly address: string;
  readonly className?: string;
}) {
  const t = useTranslations('common');
  const name = useMemberNames().nameOf(address);
  return (
    <span
      className={cx('inline-flex min-w-0 items-center gap-0.5 text-xs font-normal text-ink-3', className)}
    >
      {name !== address && (
        <span title={address} className="truncate">
          {address}
        </span>
      )}
      <CopyButton text={address} what={t('addressOf', { member: name })} className="!size-6" />
    </span>
  );
}
