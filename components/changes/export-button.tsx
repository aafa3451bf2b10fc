'use client';

import { useMutation } from '@tanstack/react-query';
import { Download, Hourglass } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { saveText } from '@/components/ui/save-text';
import { useToast } from '@/components/ui/toast';
import { allChangePages } from '@/lib/queries/changes';
import { changesCsv, type CsvSource, type Omission } from './changes-csv';

export interface ExportButtonProps extends Pick<CsvSource, 'filter' | 'withEvents' | 'lacksEvents'> {
  readonly cluster: string;
  readonly disabled: boolean;
}

/** Saves all changes that match the filter, not only those on the page. If a request fails, it saves nothing. */
export function ExportButton({ cluster, disabled, ...list }: ExportButtonProps) {
  const t = useTranslations('changes');
  const toast = useToast();
  const describe = (omission: Omission): string => t(`export.omissions.${omission}`);
  const { mutate, isPending } = useMutation({
    mutationFn: () => changesCsv({ ...list, describe, pagesOf: (filter) => allChangePages(cluster, filter) }),
    onSuccess({ text, omissions }) {
      saveText(`zoodeck-changes-${cluster}.csv`, 'text/csv', text);
      if (omissions.length > 0)
        toast({ title: t('export.incomplete'), detail: omissions.map(describe).join(' ') });
    },
    onError: (error) => toast({ tone: 'danger', title: t('export.failed'), error }),
  });
  return (
    <IconButton
      icon={isPending ? Hourglass : Download}
      label={t('csv')}
      disabled={disabled || isPending}
      aria-busy={isPending}
      onClick={() => mutate()}
    />
  );
}
