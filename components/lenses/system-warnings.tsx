'use client';

import { useQuery } from '@tanstack/react-query';
import { TriangleAlert } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { lensWarningsQuery } from '@/lib/queries/lenses';
import { CommandLine } from './command-line';

/** Warns how deleting or changing a znode affects the system that owns it. Hidden if no system owns it. */
export function SystemWarnings({ cluster, path }: { readonly cluster: string; readonly path: string }) {
  const t = useTranslations('lenses');
  const { data } = useQuery(lensWarningsQuery(cluster, path));
  if (data === undefined || data.warnings.length === 0) return null;
  return (
    <ul aria-label={t('warnings')} className="flex flex-col gap-2">
      {data.warnings.map(({ system, name, tone, text, command, dataLoss }) => (
        <li
          key={`${system} ${text}`}
          className={cx(
            'flex items-start gap-2 rounded-base px-3 py-2 text-sm',
            tone === 'danger' ? 'bg-danger-soft' : 'bg-warn-soft',
          )}
        >
          <TriangleAlert
            aria-hidden
            size={16}
            className={cx('mt-0.5 shrink-0', tone === 'danger' ? 'text-danger-text' : 'text-warn-text')}
          />
          <div className="flex min-w-0 flex-col items-start gap-1">
            <p className="wrap-anywhere">
              {!text.includes(name) && <strong className="block">{name}</strong>} {text}
            </p>
            <CommandLine command={command} dataLoss={dataLoss} />
          </div>
        </li>
      ))}
    </ul>
  );
}
