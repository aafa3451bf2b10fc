'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useReadablePath } from '@/components/ui/readable-path';
import type { LensesResponse } from '@/lib/api/lenses';
import { formatList } from '@/lib/base/format';

const shownMax = 3;

/** Names the folders in which the scan may have missed an application. */
export function UnsearchedNote({ unsearched }: Pick<LensesResponse, 'unsearched'>) {
  const t = useTranslations('lenses');
  const { locale } = useDisplay();
  const readable = useReadablePath();
  return unsearched.map(({ reason, count, paths }) => {
    const shown = paths.slice(0, shownMax).map((path) => readable(path));
    const more = (count ?? 0) - shown.length;
    const names = formatList(more > 0 ? [...shown, t('moreFolders', { count: more })] : shown, locale);
    return (
      <p key={reason} role="note" className="text-xs wrap-anywhere text-ink-2">
        {t('unsearched', { reason, names })}
      </p>
    );
  });
}
