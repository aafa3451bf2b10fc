import { gzipSync } from 'node:zlib';
import { stringify } from 'dot-properties';
import { dump } from 'js-yaml';
import { expect, test } from 'vitest';
import { prettyPrintValue } from '@/components/node/value/pretty-print';
import { spotOf } from '@/components/ui/found-text';
import { PatternMatcher } from '@/lib/data/parser-process/patterns';
import { replaceInValue } from '@/lib/data/parser-process/replace';
import { shapeOf } from '@/lib/data/formats/shape';
import { readers } from '../compare/generated/readers';
import { checkEncodings, checkReplacements, isFound } from './check-replacements';

const znode = (text: string) => ({
  path: '/a',
  data: Buffer.from(text),
  schema: null,
  encoding: 'utf-8' as const,
});
const patternOf = (wanted: string | RegExp) =>
  typeof wanted === 'string'
    ? ({ text: wanted, syntax: 'text', matchCase: false } as const)
    : ({ text: wanted.source, syntax: 'regex', matchCase: false } as const);

test.each<[string, string | RegExp, string, string]>([
  ['{"a": "\\u8ba2\\u5355 x"}', '订单', '发"货', '{"a": "\\u53d1\\"\\u8d27 x"}'],
  ['{"a": "\\u8ba2", "b": "订"}', '订', '发', '{"a": "\\u53d1", "b": "发"}'],
  ['\ufeff# \\u8BA2\r\n\\u8BA2=\\u8BA2', '订', '发', '\ufeff# \\u53D1\r\n\\u53D1=\\u53D1'],
  ['a=old-db\\:3306\nb=old-db:3306', 'old-db:3306', 'new:1', 'a=new\\:1\nb=new:1'],
  ['a=old-db\\:3306', 'old-db\\:3306', 'new\\:1', 'a=new\\:1'],
  ['a=old-db\\:3306', 'a=old-db:3306', 'a=new:1', 'a=new\\:1'],
  ['a=old-db\\:3306', /([\w-]+):(\d+)/, '$2:$1', 'a=3306\\:old-db'],
  ['a=old-db\\:3306', /old.*/, 'new\\:1', 'a=new\\:1'],
  ['a=x,\\\n  old', 'x,old', 'x,new', 'a=x,\\\n  new'],
  ['a=old\\:1', 'old', 'é', 'a=\\u00e9\\:1'],
  ['dir=C:\\temp\\old', 'temp', 'data', 'dir=C:\\data\\old'],
  ['{"u":"http:\\/\\/old?a\\u003d1"}', '//old?a=1', '//new/x?b=2', '{"u":"http:\\/\\/new\\/x?b\\u003d2"}'],
  ['{"a":"{\\"t\\":\\"\\u8ba2\\"}"}', '\\"订\\"', '\\"x\\"', '{"a":"{\\"t\\":\\"x\\"}"}'],
  ['{"port":80,"b":1}', '"port": 80', '"port": 81', '{"port":81,"b":1}'],
  ['{"a":"\\u5355","port":5355}', '5355', '1', '{"a":"\\u5355","port":1}'],
  ['{"a":"\\u5355"}', '5355', '1', 'escape'],
  ['{"a":"x\\"y"}', '"a":"x"y"', '"b":"y"x"', 'escape'],
  ['a: "\\u8BA2"\nb: \\u8BA2', '订', '😀', 'a: "\\U0001F600"\nb: \\u8BA2'],
  ["a: 'it''s'\nb: 1", "it's", "isn't", "a: 'isn''t'\nb: 1"],
  ['a: >\n  the old\n  host is\nb: 1', 'old host', 'new', 'a: >\n  the new is\nb: 1'],
  ['a: |\n  old\n  host\nb: 1', 'old host', 'new', 'a: |\n  old\n  host\nb: 1'],
])('in %j, replacing %s with %j gives %j', async (stored, wanted, replacement, expected) => {
  const result = await replaceInValue({ ...patternOf(wanted), replacement }, znode(stored), 1_000);
  expect('data' in result ? String(result.data) : result.skipped).toBe(expected);
  if (typeof wanted !== 'string') return;
  for (const data of [Buffer.from(stored), gzipSync(stored)])
    expect(await isFound(wanted, data)).toBe(expected !== stored);
});

test.each([
  ['{"a":"\\u8ba2\\n","b":"\\u8ba2"}', '订', 1, { line: 3, from: 8, to: 9 }],
  ['a=\\u8ba2\\n\nb=db\\:1', 'db:1', 2, { line: 2, from: 2, to: 7 }],
  ['{"a":1,"b":2}', '"b": 2', 1, { line: 3, from: 2, to: 8 }],
])('the editor can mark the last match in %j', async (stored, text, line, spot) => {
  const [result] = await new PatternMatcher({
    ...patternOf(text),
    places: ['value'],
    previews: true,
  }).matches([znode(stored)]);
  const match = result!.preview!.matches.at(-1)!;
  expect(match).toMatchObject({ line, groups: [text] });
  expect(spotOf(prettyPrintValue(shapeOf(stored), stored)!, match.anchor)).toEqual(spot);
});

const asciiJson = (value: unknown): string =>
  JSON.stringify(value).replace(
    /[=<'\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

test.each([
  ['json', (k: string) => asciiJson({ k }).replaceAll('/', '\\/')],
  ['yaml', (k: string) => dump({ k }, { lineWidth: 30 })],
  // This library breaks lines within escapes, and then misreads them. Java judges such lines in `interop/value-parsers`.
  ['properties', (k: string) => stringify({ k }, { lineWidth: 10_000 })],
] as const)('generated %s is found and replaced as it is read', { timeout: 3_600_000 }, (format, write) =>
  checkReplacements(write, readers[format]),
);

test.each([
  ['json', (k: string) => JSON.stringify({ k })],
  ['yaml', (k: string) => dump({ k }, { lineWidth: 30 })],
  ['properties', (k: string) => stringify({ k }, { lineWidth: 10_000, latin1: false })],
])('generated %s keeps its encoding', { timeout: 3_600_000 }, (_, write) => checkEncodings(write));
