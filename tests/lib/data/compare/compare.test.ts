import { expect, test } from 'vitest';
import { isSameAcl, isSameKind, isSameValue } from '@/lib/data/compare/contents';
import { fieldDifferences } from '@/lib/data/compare/field-differences';
import { compareRules, RuleError } from '@/lib/data/compare/rules';

/** Comparison of two values by meaning, and the ignore and substitution rules. */

const bytesOf = (text: string | null) => (text === null ? null : Buffer.from(text));
const none = compareRules([], []);
const isEqual = (left: string | null, right: string | null, rules = none) =>
  isSameValue(bytesOf(left), bytesOf(right), rules.forValue('/app/db'));

test.each([
  ['whitespace and the order of keys', '{"a":1,"b":[1,2]}', '{\n  "b": [1, 2],\n  "a": 1\n}'],
  ['YAML comments', 'a: 1 # one\nb: x\n', 'b: x\na: 1\n'],
  ['the order of properties', '# old\na=1\nb = 2\n', 'b=2\na=1'],
  [
    'whitespace, comments and attribute order in XML',
    '<a y="2" x="1"><!-- old --><b>1</b>\n</a>',
    '<a x="1" y=\'2\'><b>1</b></a>',
  ],
  ['quotes around a YAML word', 'a: x', 'a: "x"'],
])('ignores %s', (_, left, right) => expect(isEqual(left, right)).toBe(true));

test.each([
  ['the order of a list', '[1,2]', '[2,1]'],
  ['64-bit numbers', '{"id":9007199254740993}', '{"id":9007199254740992}'],
  ['a number and its text', '{"a":1}', '{"a":"1"}'],
  ['whitespace in plain text', 'one  two', 'one two'],
  ['lines of plain text', 'one\ntwo', 'one two'],
  ['a key that one side lacks', 'a=1', 'a=1\nb=2'],
  ['the order of XML elements of one name', '<a><b>1</b><b>2</b></a>', '<a><b>2</b><b>1</b></a>'],
  ['XML that is not closed', '<a><b></a>', '<a><b ></a>'],
  ['the same data as JSON and as YAML', '{"a":{"b":true}}', 'a:\n  b: true\n'],
  ['null data and empty data', '', null],
  ['a trailing comma', '{"a":1}', '{"a":1,}'],
  ['comments that make JSON invalid', '{"a":1}', '{"a":1} // one'],
  ['a byte order mark', '{"a":1}', '\ufeff{"a":1}'],
  ['the digits of a number', '{"a":1.10}', '{"a":1.1}'],
  ['64-bit numbers in YAML', 'id: 9007199254740993', 'id: 9007199254740992'],
  ['quotes around a word that YAML 1.1 converts', 'a: no', 'a: "no"'],
  ['colors that YAML takes for comments', 'a: #fff', 'a: #000'],
  ['duplicate keys', '{"a":1,"a":2}', '{"a":2}'],
  ['backslashes that only Java drops', 'dir=C:\\data', 'dir=C:data'],
  ['whitespace in the text of an element', '<a><b>1</b></a>', '<a><b> 1</b></a>'],
  ['the position of text among elements', '<p>a<b/>c</p>', '<p>ac<b/></p>'],
  ['an ampersand that is not escaped', '<a>x&amp;y</a>', '<a>x&y</a>'],
  ['processing instructions', '<?use a?><a/>', '<?use b?><a/>'],
])('detects a difference in %s', (_, left, right) => expect(isEqual(left, right)).toBe(false));

test('substitution and ignore rules hide only the differences that they cover', () => {
  const rules = compareRules(['/app/*#$.host', '#$.nodes[*].port'], ['dev-db=prod-db']);
  const left = '{"host":"a","url":"jdbc:dev-db","nodes":[{"port":1,"id":7}]}';
  expect(isEqual(left, '{"host":"b","url":"jdbc:prod-db","nodes":[{"port":2,"id":7}]}', rules)).toBe(true);
  expect(isEqual(left, '{"host":"b","url":"jdbc:prod-db","nodes":[{"port":2,"id":8}]}', rules)).toBe(false);
});

test('a pattern is literal except for * and **, and invalid rules are rejected', () => {
  const matches = (pattern: string, ...paths: string[]) =>
    paths.map((path: string) => compareRules([pattern], []).ignores(path));
  expect(matches('/app/*/host', '/app/a/host', '/app/host', '/app/a/b/host')).toEqual([true, false, false]);
  expect(matches('/app/**', '/app', '/app/a/b', '/apple')).toEqual([true, true, false]);
  for (const wrong of ['app', '/a#b.c', '/a#$', '/a/x*', '/a//b', ''])
    expect(() => compareRules([wrong], [])).toThrow(RuleError);
  expect(() => compareRules([], ['dev-db'])).toThrow('dev-db must be LEFT=RIGHT');
  expect(() => compareRules([], ['/db#$.pool=5=20'])).toThrow('must be FIELD: LEFT=RIGHT');
});

test('compares ACLs in any order, and znode types only if both sides have one', () => {
  const acl = (...ids: string[]) => ids.map((id) => ({ scheme: 'ip', id, perms: 1 }));
  expect([isSameAcl(acl('1', '2'), acl('2', '1')), isSameAcl(acl('1', '2'), acl('2'))]).toEqual([
    true,
    false,
  ]);
  const lasting = (ttlMs: number) => ({ kind: 'ttl', ttlMs }) as const;
  const others = [{ kind: null }, lasting(1_000), lasting(60_000), { kind: 'persistent' }] as const;
  expect(others.map((other) => isSameKind(lasting(1_000), other))).toEqual([true, true, false, false]);
});

const rowsOf = (left: string, right: string, rules = none) =>
  fieldDifferences('/db', Buffer.from(left), Buffer.from(right), rules.forValue('/db'))!;

test('a row suggests a rule for its field, and a global rule unless the value is common', () => {
  expect(
    rowsOf(
      '{"db":{"url":"jdbc:dev-db:1","n":1},"list":[1,2]}',
      '{"db":{"url":"jdbc:prod-db:1"},"list":[1,3]}',
    ),
  ).toMatchObject([
    { place: '$.db.url', substitute: '/db#$.db.url: dev-db=prod-db', substituteAll: 'dev-db=prod-db' },
    { place: '$.db.n', left: '1', right: null, ignore: '/db#$.db.n', substitute: null },
    { place: '$.list[1]', left: '2', right: '3', substitute: '/db#$.list[1]: 2=3', substituteAll: null },
  ]);
});

test.each([
  ['{"a":1}', 'a: 1', '$', 'JSON', 'YAML'],
  ['{"a":1}', '{"a":"1"}', '$.a', '1', '"1"'],
  ['a: !X\n  b: 1', 'a: !Y\n  b: 1', '$.a', '!X {…}', '!Y {…}'],
  ['<a><b/><c/></a>', '<a><c/><b/></a>', '$.a', '<b><c>', '<c><b>'],
  ['a: 1\n---\na: 1', 'a: 1\n---\na: 2', '2$.a', '1', '2'],
])('the row for %j and %j shows the differing field and values', (one, other, place, left, right) =>
  expect(rowsOf(one, other)).toMatchObject([{ place, left, right }]),
);

test.each([
  ['log=a\nlog.level=a', 'log=b\nlog.level=b'],
  ['a: 1\n---\na: 1', 'a: 2\n---\na: 2'],
  ['{"*":1,"a: b=c":1}', '{"*":2,"a: b=c":2}'],
  ['x[0]=1\nx[1]=1', 'x[0]=2\nx[1]=2'],
  ['<a x:y="1"><b>1</b><b>1</b></a>', '<a x:y="2"><b>2</b><b>2</b></a>'],
])('the rules suggested for a row of %j affect only that row', (left, right) => {
  const rows = rowsOf(left, right);
  expect(rows.length).toBeGreaterThan(1);
  for (const row of rows)
    for (const rules of [compareRules([row.ignore!], []), compareRules([], [row.substitute!])])
      expect(rowsOf(left, right, rules)).toEqual(rows.filter((other) => other !== row));
});
