'use client';

import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { formatBytes, formatNumber } from '@/lib/base/format';
import { Time } from '@/components/ui/time';
import type { CommandResponse } from '@/lib/api/commands';

export function AnswerNote({ answer }: { readonly answer: CommandResponse }) {
  const t = useTranslations('commands');
  const { locale } = useDisplay();
  const took = t('took', {
    bytes: formatBytes(answer.rawBytes, locale),
    ms: formatNumber(answer.tookMs, locale, 1),
  });
  return (
    <>
      {took} · <Time at={answer.at} />
    </>
  );
}
