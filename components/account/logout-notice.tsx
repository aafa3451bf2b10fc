'use client';

import { CircleAlert, X } from 'lucide-react';
import { createPortal } from 'react-dom';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { toastArea } from '@/components/ui/toast-area';

export interface LogoutNoticeProps {
  readonly isRetrying: boolean;
  readonly onRetry: () => void;
  readonly onDismiss: () => void;
}

/** Reports a failed logout. It is not a toast, because the code of toasts cannot load while the console is unreachable. */
export function LogoutNotice({ isRetrying, onRetry, onDismiss }: LogoutNoticeProps) {
  const t = useTranslations('account.logoutFailed');
  const common = useTranslations('common');
  return createPortal(
    <div
      role="alert"
      aria-live="assertive"
      className="pointer-events-auto mb-2 flex items-start gap-2.5 rounded-base bg-surface px-3 py-2 shadow-lift"
    >
      <CircleAlert aria-hidden size={16} className="mt-0.5 shrink-0 text-danger-text" />
      <div className="min-w-0 grow">
        <p className="text-sm font-medium">{t('title')}</p>
        <p className="text-xs text-ink-2">{t('next')}</p>
      </div>
      <Button busy={isRetrying} onClick={onRetry}>
        {common('retry')}
      </Button>
      <IconButton icon={X} label={common('dismiss')} onClick={onDismiss} />
    </div>,
    toastArea(),
  );
}
