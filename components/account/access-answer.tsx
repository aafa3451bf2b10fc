'use client';

import { CircleCheck, CircleX } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import type { AccessResponse } from '@/lib/api/access';

export function AccessAnswer({ answer }: { readonly answer: AccessResponse }) {
  const t = useTranslations('account.rights');
  const { isAllowed, isLimited, isDisabled, roles } = answer;
  if (isAllowed === null) return null;
  const Icon = isAllowed ? CircleCheck : CircleX;
  const isTokenLimit = !isAllowed && isLimited && roles.some(({ verdict }) => verdict === 'grants');
  return (
    <div
      role="status"
      className={cx(
        'mt-3 flex items-start gap-2 rounded-base px-3 py-2 text-sm',
        isAllowed ? 'bg-good-soft' : 'bg-danger-soft',
      )}
    >
      <Icon
        aria-hidden
        size={15}
        className={cx('mt-0.5 shrink-0', isAllowed ? 'text-good-text' : 'text-danger-text')}
      />
      <div>
        <p className={cx('font-medium', isAllowed ? 'text-good-text' : 'text-danger-text')}>
          {t(isAllowed ? 'yes' : isDisabled ? 'disabled' : 'no')}
        </p>
        {!isAllowed && !isDisabled && <p className="text-ink-2">{t(isTokenLimit ? 'limited' : 'noNext')}</p>}
      </div>
    </div>
  );
}
