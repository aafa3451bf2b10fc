'use client';

import { useLocale } from 'use-intl';
import { onDemand, useOnDemand, type OnDemand } from '@/components/ui/on-demand';
import type { Locale } from '@/lib/i18n/locale';
import type { TermTexts } from '@/lib/i18n/terms/text';

/** The explanations are loaded on first use, and only in one language. */
const sources: Readonly<Record<Locale, OnDemand<{ readonly texts: TermTexts }>>> = {
  en: onDemand(() => import('@/lib/i18n/terms/en')),
  'zh-CN': onDemand(() => import('@/lib/i18n/terms/zh-CN')),
};

/** Returns null until the texts are loaded. `wanted` starts loading them. */
export function useTermTexts(wanted: boolean): TermTexts | null {
  return useOnDemand(sources[useLocale()], wanted)?.texts ?? null;
}
