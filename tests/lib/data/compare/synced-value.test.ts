import { expect, test } from 'vitest';
import { compareRules } from '@/lib/data/compare/rules';
import { structureOf } from '@/lib/data/formats/structure';
import { syncedValue } from '@/lib/data/compare/synced-value';

/** The exact text that a sync writes, and the values that it rejects. */

function synced(
  left: string,
  right: string | null,
  substitute = ['dev=prod'],
  ignore = ['#$.db.host', '#$.nodes[*].port'],
): string {
  const rules = compareRules(ignore, substitute).forValue('/a');
  const value = syncedValue(Buffer.from(left), right === null ? null : Buffer.from(right), rules);
  return typeof value === 'string' ? `refused: ${value}` : String(value.data);
}

const filled = (form: string, host: string, pool: number): string =>
  form.replace('HOST', host).replace('POOL', String(pool));

test.each([
  '{"db": {"host": "HOST", "id": 9007199254740993, "pool": POOL}}',
  '{"db.host": "HOST", "db.pool": POOL}',
  '// ours\n{"db": {"host": "HOST", /* most */ "pool": POOL,},}',
  '\ufeff{"db": {"host": "HOST", "pool": POOL}}',
  'db: # ours\r\n    host: HOST # there\r\n    pool: POOL\r\nmode: 0755\r\n',
  'db.host: HOST\ndb.pool: POOL\n',
  'db: {host: HOST, pool: POOL}',
  'db: !Source\n  host: !Name HOST\n  pool: POOL\n',
  'a: 1\n---\ndb:\n  host: HOST\n---\npool: POOL\n',
  'a: &a {pool: POOL}\ndb:\n  <<: *a\n  host: >-\n    HOST\n',
  'db.host = HOST\ndb.pool=POOL\nbrokers[0]=a,\\\n  b\n',
  'db.host=\\\n  HOST\rdb.pool=POOL',
  'db.host.name=HOST\nnodes[0].id=POOL',
  '<?xml version="1.0"?>\n<db>\n  <host>HOST</host> <!-- there -->\n  <pool>POOL</pool>\n</db>',
  '<db host="HOST" pool="POOL"/>',
])('only the pool changes in %j', (form) =>
  expect(synced(filled(form, 'staging', 20), filled(form, 'live', 10))).toBe(filled(form, 'live', 20)),
);

test.each([
  ['unparsed', 'db:\n  host: HOST\n  pool: POOL\nversion: @project.version@\n'],
  ['unparsed', '[db]\nhost = "HOST"\npool = POOL\n'],
  ['unparsed', 'db { host: HOST }\npool: POOL'],
  ['unparsed', "{ // ours\n db: {host: 'HOST', pool: POOL}}"],
  ['unparsed', "{db:{host:'HOST'},pool:POOL}"],
  ['unparsed', 'db.host HOST\ndb.pool POOL'],
  ['unparsed', 'db.host=a\ndb.host=HOST\ndb.pool=POOL'],
  ['unparsed', '\u0000\u0001HOST POOL'],
  ['onPurpose', 'db = { host = "HOST" }\npool = POOL'],
  ['onPurpose', '{"db": "{\\"host\\": \\"HOST\\"}", "pool": POOL}'],
  ['onPurpose', '<config><db><host>HOST</host></db><pool>POOL</pool></config>'],
  ['onPurpose', 'a: &a {host: HOST}\ndb: *a\npool: POOL'],
  ['onPurpose', 'db:\n  host: &h HOST\ncopy: *h\npool: POOL'],
])('rejects a sync with reason %s for %j', (why, form) =>
  expect(synced(filled(form, 'staging', 20), filled(form, 'live', 10))).toBe(`refused: ${why}`),
);

test.each([
  [
    'a field that only the right side has',
    '{"db":{"n":2}}',
    '{"db":{"host":"h"}}',
    '{"db":{"n":2, "host":"h"}}',
  ],
  ['the same in YAML', 'db:\n  n: 2\nz: 1\n', 'db:\n    host: h\n', 'db:\n  n: 2\n  host: h\nz: 1\n'],
  [
    'the same with comments',
    'db:\r\n  n: 2 # ours\r\nz: 1\r\n',
    'db:\r\n  host: h  # theirs\r\n',
    'db:\r\n  n: 2 # ours\r\n  host: h  # theirs\r\nz: 1\r\n',
  ],
  ['the same in .properties', 'n=2\n', 'db.host=h\nn=1', 'n=2\ndb.host=h\n'],
  ['a field that only the left side has', 'db:\n  host: a\n  n: 2\n', 'db:\n  n: 1\n', 'db:\n  n: 2\n'],
  ['plain text', 'dev and localhost', 'x', 'prod and localhost'],
  ['a new znode', '{"db":{"name":"dev1"}}', null, '{"db":{"name":"prod1"}}'],
  ['a new znode with an ignored field', '{"db":{"host":"dev1"}}', null, 'refused: ignoredFields'],
  ['an ignored field for an empty znode', '{"db":{"host":"dev1"}}', '', 'refused: ignoredFields'],
  ['another format', '{"db":{"host":"1"}}', 'db.host=2', 'refused: onPurpose'],
  ['an empty left value', '', 'db.host=2', 'refused: onPurpose'],
  [
    'list items that moved',
    'nodes: [{id: a, port: 1}, {id: b, port: 2}]',
    'nodes: [{id: b, port: 8}, {id: a, port: 9}]',
    'refused: onPurpose',
  ],
  [
    'a list item without a counterpart',
    'nodes: [{id: a, port: 1}, {id: b, port: 2}]',
    'nodes: [{id: a, port: 9}]',
    'refused: onPurpose',
  ],
])('%s', (_, left, right, result) => expect(synced(left, right)).toBe(result));

test('a rule that names the znode protects any value that cannot be parsed', () =>
  expect(synced('YQ', 'Yg', [], ['/a#$.db.host'])).toBe('refused: unparsed'));

test.each([
  [['a=b', 'b=a', 'dev=x', 'dev-db=prod-db', '$1=$&'], 'a b dev dev-db $1', 'b a x prod-db $&'],
  [['5=20', 'db1=db2'], '5 15 2.5.1 10.0.0.5 db1 db10', '20 15 2.5.1 10.0.0.5 db2 db10'],
  [['/a#$.pool: 5=20', '5=6'], '{"pool":5,"n":5}', '{"pool":20,"n":6}'],
  [['/other#$.pool: 5=20'], '{"pool":5}', '{"pool":5}'],
  [['#$.pool: 5=20'], 'pool: &p 5\nn: *p', 'refused: substitution'],
  [['#$.pool: 5=20'], '[db]\npool=5', 'refused: substitution'],
  [['old=D:\\é\\'], 'v=old\nw=1', 'v=D:\\\\\\u00e9\\\\\nw=1'],
  [['old=C:\\new'], '{"v":"old"}', '{"v":"C:\\\\new"}'],
  [['old=D:\\é'], '# app\r\nAPP_DIR=old\r\nPORT=1', '# app\r\nAPP_DIR=D:\\é\r\nPORT=1'],
  [['old=é'], 'NAME=old\nURL=db\\:1', 'NAME=\\u00e9\nURL=db\\:1'],
  [['se=no'], 'country: se # se', 'country: "no" # no'],
  [['auto=5', 'latest=1.10', 'true=off'], 'a: [auto, latest, true]', 'a: [5, "1.10", off]'],
  [['#$.a: db1=db?x'], 'a: [db1]\nb: db1', 'a: ["db?x"]\nb: db1'],
  [['[db]=[db?x]'], 'a: [db]', 'refused: substitution'],
  [['#$.url: dev:1=live:2'], 'url=dev\\:1\nb=dev\\:1', 'url=live\\:2\nb=dev\\:1'],
  [['dev=a"b'], '{"x":"dev"}', '{"x":"a\\"b"}'],
  [['5=a b'], '{"x":5}', 'refused: substitution'],
  [[`a=${'b'.repeat(9_000)}`], 'a'.repeat(200), 'refused: substitution'],
])('applies or rejects substitutions (case %#)', (rules, left, result) =>
  expect(synced(left, null, rules)).toBe(result),
);

test.each([
  ['DIR=C:\\new', 'C:\\new'],
  ['dir=C:\\\\new', 'C:\\new'],
])('the review shows %s as %s', (source, text) => {
  expect(structureOf(source)?.root.children[0]?.children[0]?.text).toBe(text);
});
