import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import {
  entryFormat,
  formatFor,
  loadFormat,
  readDocument,
  topOf,
  type FieldDocument,
  type FieldShape,
} from '@/lib/data/editing/fields/document';
import { lockOf } from '@/lib/data/editing/fields/entry-edits';
import {
  addTo,
  editTree,
  formOf,
  refusedField,
  setKey,
  setType,
  setValue,
  withDocument,
  type FieldForm,
} from '@/lib/data/editing/fields/form';
import { matchesOf, rowsOf, visibleRows } from '@/lib/data/editing/fields/rows';
import { makeCollection, removeField } from '@/lib/data/editing/fields/tree-edits';

async function open(shape: FieldShape, text: string, path = ''): Promise<FieldForm> {
  const document = readDocument(formatFor(await loadFormat(shape), text, path), text);
  if ('reason' in document) throw new Error(document.reason);
  return formOf(document);
}

const at = ({ document }: FieldForm, name: string) =>
  name === '' ? topOf(document) : rowsOf(document).find((row) => row.name === name)!;

test.each<[FieldShape, string, string, string]>([
  ['json', '{"a" : 1.0,"b":1E3}', '9007199254740993', '{"a" : 9007199254740993,"b":1E3}'],
  ['json', '{"a":"x"}', '5', '{"a":"5"}'],
  ['json', '{"a":"\\u4E2D\\/x"}', '中/y/文', '{"a":"\\u4E2D\\/y\\/\\u6587"}'],
  ['json', '{"a":"😀"}', '😁', '{"a":"😁"}'],
  ['yaml', 'a: 30s # c\r\n', '60s', 'a: 60s # c\r\n'],
  ['yaml', 'a: se', 'no', 'a: "no"'],
  ['yaml', 'a: x', 'x #y', 'a: "x #y"'],
  ['yaml', '{a: x}', 'x?y', '{a: "x?y"}'],
  ['yaml', 'a: x', 'x?y', 'a: x?y'],
  ['yaml', 'a: 09:30', '10:30', 'a: "10:30"'],
  ['yaml', 'a: 1_000', '012', 'a: "012"'],
  ['yaml', 'a: 2024-01-30', '2024-02-29', 'a: 2024-02-29'],
  ['yaml', 'a: 2024-01-30', '2024-02-30', 'a: "2024-02-30"'],
  ['yaml', 'a: "\\u4e2d"', '😀', 'a: "\\U0001f600"'],
  ['yaml', 'a: yes', 'no', 'a: no'],
  ['yaml', 'a: 0755', '0644', 'a: 0644'],
  ['yaml', "a: 'x'", "it's", "a: 'it''s'"],
  ['yaml', '{a: x}', 'x,y', '{a: "x,y"}'],
  ['yaml', 'a: # c\nb: 1', 'x', 'a: x # c\nb: 1'],
  ['yaml', 'a:\nb: 1', '2', 'a: 2\nb: 1'],
  ['yaml', 'a: | # c\r\n  x\r\nb: 1', 'x\ny\n', 'a: | # c\r\n  x\r\n  y\r\nb: 1'],
  ['yaml', 'a: | # c\n  x\nb: 1', '', 'a: "" # c\nb: 1'],
  ['yaml', 'a: >-\n  one two\n  three\n', 'one 2 three', 'a: >-\n  one 2\n  three\n'],
  ['properties', 'a = x\\:1,\\\n  y\\:2\n', 'x:1,y:3', 'a = x\\:1,\\\n  y\\:3\n'],
  ['properties', 'a: x', ' C:\\中', 'a: \\ C:\\\\\\u4e2d'],
  ['properties', 'a=中', '中文', 'a=中文'],
  ['properties', 'a\nb=1', 'x', 'a=x\nb=1'],
  ['properties', 'a x', '=', 'a \\='],
])('in %s %j, sets the value to %j and keeps the formatting', async (shape, text, value, expected) => {
  const form = await open(shape, text);
  const row = at(form, 'a');
  const edited = setValue(form, row, value);
  expect(edited.text).toBe(expected);
  expect(setValue(edited, row, row.field.text).text).toBe(text);
});

test.each<[FieldShape, string, string, string | undefined]>([
  ['json', '{"a":1,"b":2}', 'a', '{"b":2}'],
  ['json', '{\n  "a": 1\n}', 'a', '{}'],
  ['json', '{\n  "a": 1, // of a\n  "b": 2 // of b\n}', 'b', '{\n  "a": 1 // of a\n}'],
  ['yaml', 'a: 1 # of a\n\n# of b\nb: 2\n', 'a', '\n# of b\nb: 2\n'],
  ['yaml', 'a: 1 # of a\r\nb: 2', 'b', 'a: 1 # of a'],
  ['yaml', '- a: 1\n  b: 2\n', '[0].a', '- b: 2\n'],
  ['yaml', 'a:\n- 1\nb: 2', 'a[0]', 'a: []\nb: 2'],
  ['yaml', 'a:\nb:\n\nc: 1', 'b', 'a:\n\nc: 1'],
  ['yaml', 'a: |\n  x\nb: 1', 'b', 'a: |\n  x\n'],
  ['yaml', 'a: &x 1\nb: *x', 'a', undefined],
  ['properties', 'a=1,\\\n 2\n# of b\nb=2', 'a', '# of b\nb=2'],
  ['properties', 'a=1\n', 'a', ''],
])('in %s %j, removes the field %s if that is safe', async (shape, text, name, expected) => {
  const form = await open(shape, text);
  expect(editTree(form, at(form, name), removeField)?.text).toBe(expected);
});

test.each<[FieldShape, string, string, string | undefined]>([
  ['json', '{"a":1}', '', '{"a":1,"key":"x"}'],
  ['json', '{\r\n\t"a" : {}\r\n}', 'a', '{\r\n\t"a" : {\r\n\t\t"key" : "x"\r\n\t}\r\n}'],
  ['json', '{\n "key": 1 // c\n}', '', '{\n "key": 1, // c\n "key2": "x"\n}'],
  ['yaml', "a:\n    b: 'y' # c\nd: 1", 'a', "a:\n    b: 'y' # c\n    key: 'x'\nd: 1"],
  ['yaml', 'a:\n-   y\n', 'a', 'a:\n-   y\n-   x\n'],
  ['yaml', 'a:\n  b: 1\n', '', 'a:\n  b: 1\nkey: x\n'],
  ['yaml', '- a: 1\n  b: 2\n', '', '- a: 1\n  b: 2\n- a: 1\n  b: 2\n'],
  ['yaml', 'a: |\n  x', '', undefined],
  ['properties', 'a = 1\r\n', '', 'a = 1\r\nkey = x\r\n'],
  ['properties', '# c', '', '# c\nkey=x'],
  ['properties', 'a=1\\', '', undefined],
])(
  'in %s %j, adds a field in the style of its siblings if that is safe',
  async (shape, text, name, expected) => {
    const form = await open(shape, text);
    const result = addTo(form, at(form, name));
    const row = result && rowsOf(result.form.document).find(({ field }) => field === result.added);
    expect((row?.field.kind === 'scalar' ? setValue(result!.form, row, 'x') : result?.form)?.text).toBe(
      expected,
    );
  },
);

test('a type changes only on request or with a warning that survives other edits', async () => {
  const form = await open('json', '{"a":null,"b":1}');
  expect(setType(form, at(form, 'b'), 'text').text).toBe('{"a":null,"b":"1"}');
  expect(
    editTree(form, at(form, 'a'), (document, node) => makeCollection(document, node, 'list'))?.text,
  ).toBe('{"a":[],"b":1}');
  const next = editTree(setValue(form, at(form, 'b'), '1x'), at(form, 'a'), removeField)!;
  expect(next.text).toBe('{"b":"1x"}');
  expect(next.inputs.get(at(next, 'b').field)).toMatchObject({ wanted: 'number', type: 'text' });
  expect(setValue(next, at(next, 'b'), '12').text).toBe('{"b":12}');
});

test('does not write a duplicate key to the text', async () => {
  const form = await open('yaml', 'a: 1\nb: 2');
  const row = at(form, 'b');
  const taken = setKey(form, row, 'a');
  expect([taken.text, refusedField(taken)]).toEqual([form.text, row.field]);
  const free = setKey(taken, row, 'a: b');
  expect([free.text, refusedField(free)]).toEqual(['a: 1\n"a: b": 2', undefined]);
});

test('a key with an anchor is not renamed, because its aliases would change', async () => {
  const form = await open('yaml', '&x a: 1\nb: *x');
  expect(setKey(form, at(form, 'a'), 'c').text).toBe(form.text);
});

test('values that a form cannot edit exactly are locked', async () => {
  const { document } = await open(
    'yaml',
    `a: &x [1]\nb: *x\nc: !!str 1\nd: "\\r"\ne: ${'x'.repeat(20_001)}\nf: "!"`,
  );
  expect(rowsOf(document).map((row) => lockOf(document, row))).toEqual([
    ...Array(4).fill('shared'),
    'tagged',
    'carriageReturn',
    'tooLong',
    null,
  ]);
});

test.each<[string, FieldShape, string]>([
  ['duplicateKey', 'json', '{"a":1,"a":2}'],
  ['duplicateKey', 'properties', 'a=1\na=2'],
  ['noFields', 'json', '{"a":'],
  ['noFields', 'properties', 'a.b=C:\\users'],
  ['ambiguous', 'yaml', '[a]: 1'],
  ['tooDeep', 'json', '['.repeat(50_000) + ']'.repeat(50_000)],
  ['tooLarge', 'yaml', '- 1\n'.repeat(40_000)],
])('reports %s for %s', (reason, shape, text) => expect(open(shape, text)).rejects.toThrow(reason));

test('the filter finds names and values, and shows their ancestors', async () => {
  const form = await open('json', '{"r":[{"to":"A"},{"to":"b"}],"z":1}');
  const rows = rowsOf(form.document);
  const found = (filter: string) =>
    visibleRows(rows, new Set(), matchesOf(rows, form.inputs, filter).fields).map(({ name }) => name);
  expect(found('a')).toEqual(['r', 'r[0]', 'r[0].to']);
  expect(found('r[1]')).toEqual(['r', 'r[1]', 'r[1].to']);
  expect(visibleRows(rows, new Set([rows[0]!.field]), undefined).map(({ name }) => name)).toEqual(['r', 'z']);
});

test('a .env file’s values are shown and written without Java’s escapes', async () => {
  const form = await open('properties', 'DIR=C:\\data\nNAME="x"\n', '/app/.env');
  expect(rowsOf(form.document).map(({ field }) => field.text)).toEqual(['C:\\data', 'x']);
  for (const value of ['订单', 'D:\\temp', '=1', '', ' a', 'D:\\', 'a #9', 'a"b', 'a\nB=1'])
    expect(parseEnv(setValue(form, at(form, 'DIR'), value).text)).toEqual({ DIR: value, NAME: 'x' });
  expect(setValue(form, at(form, 'NAME'), 'a"b').text).toBe("DIR=C:\\data\nNAME='a\"b'\n");
  expect(refusedField(setValue(form, at(form, 'DIR'), 'a #\\'))?.name).toBe('DIR');
});

test('a new variable is exported like the others', async () => {
  const form = await open('properties', '# The port\nexport PORT=1 # tcp\n');
  expect(rowsOf(form.document)[0]!.comment).toBe('The port');
  const added = addTo(form, topOf(form.document))!.form;
  expect(setKey(added, at(added, 'key'), 'HOST').text).toBe(
    '# The port\nexport PORT=1 # tcp\nexport HOST=\n',
  );
});

test('a text that could be either format asks only about values that they spell differently', async () => {
  const form = await open('properties', 'USER=old\nhttp_proxy=x\nQUOTED="a"\n');
  expect(lockOf(form.document, at(form, 'QUOTED'))).toBe('twoReadings');
  const harmless = setValue(form, at(form, 'http_proxy'), 'http://proxy:3128/?a=b c');
  expect(refusedField(harmless)).toBeUndefined();
  const asking = setValue(harmless, at(form, 'USER'), 'DOM\\订 #1');
  expect(refusedField(asking)?.name).toBe('USER');
  const answered = (['properties', 'env'] as const).map((name) =>
    withDocument(asking, readDocument(entryFormat(name), form.text) as FieldDocument),
  );
  expect(answered.map(refusedField)).toEqual([undefined, undefined]);
  const rest = '\nhttp_proxy=http://proxy:3128/?a=b c\nQUOTED="a"\n';
  expect(answered.map(({ text }) => text)).toEqual([
    `USER=DOM\\\\\\u8ba2 #1${rest}`,
    `USER='DOM\\订 #1'${rest}`,
  ]);
});
