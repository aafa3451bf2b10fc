'use client';

import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useToast } from '@/components/ui/toast';
import { useWatchRequests } from '@/lib/queries/saved-watches';

export interface MarkAsReadProps {
  readonly cluster: string;
  /** Without it, all watches are marked. */
  readonly watch?: string | undefined;
  /** The newest change that the page knows of. */
  readonly position: number;
  /** Disables the button, which would also mark the rows that the search hides. */
  readonly isSearching?: boolean;
}

export function MarkAsRead({ cluster, watch, position, isSearching = false }: MarkAsReadProps) {
  const t = useTranslations('watches');
  const toast = useToast();
  const { markSeen } = useWatchRequests(cluster);
  const mark = (): void =>
    void markSeen({ upTo: position, watch }).catch((error: Error) =>
      toast({ tone: 'danger', title: t('notMarked'), error }),
    );
  return (
    <Button disabled={isSearching} title={isSearching ? t('clearToMark') : undefined} onClick={mark}>
      {t('markRead')}
    </Button>
  );
}
