'use client';

import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import type { JobView } from '@/lib/api/jobs';

export function useDoneToast(): (view: JobView) => void {
  const t = useTranslations('jobs');
  const toast = useToast();
  return ({ kind, done, path }) =>
    toast({ tone: 'good', title: t(`done.${kind}`, { count: done }), detail: path });
}
