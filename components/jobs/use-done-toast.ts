'use client';

import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import type { JobView } from '@/lib/api/jobs';
import { purposeOf, shownCountOf } from './job-subject';

export function useDoneToast(): (view: JobView) => void {
  const t = useTranslations('jobs');
  const toast = useToast();
  return (view) => {
    const done = t(`done.${purposeOf(view)}`, { count: shownCountOf(view, view.done) });
    const skipped = view.skipped?.children ?? 0;
    const title = skipped > 0 ? `${done} · ${t('list.skipped', { count: skipped })}` : done;
    toast({ tone: skipped > 0 ? 'info' : 'good', title, detail: view.path });
  };
}
