import { formatBytes, formatNumber } from '@/lib/base/format';
import { visibleName } from '@/lib/base/visible-name';
import { say, type LocalizedText } from './lens';

export const shownNames = 3;

/** `a, b and 4 more`. */
export function listSome(names: readonly string[], max = shownNames): LocalizedText {
  const shown = names.slice(0, max).map((name) => shorten(name, 200));
  const more = names.length - shown.length;
  if (more > 0)
    return say(
      `${shown.join(', ')} and ${figure(more).en} more`,
      `${shown.join('、')} 等 ${figure(names.length).zh} 个`,
    );
  const last = shown.at(-1) ?? '';
  const first = shown.slice(0, -1);
  return say(first.length === 0 ? last : `${first.join(', ')} and ${last}`, shown.join('、'));
}

export const figure = (value: number): LocalizedText =>
  say(formatNumber(value, 'en'), formatNumber(value, 'zh-CN'));
/** For a count of which a part was not read. A lower bound of zero would say nothing. */
export const atLeast = (value: number): LocalizedText =>
  value === 0 ? say('unknown', '未知') : say(`≥ ${figure(value).en}`, `≥ ${figure(value).zh}`);
export const bytes = (value: number): string => formatBytes(value, 'en');

/** `1 replica`, `2 replicas`. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${formatNumber(count, 'en')} ${count === 1 ? one : many}`;

/** Shortens an untrusted name for use in a sentence. */
export function shorten(text: string, max = 80): string {
  const line = visibleName(text.replace(/\s+/g, ' ').trim());
  return line.length <= max ? line : `${line.slice(0, max - 1)}…`;
}

/** Joins whole sentences, and skips those that are null. */
export function joinSentences(...all: readonly (LocalizedText | null)[]): LocalizedText {
  const texts = all.filter((text) => text !== null);
  return say(texts.map(({ en }) => en).join(' '), texts.map(({ zh }) => zh).join(''));
}
