'use client';

import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import type { JobView } from '@/lib/api/jobs';
import { purposeOf } from './job-subject';

export function useDoneToast(): (view: JobView) => void {
  const t = useTranslations('jobs');
  const toast = useToast();
  return (view) =>
    toast({ tone: 'good', title: t(`done.${purposeOf(view)}`, { count: view.done }), detail: view.path });
}
