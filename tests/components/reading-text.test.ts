import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { prettyPrintValue } from '@/components/node/value/pretty-print';
import { foldsOf } from '@/components/node/value/reader/folds';
import { piecesOf } from '@/components/node/value/reader/marks';
import { layOutJson } from '@/lib/data/values/layout';
import { meaningsIn } from '@/lib/data/values/meanings';

test('pretty-prints single-line JSON and keeps every digit', () => {
  const text =
    '{"id":144115218547277831123,"a":[],"b":{},"c":[1,{"d":"x, [y]"}],"e":"\\u7ef4\\u62a4 \\u0000"}';
  expect(prettyPrintValue('json', text)).toBe(
    [
      '{',
      '  "id": 144115218547277831123,',
      '  "a": [],',
      '  "b": {},',
      '  "c": [',
      '    1,',
      '    {',
      '      "d": "x, [y]"',
      '    }',
      '  ],',
      '  "e": "维护 \\u0000"',
      '}',
    ].join('\n'),
  );
  expect(prettyPrintValue('json', '{\n  "a": 1\n}')).toBeNull();
});

test('does not reformat invalid JSON', () => {
  for (const text of ['hello big world', '{"a": tru e}']) expect(prettyPrintValue('json', text)).toBeNull();
});

test('pretty-printing any JSON preserves its value', async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => {
      expect(JSON.parse(layOutJson(text)!)).toEqual(JSON.parse(text));
    }),
    { seed: 21 },
  );
});

test('does not pretty-print JSON with a string of many million characters', () => {
  expect(layOutJson(JSON.stringify('x'.repeat(16_000_000)))).toBeNull();
});

test('pretty-prints single-line XML, and keeps text on the line of its tags', () => {
  const text = '<?xml version="1.0"?><a b="c"><d>text</d><e/><f></f><!-- note --></a>';
  expect(prettyPrintValue('xml', text)).toBe(
    [
      '<?xml version="1.0"?>',
      '<a b="c">',
      '  <d>text</d>',
      '  <e/>',
      '  <f></f>',
      '  <!-- note -->',
      '</a>',
    ].join('\n'),
  );
});

test.each([
  [
    '<a><b>s3cret </b><c> </c><d>\u00a0x</d></a>',
    '<a>\n  <b>s3cret </b>\n  <c> </c>\n  <d>\u00a0x</d>\n</a>',
  ],
  ['<a><p>Hello <b>you</b> two</p></a>', '<a>\n  <p>Hello <b>you</b> two</p>\n</a>'],
  ['<a> <b/> <!-- c --> <b/> </a>', '<a>\n  <b/>\n  <!-- c -->\n  <b/>\n</a>'],
  ['<a><b><![CDATA[ x ]]> </b></a>', '<a>\n  <b><![CDATA[ x ]]> </b>\n</a>'],
])('indented XML keeps every space in text content: %j', (text, shown) => {
  expect(prettyPrintValue('xml', text)).toBe(shown);
});

test('decodes Unicode escapes in properties', () => {
  expect(prettyPrintValue('properties', 'a=Gr\\u00fc\\u00dfe\nb=\\\\u00fc')).toBe('a=Grüße\nb=\\\\u00fc');
});

test.each([
  ['[', 1_000_000],
  ['{"a":', 200_000],
  ['<a>', 300_000],
  ['<a ', 300_000],
  ['<!--', 250_000],
])('terminates on a long run of %s', (part, count) => {
  const text = part.repeat(count).slice(0, 1_000_000);
  prettyPrintValue('json', text);
  expect(prettyPrintValue('xml', text)).toBeNull();
  expect(foldsOf(text, 'json').size).toBe(0);
});

test('a fold spans from a block’s first line to its last', () => {
  const text = '{\n  "a": [\n    1\n  ],\n  "b": {"c": 1}\n}';
  expect([...foldsOf(text, 'json')]).toEqual([
    [1, 3],
    [0, 5],
  ]);
});

test('recognizes times, sizes and addresses, but not other numbers', () => {
  const kinds = (line: string) => meaningsIn(line).map(({ meaning }) => meaning);
  expect(kinds('"startTime": 1766489040000, "at": "2025-12-23T11:24:00Z"')).toEqual([
    { kind: 'time', at: 1_766_489_040_000 },
    { kind: 'time', at: 1_766_489_040_000 },
  ]);
  expect(kinds('created_at=1766489040')).toEqual([{ kind: 'time', at: 1_766_489_040_000 }]);
  expect(kinds('maxBytes: 1073741824')).toEqual([{ kind: 'size', bytes: 1_073_741_824 }]);
  expect(kinds('host=10.0.0.1:2181')).toEqual([{ kind: 'address', scope: 'private', service: 'ZooKeeper' }]);
  expect(kinds('id=1766489040, version 1.2.3.4.5, 300.1.1.1, port: 28080')).toEqual([]);
});

test('marks trailing and special spaces without changing the text', () => {
  const pieces = piecesOf([
    { text: 'port', kind: 'name' },
    { text: '=28080\u00a0x  ', kind: 'string' },
  ]);
  expect(pieces.map(({ text }) => text).join('')).toBe('port=28080\u00a0x  ');
  expect(pieces.filter(({ mark }) => mark?.what === 'blank').map(({ text }) => text)).toEqual([
    '\u00a0',
    '  ',
  ]);
});
