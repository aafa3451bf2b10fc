'use client';

import { useTranslations } from 'use-intl';
import type { CriterionName } from '@/lib/api/health-criteria';
import { formatList } from '@/lib/base/format';
import { useDisplay } from './display';

/** Names the criteria of health for which the console has no evidence. */
export function UncheckedCriteria({ names }: { readonly names: readonly CriterionName[] }) {
  const t = useTranslations('overview.criteria');
  const { locale } = useDisplay();
  const words = names.map((name) => t(`names.${name}`));
  return t('notChecked', { names: formatList(words, locale) });
}
