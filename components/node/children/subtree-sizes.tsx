'use client';

import { ChartPie, Ellipsis, Sigma, Square } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { Menu, MenuItem } from '@/components/ui/menu';
import { ErrorLine } from '@/components/ui/server-text';
import { SpeedNote } from '@/components/ui/speed-note';
import { ErrorNote } from '@/components/ui/states';
import { Time } from '@/components/ui/time';
import type { SizesView } from '@/lib/api/sizes';
import { formatBytes, formatNumber } from '@/lib/base/format';
import type { useSizes } from '@/lib/queries/sizes';

type Sizes = ReturnType<typeof useSizes>;

export function SizesMenu({ sizes, onMeasure }: { readonly sizes: Sizes; readonly onMeasure: () => void }) {
  const t = useTranslations('node.children.sizes');
  const router = useRouter();
  const { view, start, path, usageHref } = sizes;
  const measure = (): void => {
    onMeasure();
    start.mutate({ path });
  };
  return (
    <Menu align="end" trigger={<IconButton icon={Ellipsis} label={t('menu')} />}>
      <MenuItem icon={Sigma} disabled={start.isPending || view?.state === 'running'} onSelect={measure}>
        <span title={t('cost')}>{t(view?.state === 'done' ? 'again' : 'start')}</span>
      </MenuItem>
      <MenuItem icon={ChartPie} onSelect={() => router.push(usageHref)}>
        {t('usage')}
      </MenuItem>
    </Menu>
  );
}

/** Shows the progress of a measurement, then the totals and how much of them is new. */
export function SubtreeSizes({ sizes }: { readonly sizes: Sizes }) {
  const t = useTranslations('node.children.sizes');
  const { view, start, stop } = sizes;
  return (
    <>
      {view?.state === 'running' && (
        <span className="flex w-full items-center justify-end gap-2">
          <span role="status" className="tnum text-xs text-ink-2">
            <Progress view={view} />
          </span>
          <Button icon={Square} busy={stop.isPending} onClick={() => stop.mutate(view.id)}>
            {t('stop')}
          </Button>
        </span>
      )}
      <SpeedNote speed={view?.speed} className="w-full text-right" />
      {view?.state === 'done' && <Total view={view} />}
      {view?.state === 'failed' && (
        <p role="alert" className="w-full text-sm text-danger-text">
          <ErrorLine error={view.error} />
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
