import { describe, expect, test } from 'vitest';
import { pickLocale, pickTheme, pickZone } from '@/lib/i18n/locale';
import { messagesFor } from '@/lib/i18n/messages';

describe('locale selection', () => {
  test.each([
    ['zh-CN', 'en', 'zh-CN'],
    ['xx', 'zh-TW,zh;q=0.9,en;q=0.8', 'zh-CN'],
    [undefined, 'en-GB,zh;q=0.9', 'en'],
    [undefined, 'fr, zh;q=0.3, en;q=0.7', 'en'],
    [undefined, 'zh;q=0, de', 'en'],
    [undefined, null, 'en'],
  ] as const)('cookie %s and browser %s give %s', (cookie, header, locale) => {
    expect(pickLocale(cookie, header)).toBe(locale);
  });
  test('invalid or missing theme and time zone cookies fall back to the defaults', () => {
    expect(pickTheme('purple')).toBe('system');
    expect(pickZone(undefined)).toBe('local');
  });
});

type Words = { readonly [key: string]: string | Words };

function flat(words: Words, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(words).flatMap(([key, value]) =>
      typeof value === 'string' ? [[prefix + key, value] as const] : [...flat(value, `${prefix}${key}.`)],
    ),
  );
}

describe('the catalogues', () => {
  const english = flat(messagesFor('en') as unknown as Words);
  const chinese = flat(messagesFor('zh-CN') as unknown as Words);
  test('put a space between a Chinese character and a number or a time', () => {
    // These arguments hold Chinese words.
    const words =
      / (day|what)$|^acl\.denied permission$|ButOpen kept$|retyped\.null type$|^quota\.above\w+ limit$/;
    for (const [key, message] of chinese)
      for (const [, name] of message.matchAll(
        /\p{Script=Han}\{(\w+)(?:\}|, plural, (?:=\d \{[^}]*\} )*other \{#)/gu,
      ))
        expect(`${key} ${name}`).toMatch(words);
  });
  test('have no empty message and none that ends with an exclamation mark', () => {
    const mayBeEmpty = /^metrics\.units\./;
    for (const [key, message] of [...english, ...chinese]) {
      if (!mayBeEmpty.test(key)) expect(message, key).not.toBe('');
      expect(message, key).not.toMatch(/[!！]$/);
    }
  });
});
