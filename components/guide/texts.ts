import type { SceneId } from '@/lib/api/scenes';
import type { guide } from '@/lib/i18n/en/guide';
import type { Translation } from '@/lib/i18n/shape';

/** The guide's texts in the user's language. They load with the guide, so other pages do not include them. */
export type GuideTexts = Translation<typeof guide>;

export async function loadTexts(locale: string): Promise<GuideTexts> {
  return locale === 'zh-CN'
    ? (await import('@/lib/i18n/zh-CN/guide')).guide
    : (await import('@/lib/i18n/en/guide')).guide;
}

export interface SceneTexts {
  readonly title: string;
  readonly summary: string;
  readonly what: string;
  readonly watch: string;
  readonly act: string;
  /** The label of the button that continues the scene, if it has one. */
  readonly cue?: string;
  readonly moments: Readonly<Record<string, { readonly waits: string; readonly done: string }>>;
  readonly why: string;
  readonly use: string;
}

export const sceneTexts = (texts: GuideTexts, scene: SceneId): SceneTexts => texts.scenes[scene];

export type SceneValues = Readonly<Record<string, string | number>>;

/** Fills a text's placeholders. Numbers whose name ends in `ms` are formatted as durations. */
export function fill(text: string, facts: SceneValues, locale: string): string {
  return text.replace(/\{(\w+)\}/g, (slot, name: string) => {
    const fact = facts[name];
    if (fact === undefined) return slot;
    return typeof fact === 'number' && /ms$/i.test(name) ? durationOf(fact, locale) : String(fact);
  });
}

function durationOf(ms: number, locale: string): string {
  const isShort = ms < 1000;
  const text = new Intl.NumberFormat(locale, {
    style: 'unit',
    unit: isShort ? 'millisecond' : 'second',
    unitDisplay: locale === 'en' && !isShort ? 'long' : 'short',
    maximumFractionDigits: isShort ? 0 : 1,
  }).format(isShort ? ms : ms / 1000);
  // Our Chinese texts put a space between a digit and a Chinese character.
  return text.replace(/(\d)(?=\p{Script=Han})/u, '$1 ');
}
