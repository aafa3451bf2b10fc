import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkSyntax } from '@/lib/data/editing/syntax/check';
import { valuePreview } from '@/lib/data/formats/change-preview';
import { formatOf } from '@/lib/data/formats/detect';
import { readJson } from '@/lib/data/formats/read/json';
import { shapeOf, syntaxFor } from '@/lib/data/formats/shape';
import { StoredText } from '@/lib/data/formats/stored-text';
import { structureOf } from '@/lib/data/formats/structure';
import { encodeText } from '@/lib/data/values/bytes';

test.each([
  ['json', '{"a": 1}'],
  ['json', '// pool\n{"a": 1, /* b */ "b": [2,],}'],
  ['json', '[1, 2]'],
  ['yaml', 'pool: 1'],
  ['yaml', '- 1\n- b'],
  ['yaml', '\ufeff# a\r\n名称: 1\r\nb: 2\r\n'],
  ['properties', '名称=订单\nb=1'],
  ['properties', 'db.pool=1'],
  ['properties', 'a=1\nb: 2'],
  ['properties', 'URL=db\\:1'],
  ['properties', 'a=1,\\\n  2'],
  ['env', 'export A=1\nB=2'],
  ['env', 'A=1\nKEY="-----BEGIN\nabc\n-----END"\n'],
  ['keyValue', 'A=1\nB="x"'],
  ['keyValue', 'url=jdbc:mysql://db/a?b=1&c=2\nuser=app'],
  [null, 'Note: see 1 runbook'],
  [null, '[INFO] 1, started [main]'],
  [null, '[::1]'],
  [null, '{a=1, b=2}'],
  [null, '10.0.0.1:2181'],
  [null, 'a=1&b=2'],
  [null, 'dubbo://host:20880/Orders?a=1'],
  [null, '[db]\nhost=a\nport=1'],
])('the editor, the search, comparisons and previews all read %s in %j', (format, text) => {
  expect(formatOf(text)).toBe(format);
  expect(new StoredText(text).format).toBe(format);
  expect(shapeOf(text)).toBe(format === 'env' || format === 'keyValue' ? 'properties' : (format ?? 'text'));
  expect(structureOf(text.replace('\ufeff', '')) !== null).toBe(format !== null);
  const { field } = valuePreview(encodeText(text), encodeText(text.replace('1', '7')));
  expect(field !== undefined).toBe(format !== null);
});

test.each([
  ['/app/.env', 'a.b=1', 'env'],
  ['/app/.env.prod', 'a=1', 'env'],
  ['/app/db.env', 'a=1', 'env'],
  ['/app/db.properties', 'A=1', 'properties'],
  ['/app/db.properties', 'a: 1\nb: 2', 'properties'],
  ['/app/db.toml', "db.name = 'a'", 'keyValue'],
  ['/app/env', 'A=1', 'keyValue'],
  ['/app.env/db', 'A=1', 'keyValue'],
  ['/app/spring.env', 'prod', null],
  ['/app/db.env', '{"a":1}', 'json'],
])('%s with %j is %s', (path, text, format) => expect(formatOf(text, path)).toBe(format));

test('comments are an error only in JSON that had none', async () => {
  const problem = async (old: string, text: string) =>
    (await checkSyntax(syntaxFor('json', old), text))?.code;
  expect(await problem('{"a":1}', '{"a":2} // b')).toBe('comment');
  expect(await problem('{"a":1} // b', '{"a":2} // b')).toBeUndefined();
  expect(await problem('{"a":1} // b', '{"a":2 // b')).toBe('missing');
});

test('any text is detected and read without an error, and JSON as JSON.parse reads it', async () => {
  const pieces = fc.constantFrom(...'{}[]",:=\\/*#\n \'a1<>-', 'export ', '//', '"a"', '\r\n');
  await fc.assert(
    fc.property(fc.array(pieces, { maxLength: 12 }), (parts) => {
      const text = parts.join('');
      structureOf(text);
      valuePreview(encodeText(text), encodeText(`${text}1`));
    }),
    { seed: 1, numRuns: 5_000 },
  );
  type Tree = NonNullable<ReturnType<typeof readJson>>['documents'][number];
  const plain = ({ kind, children, meaning }: Tree): unknown =>
    kind === 'scalar'
      ? JSON.parse(meaning)
      : kind === 'list'
        ? children.map(plain)
        : Object.fromEntries(children.map((one) => [one.name, plain(one)]));
  await fc.assert(
    fc.property(fc.jsonValue(), fc.nat(2), (value, indent) => {
      const text = JSON.stringify([value], null, indent);
      for (const source of [text, `/* " */${text.slice(0, -1)}, // ]\n]`])
        expect(JSON.stringify(plain(readJson(source)!.documents[0]!))).toBe(JSON.stringify(JSON.parse(text)));
    }),
    { seed: 1 },
  );
});

test('a million blank lines or open quotes do not stop the detector', () => {
  for (const unit of ['\n', 'b="\n', '#\\'])
    expect(formatOf(`a=1\n${unit.repeat(1_000_000)}\nA=1`)).not.toBeNull();
});
