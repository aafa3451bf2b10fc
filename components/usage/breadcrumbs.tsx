'use client';

import { ChevronRight } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { ReadablePath } from '@/components/ui/readable-path';
import { pathNames } from '@/lib/protocol/path';
import { DrillLink } from './path-links';
import type { UsageUrlState } from './use-usage-url-state';

export function Breadcrumbs({ url }: { readonly url: UsageUrlState }) {
  const t = useTranslations('node.path');
  const names = pathNames(url.path);
  return (
    <nav aria-label={t('label')} className="min-w-0 max-sm:order-last max-sm:w-full sm:flex-1">
      <ol className="flex max-h-24 flex-wrap items-center overflow-y-auto p-0.5">
        {['/', ...names].map((name, index) => (
          <li key={index} className="flex max-w-full min-w-0 items-center">
            {index > 0 && <ChevronRight aria-hidden size={13} className="shrink-0 text-ink-3" />}
            <DrillLink
              url={url}
              path={`/${names.slice(0, index).join('/')}`}
              aria-label={index === 0 ? t('root') : undefined}
              aria-current={index === names.length ? 'page' : undefined}
              className={cx(
                'flex min-w-6 justify-center rounded-base px-1.5 py-0.5 *:!text-sm hover:bg-hover',
                index === names.length ? 'bg-selected font-semibold' : 'text-accent-text',
              )}
            >
              <ReadablePath path={name} truncate />
            </DrillLink>
          </li>
        ))}
      </ol>
    </nav>
  );
}
