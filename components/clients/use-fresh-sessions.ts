'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes } from '@/lib/base/format';
import { ownReadBytesMax } from '@/lib/api/member-facts/reading-costs';
import { useReadOnOpen, useSessionsBytes } from '@/lib/queries/read-on-open';
import { useReadSessions } from '@/lib/queries/sessions';

/** Reads the sessions once `isReady`, if that is cheap. Otherwise `cost` explains why the user has to ask for them. */
export function useFreshSessions(cluster: string, isReady: boolean) {
  const t = useTranslations('clients.reading');
  const { locale } = useDisplay();
  const read = useReadSessions(cluster);
  const bytes = useSessionsBytes(cluster);
  const needsConfirmation = useReadOnOpen(read, cluster, isReady ? bytes : undefined);
  const sizes = { size: formatBytes(bytes ?? 0, locale), limit: formatBytes(ownReadBytesMax, locale) };
  const cost = needsConfirmation && bytes !== null ? t('large', sizes) : t('cost');
  return {
    read,
    needsConfirmation,
    /** A `PageReading`, except for the time. */
    refresh: { busy: read.isPending, onRefresh: () => read.mutate(), cost },
    /** The prompt of `OnRequest`, except for the icon. */
    prompt: { title: t('notRead'), next: cost, action: t('load') },
  };
}
