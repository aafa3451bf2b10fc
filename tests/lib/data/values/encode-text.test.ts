import { expect, test } from 'vitest';
import { encodeAs, lackedCharacter } from '@/lib/data/values/encode-text';
import { readingsOf } from '@/lib/data/values/readings';

const hex = (digits: string): Uint8Array => Uint8Array.from(Buffer.from(digits, 'hex'));

// The bytes are those of Python's codecs.
test.each([
  ['gbk', '订单', 'b6a9b5a5'],
  ['gb18030', '€😀', 'a2e39439fc36'],
  ['big5', '系統', 'a874b2ce'],
  ['shift_jis', '表', '955c'],
  ['euc-jp', '表', 'c9bd'],
  ['euc-kr', '한', 'c7d1'],
  ['iso-8859-1', 'ß', 'df'],
  ['windows-1252', '€', '80'],
  ['windows-1251', 'Я', 'df'],
  ['utf-16be', 'a订', '00618ba2'],
] as const)('%s encodes %s', (encoding, text, digits) => {
  expect(Buffer.from(encodeAs(text, encoding)!).toString('hex')).toBe(digits);
  expect(lackedCharacter(text, encoding)).toBeNull();
});

test.each([
  ['gbk', '价格 😀', '😀 (U+1F600)'],
  ['gbk', '5 €', '€ (U+20AC)'],
  ['big5', '系统', '统 (U+7EDF)'],
  ['shift_jis', '¥100', '¥ (U+00A5)'],
  ['iso-8859-1', '€', '€ (U+20AC)'],
  ['windows-1252', 'a\u200bb', 'U+200B'],
] as const)('%s refuses %s, and names the character', (encoding, text, named) => {
  expect([encodeAs(text, encoding), lackedCharacter(text, encoding)]).toEqual([null, named]);
});

test('readings follow the language, and each text is listed once', () => {
  const firstOf = (language: string) => readingsOf(hex('b6a9b5a5'), language)[0];
  expect(firstOf('zh-CN')).toEqual({ encoding: 'gbk', start: '订单' });
  expect(['zh-TW', 'ja', 'ru', 'en-US'].map((one) => firstOf(one)?.encoding)).toEqual([
    'big5',
    'shift_jis',
    'windows-1251',
    'iso-8859-1',
  ]);
  expect(readingsOf(hex('b6a9b5a5'), 'zh-CN').filter(({ start }) => start === '订单')).toHaveLength(1);
});

test('a reading shows the first line that is not ASCII, and binary data has none', () => {
  const bytes = encodeAs(`${'port=80\n'.repeat(50)}title=订单\nmore=1`, 'gbk')!;
  expect(readingsOf(bytes, 'zh-CN')[0]).toEqual({ encoding: 'gbk', start: 'title=订单' });
  expect(readingsOf(hex('0001ff'), 'en')).toEqual([]);
});
