import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { isSameValue } from '@/lib/data/compare/contents';
import { fieldDifferences } from '@/lib/data/compare/field-differences';
import { previewOfValues } from '@/lib/data/compare/preview';
import { compareRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { toLegacy } from '../../../support/legacy-encodings';

/** Comparison and sync of values that are not UTF-8. */

const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const latin = (text: string): Buffer => toLegacy(text, 'latin1');
const utf8 = (text: string): Buffer => Buffer.from(text);
const raw = (text: string): Buffer => Buffer.from(text, 'latin1');
const host = 'db-staging=db-prod';
const rulesOf = (rule: string) => compareRules(['#$.name'], [rule]).forValue('/a');

test.each<[string, Buffer, Buffer | null, string, Buffer | string]>([
  ['GBK', gbk('# 数据源\r\nurl: db-staging'), null, host, gbk('# 数据源\r\nurl: db-prod')],
  ['Latin-1', latin('a.b=Größe db-staging'), utf8('a.b=ü'), host, latin('a.b=Größe db-prod')],
  ['a Chinese rule', gbk('env: 测试库'), gbk('env: 北京'), '测试=生产', gbk('env: 生产库')],
  ['a second byte that is a letter', gbk('a: 数据源配置誨b db'), null, 'db=x', gbk('a: 数据源配置誨b x')],
  ['ASCII and a new text', utf8('a: x'), gbk('a: 测试'), 'x=北京', gbk('a: 北京')],
  [
    'ASCII and an ignored field',
    utf8('a: 2\nname: x'),
    gbk('a: 1\nname: 生产'),
    host,
    gbk('a: 2\nname: 生产'),
  ],
  [
    'ASCII from another encoding',
    gbk('a: 测试\nname: x'),
    utf8('a: 北京\nname: y'),
    host,
    gbk('a: 测试\nname: y'),
  ],
  ['UTF-8 into GBK', gbk('a: 测试\nname: x'), utf8('a: 1\nname: 生产'), host, 'onPurpose'],
  ['GBK into UTF-8', utf8('a: 测试\nname: x'), gbk('a: 1\nname: 生产'), host, 'onPurpose'],
  ['GBK into Latin-1', latin('a: Größe\nname: x'), gbk('a: 1\nname: 生产'), host, 'onPurpose'],
  ['a missing character', latin('a: Größe x'), null, 'x=北京', 'encoding'],
  ['GBK that would read as UTF-8', gbk('a: 测试'), null, '测试=模式', 'substitution'],
  [
    'XML',
    gbk('<?xml version="1.0" encoding="GBK"?><a b="数据源">db-staging</a>'),
    null,
    '#$.a: db-staging=生产',
    gbk('<?xml version="1.0" encoding="GBK"?><a b="数据源">生产</a>'),
  ],
])('a sync writes one encoding, or leaves the value out: %s', (_, left, right, rule, expected) => {
  const value = syncedValue(left, right, rulesOf(rule));
  expect(typeof value === 'string' ? value : value.data).toEqual(expected);
  if (typeof expected !== 'string') expect(isSameValue(left, expected, rulesOf(rule))).toBe(true);
});

const packings: [string, (text: string) => Buffer][] = [
  ['a NUL', (text) => utf8(`${text}\0`)],
  ['an invalid byte', (text) => raw(`\x81 ${text}`)],
  [
    'a character of four bytes in GB 18030',
    (text) => Buffer.concat([gbk(`数据源配置数据源配置 ${text}`), raw('\x94\x39\xfc\x36')]),
  ],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['gzip', (text) => gzipSync(`${text} ${text}`)],
  ['gzip with escapes', (text) => gzipSync(`{"a": "${text.replace('-', '\\u002d')}"}`)],
  ['Base64', (text) => utf8(utf8(`the host is ${text}`).toString('base64'))],
  ['a Java string', (text) => raw(`\xac\xed\0\x05t\0${String.fromCharCode(text.length)}${text}`)],
  [
    'MessagePack',
    (text) => raw(`\x82\xa3url${String.fromCharCode(0xa0 + text.length)}${text}\xa3env\xa3dev`),
  ],
];

test.each(packings)('a value with %s is left out only if it contains the text of a rule', (_, pack) => {
  for (const rule of [host, `/a#$.url: ${host}`]) {
    const rules = compareRules([], [rule]).forValue('/a');
    expect(syncedValue(pack('db-staging'), null, rules)).toBe('undecodable');
    expect(syncedValue(pack('db-other'), null, rules)).toMatchObject({ data: pack('db-other') });
  }
});

test('a value is left out if it has the text of a rule in a second encoding', () => {
  const mixed = Buffer.concat([gbk('# 数据源配置数据源配置\nenv: '), utf8('测试')]);
  expect(syncedValue(mixed, null, compareRules([], ['测试=生产']).forValue('/a'))).toBe('undecodable');
});

test.each([
  ['cannot be unpacked', gzipSync('db-staging db-staging').subarray(0, -9), host],
  ['has a short word by chance', raw('\0\x01\xff 5 \xfe\0'), '5=20'],
])('a binary value that %s is left out, unless skipDoubtful is off', (_, data, rule) => {
  const synced = (skipDoubtful?: boolean) =>
    syncedValue(data, null, compareRules([], [rule], { skipDoubtful }).forValue('/a'));
  expect([synced(false), synced(), synced(true)]).toMatchObject([{ data }, 'undecodable', 'undecodable']);
});

test('the same text in two encodings differs, and the list says why', () => {
  const rules = compareRules([], []).forValue('/a');
  const text = '# 数据源\na: 1';
  expect(isSameValue(gbk(text), utf8(text), rules)).toBe(false);
  expect(isSameValue(gbk(text), utf8('a: 1'), rules)).toBe(true);
  expect(isSameValue(gbk('{"a":"数据源配置誠","b":1}'), gbk('{"b": 1, "a": "数据源配置誠"}'), rules)).toBe(
    true,
  );
  expect(fieldDifferences('/a', gbk(text), utf8(text), rules)).toMatchObject([
    { left: 'YAML (GBK)', right: 'YAML (UTF-8)' },
  ]);
  expect(previewOfValues(latin('Größe der Bücher'), utf8('Größe der Bücher'))).toMatchObject({
    left: 'Latin-1',
    right: 'UTF-8',
  });
  expect(fieldDifferences('/a', gbk('a: 测试'), gbk('a: 生产'), rules)).toMatchObject([
    { left: '测试', right: '生产' },
  ]);
  expect(previewOfValues(gbk('测试'), gbk('生产'))).toMatchObject({ left: '测试', right: '生产' });
});
