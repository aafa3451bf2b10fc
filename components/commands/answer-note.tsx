'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatNumber, formatRelative } from '@/lib/base/format';
import { useNow } from '@/components/ui/now';
import type { CommandResponse } from '@/lib/api/commands';

export function AnswerNote({ answer }: { readonly answer: CommandResponse }) {
  const t = useTranslations('commands');
  const { locale } = useDisplay();
  const now = useNow();
  const took = t('took', {
    bytes: formatBytes(answer.rawBytes, locale),
    ms: formatNumber(answer.tookMs, locale, 1),
  });
  return (
    <>
      {took} · {t('ago', { ago: formatRelative(Math.min(answer.at, now), now, locale) })}
    </>
  );
}
