'use client';

import { useTranslations } from 'use-intl';
import type { Unchecked } from '@/lib/api/problems';
import { inLanguage } from '@/lib/base/localized-text';
import { useDisplay } from './display';
import { Time } from './time';

/** Says since when, and why, the console cannot check whether a problem is over. */
export function UncheckedNote({ unchecked: { since, why } }: { readonly unchecked: Unchecked }) {
  const t = useTranslations('problems');
  const { locale } = useDisplay();
  return (
    <span className="text-xs text-ink-2">
      {t.rich('unchecked', { time: () => <Time at={since} />, why: inLanguage(why, locale) })}
    </span>
  );
}
