import { expect, test } from 'vitest';
import { isSameValue } from '@/lib/data/compare/contents';
import { compareRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import type { WriteOptions } from '@/lib/data/formats/write/misread';
import { replaceInValue } from '@/lib/data/parser-process/replace';
import { isFound } from './check-replacements';

/** The exact bytes that a replacement and a sync write, and what their reviews say. */

const { raw } = String;
type Outcome = [text: string, ...readings: (string | null)[]];

function outcomeOf(result: {
  data: Buffer | null;
  misread?: { reads: string | null; dotenv?: string | null } | null;
}): Outcome {
  const { reads, dotenv } = result.misread ?? {};
  return [String(result.data), ...[reads, dotenv].filter((one) => one !== undefined)];
}

async function replaced(stored: string, text: string, replacement: string, options: WriteOptions = {}) {
  const wanted = { text, replacement, syntax: 'text', matchCase: true, ...options } as const;
  const result = await replaceInValue(
    wanted,
    { path: '/a', data: Buffer.from(stored), schema: null, encoding: 'utf-8' as const },
    1e6,
  );
  return 'skipped' in result ? [result.skipped] : outcomeOf(result);
}

function synced(stored: string, rule: string, options: WriteOptions = {}) {
  const result = syncedValue(Buffer.from(stored), null, compareRules([], [rule], options).forValue('/a'));
  return typeof result === 'string' ? [result] : outcomeOf(result);
}

test.each<[stored: string, typed: string, ...Outcome]>([
  ['k: old', 'new', 'k: new'],
  ['k: old', '!qwe123', 'k: "!qwe123"'],
  ['k: old # c', '0123456', 'k: "0123456" # c'],
  ['k: old', '{noop}x', 'k: "{noop}x"'],
  ['k: old', '[::1]', 'k: "[::1]"'],
  ['k: old', '123456', 'k: 123456', '123456'],
  ['k: old', '"1.10"', 'k: "1.10"', '1.10'],
  ['k: old', '[a, b]', 'k: [a, b]', null],
  ['k: old', 'a\nl: b', 'k: a\nl: b', null],
  ['k: a-old-b', '"x"', 'k: a-"x"-b'],
  ['old: 1\nk: 2', '#old', '#old: 1\nk: 2'],
  ['k: 1 # old', 'a: "b', 'k: 1 # a: "b'],
  ["k: 'old'", "it's", "k: 'it''s'"],
  ["k: 'old'", "it''s", "k: 'it''s'", "it's"],
  ['k: "old"', raw`a\tb`, raw`k: "a\tb"`, 'a\tb'],
  ['k: "old"', raw`DOM\bob`, raw`k: "DOM\\bob"`],
  ['k: |\n  old\n', 'a\nb', 'k: |\n  a\n  b\n'],
  ['k: old\nk: 2', 'no', 'k: "no"\nk: 2'],
  ['to: old\nsubject: re: x', 'no', 'to: no\nsubject: re: x', 'false'],
  ['{"k":"old"}', 'a"b', raw`{"k":"a\"b"}`],
  ['{"k":"old"}', raw`a\"b`, raw`{"k":"a\"b"}`, 'a"b'],
  ['["old"]', 'a", "b', '["a", "b"]', null],
  ['a.b=old', '订', raw`a.b=\u8ba2`],
  ['a.b=old\nc=单', '订', 'a.b=订\nc=单'],
  ['a.b=old', raw`DOM\svc`, raw`a.b=DOM\\svc`],
  ['a.b=old', raw`db\:3306`, raw`a.b=db\:3306`, 'db:3306'],
  ['a.b=old', ' x', raw`a.b=\ x`],
  ['# old\na.b=1', '订', '# 订\na.b=1'],
  ['old.b=1', '#old', '#old.b=1'],
  ['export A=old', 'Xk3 #9', "export A='Xk3 #9'"],
  ['export A="old"', 'a"b', `export A='a"b'`],
  ['export A=old', '-Xmx2g -Xms2g', "export A='-Xmx2g -Xms2g'"],
  ['export A=old', 'pa$$word', "export A='pa$$word'"],
  ['export A=$PATH:old', '/my bin', 'export A="$PATH:/my bin"'],
  ['export A="$HOME/old"', 'a"b', raw`export A="$HOME/a\"b"`],
  ['export A=$(cat old)', '/a/b c', 'export A=$(cat /a/b c)'],
  ['redis://:old@h:6379/0', 'p@ss/1#', 'redis://:p@ss/1#@h:6379/0', 'p'],
  ['redis://:pw@old/0', 'h/1', 'redis://:pw@h/1/0'],
  ['a%3A%2F%2Fb%3Fc%3Dold', '1&retries=0', 'a%3A%2F%2Fb%3Fc%3D1%26retries%3D0'],
  ['A=old', 'a b', 'A=a b'],
  ['A=old', raw`DOM\svc`, raw`A=DOM\svc`, 'DOMsvc', raw`DOM\svc`],
  ['A=old', 'Xk3 #9', 'A=Xk3 #9', 'Xk3 #9', 'Xk3'],
  ['<a b="old">old</a>', '"<&', '<a b="&quot;&lt;&amp;">"&lt;&amp;</a>'],
  ['<a>old</a>', 'a&amp;b', '<a>a&amp;b</a>', 'a&b'],
  ['<a><![CDATA[old]]></a>', '<&', '<a><![CDATA[<&]]></a>'],
  ['<p>old<br></p>', 'a&b', '<p>a&b<br></p>', null],
  ['use old', '"a\\b" &%', 'use "a\\b" &%'],
  ['jdbc%3A%2F%2Fold%2Fa', 'a&b 100%', 'jdbc%3A%2F%2Fa%26b%20100%25%2Fa'],
  ['jdbc%3A%2F%2Fold%2Fa', 'a%3A1', 'jdbc%3A%2F%2Fa%3A1%2Fa', 'a:1'],
  ['a://b/c?pw=old&d=1', 'a&b', 'a://b/c?pw=a&b&d=1', 'a'],
  ['a://b/c?pw=old&d=1', 'a&ssl=false', 'a://b/c?pw=a&ssl=false&d=1'],
  ['%d %-5level old', '100% a', '%d %-5level 100% a'],
])('in %j, %j gives %j', async (stored, typed, ...expected) => {
  expect(await replaced(stored, 'old', typed)).toEqual(expected);
  const written = synced(stored, `old=${typed}`);
  // A sync leaves out a value that it would break.
  if (written[0] !== 'substitution' || expected.length === 1) expect(written).toEqual(expected);
});

test.each<[string, string, WriteOptions, ...Outcome]>([
  ['k: old', '"1.10"', { escapes: 'always' }, raw`k: "\"1.10\""`],
  ['k: old', '123456', { escapes: 'always' }, 'k: "123456"'],
  ['k: old', '0123456', { escapes: 'never' }, 'k: 0123456', '42798'],
  ['k: old', '&Xk3p9', { escapes: 'never' }, 'k: &Xk3p9', 'null'],
  ['a.b=old', '订', { escapes: 'never' }, 'a.b=订', 'è®¢'],
  ['a://b?pw=old', 'a&b', { escapes: 'always' }, 'a://b?pw=a%26b'],
  ['a://u:old@h', 'p@/', { escapes: 'always' }, 'a://u:p%40%2F@h'],
  ['A=old', raw`DOM\svc`, { keyValueFormat: 'properties' }, raw`A=DOM\\svc`],
  ['a=old', 'Xk3 #9', { keyValueFormat: 'env' }, "a='Xk3 #9'"],
  ['a.b=old', '订', { keyValueFormat: 'env' }, raw`a.b=\u8ba2`],
])('in %j, %j with %j gives %j', async (stored, typed, options, ...expected) => {
  expect(await replaced(stored, 'old', typed, options)).toEqual(expected);
  expect(synced(stored, `old=${typed}`, options)).toEqual(expected);
});

test('without an answer, each keeps its released choice for names in lower case, and says so', async () => {
  expect(await replaced('a=old', 'old', '订')).toEqual(['a=订', 'è®¢', '订']);
  expect(synced('a=old', 'old=订')).toEqual([raw`a=\u8ba2`, '订', raw`\u8ba2`]);
});

test.each<[string, string, string, ...Outcome]>([
  ['pw: old', 'pw: old', 'pw: 0123456', 'pw: 0123456', '42798'],
  ['pw: old', 'pw: old', 'pw: "0123456"', 'pw: "0123456"'],
  ['a.b=c://d?pw=old&x=1', 'pw=old', 'pw=Ab&9#x', 'a.b=c://d?pw=Ab&9#x&x=1', 'Ab'],
  ['a.b=c://d?ssl=false', 'ssl=false', 'ssl=true&tz=UTC', 'a.b=c://d?ssl=true&tz=UTC'],
  ['timeout: 30s', '30s', '3000', 'timeout: 3000'],
  ['port: ${PORT}', '${PORT}', '8080', 'port: 8080'],
  ['port: 80', '80', '8080', 'port: 8080'],
  ['mode: 0755', '0755', '0644', 'mode: 0644'],
  ['version: 1.9', '1.9', '1.10', 'version: 1.10', '1.1'],
  ['{"port":80}', '80', '81', '{"port":81}'],
])('in %j, replacing %j with %j gives %j', async (stored, text, typed, ...expected) =>
  expect(await replaced(stored, text, typed)).toEqual(expected),
);

test.each([
  ['jdbc%3A%2F%2Fold-db%3A3306%2Fa', 'old-db:3306', 'new:1/b', 'jdbc%3A%2F%2Fnew%3A1%2Fb%2Fa'],
  [
    '{"a":"old-db:3306","b":"x\\u003dold-db%3a3306"}',
    'old-db:3306',
    'new:1',
    '{"a":"new:1","b":"x\\u003dnew%3A1"}',
  ],
  ['a://b?tz=Asia%2FShanghai&c=1', 'tz=Asia/Shanghai', 'zone=Etc/UTC', 'a://b?zone=Etc%2FUTC&c=1'],
  ['a.b=%E8%AE%A2%E5%8D%95+x', '订单 x', '发 y', 'a.b=%E5%8F%91+y'],
  ['a=b%3Dc&d=1', 'a=b=c', 'x=y=z', 'escape'],
  ['a%20b', '20', '30', 'escape'],
])('URL-encoded text in %j is found as %j', async (stored, text, typed, expected) => {
  expect(await isFound(text, Buffer.from(stored))).toBe(true);
  expect(await replaced(stored, text, typed)).toEqual([expected]);
});

test.each<[string, string, string, WriteOptions, boolean]>([
  ['k: old', 'old=no', 'k: no', {}, true],
  ['k: old', 'old=no', 'k: no', { escapes: 'always' }, false],
  ['k: old', 'old="1.10"', 'k: "1.10"', {}, true],
  ['k: old', 'old="1.10"', raw`k: "\"1.10\""`, {}, false],
  ['A=old', 'old=a #b', "A='a #b'", {}, true],
  ['A=old', raw`old=a\b`, raw`A=a\\b`, {}, true],
])('%j with the rule %j equals %j, with %j: %s', (left, rule, right, options, isSame) =>
  expect(
    isSameValue(Buffer.from(left), Buffer.from(right), compareRules([], [rule], options).forValue('/a')),
  ).toBe(isSame),
);
