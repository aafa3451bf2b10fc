'use client';

import { Hourglass } from 'lucide-react';
import { useTranslations } from 'use-intl';
import { Badge } from '@/components/ui/badge';
import { Since } from '@/components/ui/values';

export function LongWait({ since }: { readonly since: number }) {
  const t = useTranslations('locks');
  return (
    <Badge tone="warn" icon={Hourglass} title={t('longWaitHint')}>
      {t('longWait')} <Since at={since} />
    </Badge>
  );
}
