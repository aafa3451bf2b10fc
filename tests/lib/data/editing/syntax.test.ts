import { expect, test } from 'vitest';
import { checkSyntax } from '@/lib/data/editing/syntax/check';
import { shapeOf } from '@/lib/data/formats/shape';
import { Random } from '../../../sim/random';
import { randomSettings } from '../compare/generated/settings';
import { written } from '../compare/generated/writers';

test.each([
  ['json', '{\r\n"a": 1,\r\n}', '2:6 trailingComma ,'],
  ['json', '{"a": 1\n"b": 2}', '1:6 comma 1'],
  ['json', '\ufeff{"a": yes}', '1:7 needsQuotes yes'],
  ['json', "{'a': 1}", "1:1 wrongQuotes 'a'"],
  ['json', '{"a": [1}', '1:8 missing ]'],
  ['json', '{"a": [1]\n', '1:8 missing }'],
  ['json', '["C:\\dir"]', '1:1 escape "C:\\dir"'],
  ['json', '["a\n]', '1:1 openQuote "a'],
  ['json', '[01]', '1:2 number 1'],
  ['json', '[1，2]', '1:2 unexpected ，2'],
  ['json', '[\u00a0]', '1:1 unexpected U+00A0'],
  ['json', '[] // c', '1:3 comment // c'],
  ['json', '{"a": {"b": 1}, "b": ":", "\\u0061": 2}', '1:26 duplicateKey a'],
  ['json', '[{"a": "a"}, {"a": {"a": 1}}] ', null],
  ['properties', '\ufeffa=1\r\n# a=3\r\nb=\\\r\na=4\r\n  a : 2', '5:2 duplicateKey a'],
  ['properties', '[one]\na=1\n[two]\na=2', null],
  ['properties', 'dir=C:\\users', '1:0 escape dir'],
  ['yaml', 'a:\n\tb: 1', '2:0 tab U+0009'],
  ['yaml', 'a: "x\nb: 1\n', '1:3 openQuote "x'],
  ['yaml', 'a: 1\nb: [1\n', '2:4 missing ]'],
  ['yaml', 'a: 1\nb:2\n', '2:0 yamlColon b:2'],
  ['yaml', 'a: b: c', '1:3 nestedKey b'],
  ['yaml', 'a:\n    b: 1\n  c: 2', '3:0 indent  '],
  ['yaml', 'a: 1\na: 2', '2:0 duplicateKey a'],
  ['properties', 'a=1\n#---\na=2', null],
  ['yaml', 'a: x?y\nb: ["x?y", x?y]', '2:11 inBrackets x?y'],
  ['yaml', 'a: *x', '1:3 alias *x'],
  ['yaml', 'a: @x@', '1:3 reserved @'],
  ['xml', '<a>\n<b></a>', '2:3 wrongEndTag </b>'],
  ['xml', '<a><b/>', '1:0 openElement </a>'],
  ['xml', '<a b=1/>', '1:0 tag <'],
  ['xml', '<a b="1" b="2"/>', '1:9 duplicateAttribute b'],
  ['xml', '<a><!-- run --x --></a>', '1:12 unexpected --'],
  ['xml', '<a><!----><!-- - --></a>', null],
  ['xml', '<a>x]]></a>', '1:4 unexpected ]]>'],
  ['xml', '<a>x&y</a>', '1:4 entity &'],
  ['xml', '<a/>\n<b/>', '2:0 outsideRoot <b/>'],
  ['xml', '<!DOCTYPE a [<!ENTITY e "x">]><a>&e;<![CDATA[&<]]></a>', null],
  ['yaml', 'a: 1\rb: 2', null],
  ['json', '', null],
  ['text', '{', null],
])('%s %j: %s', async (shape, text, expected) => {
  const found = await checkSyntax(shape, text);
  expect(found && `${found.line}:${found.column} ${found.code} ${found.subject}`).toBe(expected);
});

test.each([
  ['json', '{"b": 0,\n"a": 1,\n"a": {"a": 2},\n"a": 3}'],
  ['yaml', 'b: 0\na: 1\n"a": {a: 2}\na: 3'],
  ['properties', 'b=0\r\na=1\r\n\\u0061=2\r\na=3'],
])('in %s, a repeated key is marked where it wins', async (shape, text) => {
  expect(await checkSyntax(shape, text)).toMatchObject({ code: 'duplicateKey', firstLine: 2, line: 4 });
});

test.each([
  ['yaml', 'configVersion: v3.0\nkey: org.shop.Orders\nconditions:\n - method=get => host=10.0.0.1\n...\n'],
  ['yaml', '# A tag rule\r\n---\r\nforce: true\r\n...\r\n'],
  ['yaml', '!!org.apache.dubbo.admin.model.store.TagRoute\nenabled: true\nforce: false\n'],
  ['yaml', 'a: 1\n---\norg.shop.Orders:1.0: [\n  x\n]\n'],
  ['properties', '\\u8BA2\\u5355=1\nhost\\:port=a'],
  ['properties', 'a=1\nb=2\nc: 3'],
  ['text', 'Note: see the runbook'],
  ['text', 'To be continued\n...'],
])('a value opens as %s: %j', (shape, text) => {
  expect(shapeOf(text)).toBe(shape);
});

test.each(['yaml', 'xml'] as const)('valid %s has no error', async (shape) => {
  for (let seed = 1; seed <= 100; seed += 1) {
    const random = new Random(seed);
    const text = written(shape, [randomSettings(random)], random, random);
    expect(await checkSyntax(shape, text), text).toBeNull();
  }
});

test('the check of long YAML can be cancelled', () =>
  expect(checkSyntax('yaml', '- 1\n'.repeat(5_000), AbortSignal.abort())).rejects.toThrow('aborted'));
