import { describe, expect, test } from 'vitest';
import { fill, loadTexts, sceneTexts, type GuideTexts } from '@/components/guide/texts';
import { sceneIds, scenes } from '@/lib/api/scenes';
import { locales } from '@/lib/i18n/locale';
import { pagePaths } from '@/lib/queries/paths';

const slots = (text: string): string[] => [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name!).sort();

describe.each([...locales])('the scenes in %s', (locale) => {
  test.each(sceneIds)('%s has all its texts and links to a console page', async (id) => {
    const words = sceneTexts(await loadTexts(locale), id);
    const { moments, ...others } = words;
    for (const text of Object.values(others)) expect(text.trim()).not.toBe('');
    expect(Object.keys(moments)).toEqual([...scenes[id].moments]);
    for (const { waits, done } of Object.values(moments)) {
      expect(slots(waits)).toEqual([]);
      expect(done.trim()).not.toBe('');
    }
    expect(pagePaths[scenes[id].page]('local')).toContain('/c/local/');
  });
});

/** Flattens nested texts into a map from key path to text. */
function flat(texts: object, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(texts).flatMap(([key, value]: [string, string | object]) =>
      typeof value === 'string' ? [[`${prefix}${key}`, value]] : [...flat(value, `${prefix}${key}.`)],
    ),
  );
}

test('both languages use the same placeholders', async () => {
  const [english, chinese] = (await Promise.all(locales.map(loadTexts))) as [GuideTexts, GuideTexts];
  const other = flat(chinese);
  const wrong = [...flat(english)].filter(
    ([key, text]) => slots(text).join() !== slots(other.get(key)!).join(),
  );
  expect(wrong).toEqual([]);
});

test('fills placeholders with human-readable values', () => {
  const text = '{member} leads in epoch {epoch} after {ms}.';
  const facts = { member: 'zk1', epoch: 1204, ms: 412.4 };
  expect(fill(text, facts, 'en')).toBe('zk1 leads in epoch 1204 after 412 ms.');
  expect(fill('{ms}', { ms: 12_340 }, 'en')).toBe('12.3 seconds');
  expect(fill('{ms}', { ms: 412 }, 'zh-CN')).toBe('412 毫秒');
  expect(fill('{ms}', { ms: 13_700 }, 'zh-CN')).toBe('13.7 秒');
  expect(fill('{unknown}', {}, 'en')).toBe('{unknown}');
});
