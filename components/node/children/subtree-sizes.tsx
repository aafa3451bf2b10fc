'use client';

import { Square, Sigma } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Link } from '@/components/ui/link';
import { SpeedNote } from '@/components/ui/speed-note';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { SizesView } from '@/lib/api/sizes';
import { formatBytes, formatNumber } from '@/lib/base/format';
import type { useSizes } from '@/lib/queries/sizes';

/** Measures the subtree on request. Shows the progress, then the totals and how much of them is new. */
export function SubtreeSizes({ sizes }: { readonly sizes: ReturnType<typeof useSizes> }) {
  const t = useTranslations('node.children.sizes');
  const { view, start, stop, path, usageHref } = sizes;
  return (
    <>
      <span className="ml-auto flex items-center gap-2">
        <Link href={usageHref} className="link text-xs">
          {t('usage')}
        </Link>
        {view?.state === 'running' ? (
          <>
            <span role="status" className="tnum text-xs text-ink-2">
              <Progress view={view} />
            </span>
            <Button icon={Square} busy={stop.isPending} onClick={() => stop.mutate(view.id)}>
              {t('stop')}
            </Button>
          </>
        ) : (
          <Button
            icon={Sigma}
            title={t('cost')}
            busy={start.isPending}
            onClick={() => start.mutate({ path })}
          >
            {t(view?.state === 'done' ? 'again' : 'start')}
          </Button>
        )}
      </span>
      <SpeedNote speed={view?.speed} className="w-full text-right" />
      {view?.state === 'done' && <Total view={view} />}
      {view?.state === 'failed' && (
        <p role="alert" className="w-full text-sm text-danger-text">
          {view.error?.message}
        </p>
      )}
      {start.error !== null && <ErrorNote error={start.error} className="w-full" />}
    </>
  );
}

function Progress({ view: { total, expected } }: { readonly view: SizesView }) {
  const t = useTranslations('node.children.sizes');
  const { locale } = useDisplay();
  const read = formatNumber(total.znodes, locale);
  return expected === null
    ? t('running', { read })
    : t('runningOf', { read, total: formatNumber(Math.max(expected, total.znodes), locale) });
}

function Total({ view: { total, unreadable, rest, startedAt } }: { readonly view: SizesView }) {
  const t = useTranslations('node.children.sizes');
  const { locale } = useDisplay();
  return (
    <p className="w-full text-sm">
      {t('total', {
        znodes: formatNumber(total.znodes, locale),
        bytes: formatBytes(total.bytes, locale),
        added: formatNumber(total.newZnodes, locale),
        addedBytes: formatBytes(total.newBytes, locale),
      })}{' '}
      {unreadable > 0 && t('unreadable', { count: unreadable })}{' '}
      {rest !== null && t('rest', { count: rest.children })}{' '}
      <span className="text-xs text-ink-3">
        <Time at={startedAt} />
      </span>
    </p>
  );
}
