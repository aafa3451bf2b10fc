'use client';

import { useTranslations } from 'use-intl';
import { EmptyState } from '@/components/ui/empty-state';
import { Button } from '@/components/ui/button';
import { CircleAlert, RotateCw } from 'lucide-react';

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
  // React remembers a script that failed to load, as during a restart of the console. Only a reload asks for it again.
  const retry = error.name === 'ChunkLoadError' ? () => location.reload() : onRetry;
  return (
    <div role="alert">
      <EmptyState
        icon={CircleAlert}
        title={t('title')}
        actions={
          <Button icon={RotateCw} onClick={retry}>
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
