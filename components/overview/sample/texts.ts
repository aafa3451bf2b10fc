import type { sample } from '@/lib/i18n/en/sample';
import type { Translation } from '@/lib/i18n/shape';

/** The sample's texts in the user's language. Pages that do not show the sample do not load them. */
export type SampleTexts = Translation<typeof sample>;

export async function loadTexts(locale: string): Promise<SampleTexts> {
  return locale === 'zh-CN'
    ? (await import('@/lib/i18n/zh-CN/sample')).sample
    : (await import('@/lib/i18n/en/sample')).sample;
}

export function fill(text: string, values: Readonly<Record<string, string>>): string {
  return text.replace(/\{(\w+)\}/g, (slot, name: string) => values[name] ?? slot);
}
