'use client';

import { Fragment } from 'react';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { Time } from '@/components/ui/time';
import type { Difference } from '@/lib/api/problems';
import { formatBytes, formatNumber } from '@/lib/base/format';

/** Lists each metric that differs greatly from its value an hour or a day ago. */
export function DifferenceList({ differences }: { readonly differences: readonly Difference[] }) {
  const t = useTranslations('problems.differences');
  const { locale } = useDisplay();
  const format = (name: Difference['name'], value: number) =>
    name === 'dataBytes' ? formatBytes(value, locale) : formatNumber(value, locale);
  return (
    <dl aria-label={t('label')} className="flex flex-col gap-1 text-ink-2">
      {differences.map(({ name, now, before }) => (
        <div key={name} className="tnum flex flex-wrap gap-x-2">
          <dt>{t(name)}</dt>
          <dd>
            <span className="font-medium text-ink">{format(name, now)}</span>
            {before.map(({ at, value }) => (
              <Fragment key={at}>
                {' · '}
                {t('before', { value: format(name, value) })} <Time at={at} />
              </Fragment>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
