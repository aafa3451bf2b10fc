import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { isSameValue } from '@/lib/data/compare/contents';
import { fieldDifferences } from '@/lib/data/compare/field-differences';
import { previewOfValues } from '@/lib/data/compare/preview';
import { compareRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { relationOf } from '@/lib/data/compare/value-relation';
import type { Encoding } from '@/lib/base/encodings';
import { toLegacy } from '../../../support/legacy-encodings';

/** Comparison and sync of values that are not UTF-8. */

const gbk = (text: string): Buffer => toLegacy(text, 'gbk');
const latin = (text: string): Buffer => toLegacy(text, 'latin1');
const utf8 = (text: string): Buffer => Buffer.from(text);
const raw = (text: string): Buffer => Buffer.from(text, 'latin1');
const host = 'db-staging=db-prod';
type Sides = readonly [left: Encoding, right: Encoding];
const declared = (encoding: Encoding) => ({ root: '/', declarations: [{ path: '/', encoding }] });
const rulesIn = ([left, right]: Sides, ignore: string[] = [], substitute: string[] = []) =>
  compareRules(ignore, substitute, { sides: { left: declared(left), right: declared(right) } }).forValue(
    '/a',
  );
const inGbk: Sides = ['gbk', 'gbk'];
const toGbk: Sides = ['utf-8', 'gbk'];
const fromGbk: Sides = ['gbk', 'utf-8'];
const undeclared: Sides = ['utf-8', 'utf-8'];
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

test.each<[string, Sides, Buffer, Buffer | null, string, Buffer | string]>([
  ['GBK', inGbk, gbk('# 数据源\r\nurl: db-staging'), null, host, gbk('# 数据源\r\nurl: db-prod')],
  [
    'Latin-1',
    ['iso-8859-1', 'utf-8'],
    latin('a.b=Größe db-staging'),
    utf8('a.b=ü'),
    host,
    utf8('a.b=Größe db-prod'),
  ],
  ['a Chinese rule', inGbk, gbk('env: 测试库'), gbk('env: 北京'), '测试=生产', gbk('env: 生产库')],
  ['a second byte that is a letter', inGbk, gbk('a: 誨b db'), null, 'db=x', gbk('a: 誨b x')],
  ['ASCII and a new text', toGbk, utf8('a: x'), gbk('a: y'), 'x=北京', gbk('a: 北京')],
  [
    'an ignored field in UTF-8',
    fromGbk,
    gbk('a: 测试\nname: x'),
    utf8('a: 1\nname: 生产'),
    host,
    utf8('a: 测试\nname: 生产'),
  ],
  [
    'an ignored field in GBK',
    toGbk,
    utf8('a: 测试\nname: x'),
    gbk('a: 1\nname: 生产'),
    host,
    gbk('a: 测试\nname: 生产'),
  ],
  ['a missing character', ['gbk', 'iso-8859-1'], gbk('a: 北京'), null, host, 'encoding'],
  ['GBK that is also valid UTF-8', inGbk, gbk('a: 测试'), null, '测试=模式', raw('a: \xc4\xa3\xca\xbd')],
  ['a byte order mark on the left', ['utf-16le', 'gbk'], utf16('\ufeffa: 测试'), null, host, gbk('a: 测试')],
  [
    'a byte order mark on the right',
    ['gbk', 'utf-16le'],
    gbk('a: 1'),
    utf16('\ufeffa: 2'),
    host,
    utf16('\ufeffa: 1'),
  ],
  ['packed text', fromGbk, gzipSync(gbk('a: 测试')), null, host, 'packedText'],
  ['a rule for undeclared GBK', undeclared, gbk('# 数据源\r\nurl: db-staging'), null, host, 'undecodable'],
  [
    'XML',
    inGbk,
    gbk('<?xml version="1.0" encoding="GBK"?><a b="数据源">db-staging</a>'),
    null,
    '#$.a: db-staging=生产',
    gbk('<?xml version="1.0" encoding="GBK"?><a b="数据源">生产</a>'),
  ],
])(
  'a sync writes the encoding of the target, or leaves the value out: %s',
  (name, sides, left, right, rule, expected) => {
    const rules = rulesIn(sides, name.includes('ignored') ? ['#$.name'] : [], [rule]);
    const value = syncedValue(left, right, rules);
    expect(typeof value === 'string' ? value : value.data).toEqual(expected);
    if (typeof expected !== 'string') expect(relationOf(left, expected, rules)).toBe('same');
  },
);

test.each<[string, Sides, Buffer, Buffer, boolean]>([
  ['UTF-8 over undeclared GBK', undeclared, utf8('a: 测试'), gbk('a: 生产'), false],
  ['undeclared GBK over UTF-8', undeclared, gbk('a: 测试'), utf8('a: 生产'), false],
  ['declared over undeclared GBK', fromGbk, gbk('a: 测试'), gbk('a: 生产'), false],
  ['ASCII over undeclared GBK', undeclared, utf8('a: 1'), gbk('a: 生产'), true],
  ['undeclared GBK on both sides', undeclared, gbk('a: 测试'), gbk('a: 生产'), true],
  ['undeclared over declared GBK', toGbk, gbk('a: 测试'), gbk('a: 生产'), true],
])('a sync mixes no encodings, unless it restores: %s', (_, sides, left, right, isCopied) => {
  const copy = { data: left, substitutions: [] };
  expect(syncedValue(left, right, rulesIn(sides))).toEqual(isCopied ? copy : 'otherEncoding');
  if (sides === undeclared)
    expect(syncedValue(left, right, { ...rulesIn(sides), isRestore: true })).toEqual(copy);
});

const packings: [string, (text: string) => Buffer][] = [
  ['a NUL', (text) => utf8(`${text}\0`)],
  ['an invalid byte', (text) => raw(`\x81 ${text}`)],
  ['undeclared GBK', (text) => gbk(`数据源配置 ${text}`)],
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
  expect(syncedValue(mixed, null, rulesIn(inGbk, [], ['测试=生产']))).toBe('undecodable');
});

test.each([
  ['cannot be unpacked', gzipSync('db-staging db-staging').subarray(0, -9), host],
  ['has a short word by chance', raw('\0\x01\xff 5 \xfe\0'), '5=20'],
])('a binary value that %s is left out, unless skipDoubtful is off', (_, data, rule) => {
  const synced = (skipDoubtful?: boolean) =>
    syncedValue(data, null, compareRules([], [rule], { skipDoubtful }).forValue('/a'));
  expect([synced(false), synced(), synced(true)]).toMatchObject([{ data }, 'undecodable', 'undecodable']);
});

test('the same text in two declared encodings is equal, and the same bytes need not be', () => {
  const text = '# 数据源\na: 1';
  expect(isSameValue(gbk(text), utf8(text), rulesIn(fromGbk))).toBe(true);
  expect(isSameValue(gbk(text), utf8(text), rulesIn(undeclared))).toBe(false);
  // 模式 in GBK is also valid UTF-8.
  expect(isSameValue(raw('\xc4\xa3\xca\xbd'), raw('\xc4\xa3\xca\xbd'), rulesIn(toGbk))).toBe(false);
  expect(isSameValue(gbk('测试'), gbk('测试'), rulesIn(toGbk))).toBe(true);
  expect(isSameValue(gbk('{"a":"誠","b":1}'), gbk('{"b": 1, "a": "誠"}'), rulesIn(inGbk))).toBe(true);
  const difference = { left: '测试', right: '生产' };
  expect(fieldDifferences('/a', gbk('a: 测试'), utf8('a: 生产'), rulesIn(fromGbk))).toMatchObject([
    difference,
  ]);
  expect(previewOfValues(gbk('测试'), utf8('生产'), rulesIn(fromGbk).encodings)).toMatchObject(difference);
});
