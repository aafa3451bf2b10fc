'use client';

import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/empty-state';
import { Button } from '@/components/ui/button';
import { CircleAlert, RotateCw } from 'lucide-react';
import { isLoadError } from '@/lib/base/failed-loads';
import { useLoadFailure } from './use-load-failure';

/** The fallback of a page's error boundary. The surrounding frame still works. */
export function Crash({
  error,
  onRetry,
}: {
  readonly error: Error & { digest?: string };
  readonly onRetry: () => void;
}) {
  const t = useTranslations('frame.crashed');
  const common = useTranslations('common');
  if (isLoadError(error)) return <FailedPageLoad error={error} />;
  return (
    <div role="alert">
      <EmptyState
        icon={CircleAlert}
        title={t('title')}
        actions={
          <Button icon={RotateCw} onClick={onRetry}>
            {common('retry')}
          </Button>
        }
      >
        {t('next')}
        <span className="mt-2 block font-mono text-xs break-words text-ink-3">
          {error.digest ?? error.message}
        </span>
      </EmptyState>
    </div>
  );
}

/** React remembers a page's script that failed to load. Only a reload requests it again. */
function FailedPageLoad({ error }: { readonly error: Error }) {
  const { title, next, reload } = useLoadFailure(error);
  return (
    <div role="alert">
      <EmptyState
        icon={CircleAlert}
        title={title}
        actions={
          <Button icon={RotateCw} onClick={() => location.reload()}>
            {reload}
          </Button>
        }
      >
        {next}
      </EmptyState>
    </div>
  );
}
