import { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import {
  base64Lines,
  decodeText,
  differingSpan,
  encodeText,
  fromBase64,
  hexText,
  parseBase64,
  parseHex,
  sameBytes,
  toBase64,
} from '@/lib/data/values/bytes';
import { formatText } from '@/components/node/value/format-text';
import { lineEndings, lineSeparatorOf } from '@/components/node/value/line-separator';
import { openValue, shapeOf } from '@/components/node/value/open-value';
import { propertyLines } from '@/lib/base/properties';

const bytes = fc.uint8Array({ maxLength: 300 });
const awkwardText = fc
  .array(
    fc.oneof(
      fc.constantFrom('\r', '\n', '\r\n', '\uFEFF', '\u2028', '\u0085', '\0', '\t', 'é', '😀'),
      fc.string(),
    ),
  )
  .map((parts) => parts.join(''));

describe('bytes stay exact', () => {
  test('base64 and hex round trips return the same bytes', async () => {
    await fc.assert(
      fc.property(bytes, (value) => {
        expect(sameBytes(fromBase64(toBase64(value)), value)).toBe(true);
        expect(parseHex(hexText(value))).toEqual({ bytes: value });
        expect(parseBase64(base64Lines(value))).toEqual({ bytes: value });
        expect(toBase64(value)).toBe(Buffer.from(value).toString('base64'));
      }),
    );
  });

  test('bytes are offered as text only if the text encodes back to the same bytes', async () => {
    await fc.assert(
      fc.property(bytes, (value) => {
        const text = decodeText(value);
        if (text !== null) expect(sameBytes(encodeText(text), value)).toBe(true);
      }),
    );
    expect(decodeText(new Uint8Array([0xc3, 0x28]))).toBeNull();
    expect(decodeText(new Uint8Array([0xef, 0xbb, 0xbf, 0x61]))).toBe('\uFEFFa');
  });

  test('the editor state preserves CRLF, lone CR, mixed endings, BOM and control characters', async () => {
    await fc.assert(
      fc.property(awkwardText, (text) => {
        const state = EditorState.create({
          doc: text,
          extensions: EditorState.lineSeparator.of(lineSeparatorOf(text)),
        });
        expect(state.sliceDoc()).toBe(text);
      }),
      { numRuns: 500 },
    );
  });

  test('typing a line break into a CRLF document inserts CRLF, and into a CR document CR', () => {
    for (const [text, ending] of [
      ['a\r\nb', '\r\n'],
      ['a\rb', '\r'],
      ['a\nb', '\n'],
    ] as const) {
      const state = EditorState.create({
        doc: text,
        extensions: EditorState.lineSeparator.of(lineSeparatorOf(text)),
      });
      const after = state.update({ changes: { from: 1, insert: state.toText(`x${ending}`) } }).state;
      expect(after.sliceDoc()).toBe(`ax${ending}${text.slice(1)}`);
      expect(lineEndings(after.sliceDoc())).toBe(lineEndings(text));
    }
  });

  test('a compressed value decodes, and encodes back to its original bytes', async () => {
    await fc.assert(
      fc.property(bytes, async (value) => {
        const packed = new Uint8Array(gzipSync(value));
        const { layers, inner, pack } = await openValue(packed);
        expect(layers[0]).toBe('gzip');
        expect(sameBytes(pack!(inner), packed)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });

  test('the differing span covers exactly the bytes to replace', async () => {
    await fc.assert(
      fc.property(bytes, bytes, (before, after) => {
        const { prefix, suffix } = differingSpan(before, after);
        const rebuilt = [
          ...before.slice(0, prefix),
          ...after.slice(prefix, after.length - suffix),
          ...before.slice(before.length - suffix),
        ];
        expect(rebuilt).toEqual([...after]);
      }),
    );
    expect(differingSpan(new Uint8Array([1, 2, 3]), new Uint8Array([1, 9, 3]))).toMatchObject({
      prefix: 1,
      suffix: 1,
    });
  });

  test('invalid hex and base64 report the error position', () => {
    expect(parseHex('00 zz')).toEqual({ faultAt: 3 });
    expect(parseHex('00 1')).toEqual({ faultAt: 4 });
    expect(parseBase64('AA*=')).toEqual({ faultAt: 2 });
    expect(parseBase64('AAA')).toEqual({ faultAt: 3 });
  });
});

describe('format detection', () => {
  test.each([
    ['{"a": 1}', 'json'],
    ['\uFEFF[1, 2]', 'json'],
    ['{broken', 'text'],
    ['<?xml version="1.0"?>\n<a/>', 'xml'],
    ['<configuration><x>1</x></configuration>\n', 'xml'],
    ['a: 1\nb:\n  - 2\n', 'yaml'],
    ['---\nx', 'yaml'],
    ['tickTime=2000\ndataDir=/var\n', 'properties'],
    ['# comment\nkey = value', 'properties'],
    ['Note: one sentence', 'text'],
    ['plain words', 'text'],
    ['172.16.0.1:2181', 'text'],
    ['42', 'text'],
    ['a\0b', 'hex'],
  ])('detects %j as %s', (text, shape) => {
    expect(shapeOf(text)).toBe(shape);
  });

  test('shows invalid UTF-8 and damaged gzip as hex, and decompresses valid gzip', async () => {
    expect(await openValue(new Uint8Array([0xff, 0x00]))).toMatchObject({
      layers: [],
      shape: 'hex',
      text: null,
    });
    const zipped = new Uint8Array(gzipSync('{"a":1}'));
    expect(await openValue(zipped)).toMatchObject({ layers: ['gzip'], shape: 'json', text: '{"a":1}' });
    expect(await openValue(zipped, { raw: true })).toMatchObject({ layers: [], shape: 'hex' });
    const damaged = zipped.slice(0, zipped.length - 6);
    expect(await openValue(damaged)).toMatchObject({ layers: [], shape: 'hex' });
  });

  test('decodes base64 only if the result is readable text', async () => {
    const wrapped = encodeText(toBase64(encodeText('{"user": "operator"}')));
    expect(await openValue(wrapped)).toMatchObject({ layers: ['base64'], shape: 'json' });
    expect(await openValue(encodeText('abcdefghijklmnop'))).toMatchObject({
      layers: [],
      shape: 'text',
    });
    expect(await openValue(encodeText('aGk='))).toMatchObject({ layers: [] });
  });

  test('a value that decompresses beyond the size limit is shown undecoded', async () => {
    const bomb = new Uint8Array(gzipSync(Buffer.alloc(17 * 1_048_576)));
    expect(await openValue(bomb)).toMatchObject({ layers: [], shape: 'hex' });
  });
});

describe('formatting and checking', () => {
  test('formatting JSON keeps every digit and the line ending', async () => {
    const text = '{"id":144115218547277831123,"x":1.50}';
    const formatted = await formatText('json', text, '\r\n');
    expect(formatted).toContain('144115218547277831123');
    expect(formatted).toContain('1.50');
    expect(formatted).toContain('\r\n');
    expect(formatted.replace(/\s/g, '')).toBe(text);
  });

  test('formatting XML changes only the whitespace between elements', async () => {
    const text = fc.constantFrom(
      '',
      ' ',
      '\n  x\n',
      ' a ',
      '\u00a0',
      '&amp;',
      '<![CDATA[ <b> ]]>',
      'x <i>y</i> ',
    );
    const gap = fc.constantFrom('', ' ', '\n\t');
    // Each element is a pair: its source, and its source without whitespace between elements.
    const { element } = fc.letrec<{ element: [string, string] }>((tie) => ({
      element: fc.oneof(
        { maxDepth: 3 },
        text.map((content): [string, string] => [`<t k='>'>${content}</t>`, `<t k='>'>${content}</t>`]),
        fc
          .tuple(gap, fc.array(tie('element'), { minLength: 1, maxLength: 3 }))
          .map(([space, children]): [string, string] => [
            `<p>${space}${children.map(([source]) => source).join(space)}${space}</p>`,
            `<p>${children.map(([, dense]) => dense).join('')}</p>`,
          ]),
      ),
    }));
    const property = fc.property(element, async ([source, dense]) => {
      const formatted = await formatText('xml', source, '\r\n');
      expect(formatted.replace(/\r\n */g, '')).toBe(dense);
      expect(await formatText('xml', formatted, '\r\n')).toBe(formatted);
    });
    await fc.assert(property, { seed: 48, numRuns: 200 });
    await expect(formatText('xml', '<a><b></a>', '\n')).rejects.toThrow('</a> closes no element');
  });
});

describe('properties', () => {
  test('parses keys, separators, escapes and continued lines like java.util.Properties', () => {
    const text = '# note\na=1\nb : two\\\n   words\nc\\ d=\\u0041\\n\nempty=\n! also\nbare';
    expect(propertyLines(text)).toEqual([
      { key: 'a', value: '1', line: 2 },
      { key: 'b', value: 'twowords', line: 3 },
      { key: 'c d', value: 'A\n', line: 5 },
      { key: 'empty', value: '', line: 6 },
      { key: 'bare', value: '', line: 8 },
    ]);
    expect(shapeOf('a sentence, no pairs')).toBe('text');
  });
});
