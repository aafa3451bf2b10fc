import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { valueMerger } from '@/components/node/save/value-merger';
import { mapSides, planSave, type Choice, type Overlap } from '@/lib/data/editing/edit';
import { hunksOf } from '@/lib/data/editing/hunks';
import { aclMerger } from '@/lib/data/editing/merge-acl';
import { mergeText } from '@/lib/data/editing/merge-text';

function merged(base: string, mine: string, theirs: string, choice: Choice = 'mine') {
  const places: string[] = [];
  const text = mergeText({ base, mine, theirs }, ({ kind, place }) => (places.push(place || kind), choice));
  return { text, places };
}

test.each([
  ['neighbouring lines', 'a\nb', 'A\nb', 'a\nB', 'A\nB'],
  ['a line after the last one', 'a=1', 'a=1\nb=2', 'a=3', 'a=3\nb=2'],
  ['the same change and another', 'a=1\nb=1', 'a=2\nb=2', 'a=2\nb=1\nc=1', 'a=2\nb=2\nc=1'],
  ['converted line ends', 'a\nb\n', 'A\nb\n', 'a\r\nb\r\n', 'A\r\nb\r\n'],
  ['a byte order mark', '{"a":1}', '{"a":2}', '\uFEFF{"a":1}\n', '\uFEFF{"a":2}\n'],
  [
    '64-bit numbers',
    '{"a":9007199254740992,"b":1}',
    '{"a":9007199254740993,"b":1}',
    '{"a":9007199254740992,"b":1.0}',
    '{"a":9007199254740993,"b":1.0}',
  ],
  [
    'reformatted JSON',
    '{"a":1,"b":2}',
    '{"a":3,"b":2}',
    '{\n  "b": 2,\n  "a": 1\n}',
    '{\n  "b": 2,\n  "a": 3\n}',
  ],
  ['fields of one item', '[{"h":"a","p":1}]', '[{"h":"b","p":1}]', '[{"h":"a","p":2}]', '[{"h":"b","p":2}]'],
  [
    'a shifted item',
    '[{"id":1,"p":1,"w":1}]',
    '[{"id":1,"p":2,"w":1}]',
    '[{"id":0},{"id":1,"p":1,"w":2}]',
    '[{"id":0},{"id":1,"p":2,"w":2}]',
  ],
  ['equal items', '[0,0,0]', '[1,0,0]', '[0,2,0]', '[1,2,0]'],
  [
    'JSON with comments',
    '{\n"a":1,\n"b":1\n}',
    '{\n"a":1, // why\n"b":1\n}',
    '{\n"a":1,\n"b":2\n}',
    '{\n"a":1, // why\n"b":2\n}',
  ],
])('changes that do not overlap are merged: %s', (_, base, mine, theirs, text) => {
  expect(merged(base, mine, theirs)).toEqual({ text, places: [] });
  expect(merged(base, theirs, mine)).toEqual({ text, places: [] });
});

test.each([
  ['one of two lines', 'a=1\nb=1', 'a=1\nb=2', 'a=3\nb=3', '2', 'a=3\nb=2'],
  ['a removed field', '{"a":{"b":1},"c":1}', '{"a":{"b":2},"c":1}', '{"c":2}', 'a', '{"a":{"b":2},"c":2}'],
  ['a replaced item', '[{"id":1,"p":1}]', '[{"id":1,"p":2}]', '[{"id":2,"p":1}]', '[0]', '[{"id":1,"p":2}]'],
  [
    'a line below a removed parent',
    'a:\n  x: 1\nb:\n  y: 1',
    'a:\n  x: 1\nb:\n  y: 1\n  z: 1',
    'a:\n  x: 1',
    '3',
    'a:\n  x: 1\nb:\n  y: 1\n  z: 1',
  ],
  ['a key that both added', 'a=1\nb=1', 'c=1\na=1\nb=1', 'a=1\nb=1\nc=2', 'invalid', 'c=1\na=1\nb=1'],
])('an overlap needs a choice: %s', (_, base, mine, theirs, place, text) => {
  expect(merged(base, mine, theirs)).toEqual({ text, places: [place] });
});

test('a key that both added is found in a large value too', () => {
  const base = Array.from({ length: 3_000 }, (_, index) => `key${index}=${'x'.repeat(50)}`).join('\n');
  expect(merged(base, `c=1\n${base}`, `${base}\nc=2`).places).toEqual(['invalid']);
});

test('a moved item does not receive another item’s change', () => {
  const list = (hosts: string, port = 1) =>
    JSON.stringify([...hosts].map((host) => ({ host, port: host === 'a' ? port : 1 })));
  expect(merged(list('abc'), list('abc', 2), list('cba'), 'theirs')).toEqual({
    text: list('cba'),
    places: ['[0]', '[0]'],
  });
});

test('moving an item does not restore it after the other side removed it', () => {
  expect(merged('[1,2,3,4]', '[4,1,2,3]', '[1,2,3]', 'theirs')).toEqual({ text: '[1,2,3]', places: ['[3]'] });
  expect(merged('a\nb\nc\nd', 'd\na\nb\nc', 'a\nb\nc', 'theirs')).toEqual({ text: 'a\nb\nc', places: ['4'] });
});

test('two additions at the same position can both be kept', () => {
  expect(merged('a\n', 'a\nmine', 'a\ntheirs', 'both').text).toBe('a\ntheirs\nmine');
  expect(merged('[1]', '[1, 2]', '[1, 3]', 'both').text).toBe('[1, 3, 2]');
});

test('merged JSON is valid, and has each new value unless the user chose against it', async () => {
  const mutate = (value: unknown, random: Iterator<number>, mark: () => string): unknown => {
    const roll = () => random.next().value as number;
    if (typeof value !== 'object' || value === null) return roll() < 2 ? mark() : value;
    const entries = Object.entries(value).flatMap(([name, child]) => [
      ...(roll() === 0 ? [[`added${roll()}`, mark()]] : []),
      ...(roll() === 0 ? [] : [[name, mutate(child, random, mark)]]),
    ]);
    return Array.isArray(value) ? entries.map(([, child]) => child) : Object.fromEntries(entries);
  };
  await fc.assert(
    fc.property(
      fc.array(fc.jsonValue()),
      fc.iterator(fc.noBias(fc.nat(9)), { minLength: Infinity }),
      (value, random) => {
        let count = 0;
        const print = (side: unknown) => JSON.stringify(side, null, (random.next().value as number) % 3);
        const side = () => print(mutate(value, random, () => `<new ${(count += 1)}>`));
        const sides = { base: print(value), mine: side(), theirs: side() };
        let dropped = '';
        const text = mergeText(sides, (overlap) => {
          const isMine = (random.next().value as number) < 5;
          dropped += isMine ? overlap.theirs : overlap.mine;
          return isMine ? 'mine' : 'theirs';
        });
        const marks = (all: string) => all.match(/<new \d+>/g)?.sort();
        expect(marks(JSON.stringify(JSON.parse(text)) + dropped)).toEqual(marks(sides.mine + sides.theirs));
      },
    ),
    { numRuns: 1_000 },
  );
});

test('hunks turn one list into the other, also in long lists with repeated items', async () => {
  const splice = fc.tuple(fc.noBias(fc.nat(5_000)), fc.nat(5), fc.array(fc.constantFrom('0', '1', 'x')));
  await fc.assert(
    fc.property(fc.constantFrom(20, 5_000), fc.boolean(), fc.array(splice), (length, hasUnique, splices) => {
      const before = Array.from({ length }, (_, at) => String(hasUnique && at % 9 === 0 ? at : at % 2));
      const after = splices.reduce(
        (list, [at, count, added]) => list.toSpliced(at % length, count, ...added),
        before,
      );
      const patched = [...before];
      for (const { from, to, start, end } of hunksOf(before, after).reverse())
        patched.splice(from, to - from, ...after.slice(start, end));
      expect(patched.join()).toBe(after.join());
    }),
  );
});

const hex = (digits: string) => new Uint8Array(Buffer.from(digits, 'hex'));
const utf16 = (text: string) => new Uint8Array(Buffer.from(`\uFEFF${text}`, 'utf16le'));
const plain = (text: string) => new Uint8Array(Buffer.from(text));
const gzip = (text: string) => new Uint8Array(gzipSync(text));

test.each([
  ['bytes by offset', hex('ff00ff00ff'), hex('ff01ff00ff'), hex('ff00ff02ff'), hex('ff01ff02ff'), []],
  [
    'neighbouring bytes',
    hex('ff0000ffff'),
    hex('ff0100ffff'),
    hex('ff0002ffff'),
    hex('ff0100ffff'),
    ['byte'],
  ],
  ['bytes of different lengths', hex('ff00ff'), hex('ff01ff'), hex('ff00ff00ff'), hex('ff01ff'), ['whole']],
  ['a number', hex('00000001'), hex('00010001'), hex('00000002'), hex('00010001'), ['line']],
  ['UTF-16', utf16('a=1\nb=1'), utf16('a=22\nb=1'), utf16('a=1\nb=é'), utf16('a=22\nb=é'), []],
  [
    'a value that they compressed',
    plain('a=1\nb=1'),
    plain('a=2\nb=1'),
    gzip('a=1\nb=2'),
    gzip('a=2\nb=2'),
    [],
  ],
  ['null', plain('a'), null, plain('b'), null, ['whole']],
])('values are merged in their decoded form: %s', async (name, base, mine, theirs, expected, kinds) => {
  const overlaps: Overlap[] = [];
  const sides = { base, mine, theirs };
  const result = (await valueMerger(sides, { encoding: name === 'UTF-16' ? 'utf-16le' : 'utf-8' })).merge(
    sides,
    (overlap) => (overlaps.push(overlap), 'mine'),
  );
  expect([result, overlaps.map(({ kind }) => kind)]).toEqual([expected, kinds]);
});

test('a choice does not apply to a later change, and an unreadable change is not merged', () => {
  const acls = mapSides({ base: 'READ', mine: 'WRITE', theirs: 'ADMIN' } as const, (name) => [
    { scheme: 'sasl', id: 'app', permissions: [name] },
  ]);
  const edit = { base: { czxid: '0x1', version: 0, content: acls.base }, draft: acls.mine };
  const choices = new Map<string, Choice>();
  const plan = (content?: typeof acls.base) =>
    planSave(aclMerger, edit, { czxid: '0x1', version: 1, content }, choices);
  choices.set(plan(acls.theirs).conflicts[0]!.id, 'mine');
  expect([plan(acls.theirs), plan([]), plan()].map(({ state }) => state)).toEqual([
    'ready',
    'conflicts',
    'unreadable',
  ]);
});

test('a merge that moves an unquoted question mark into brackets is a conflict', () => {
  const base = 'a:\n  first\n  second\n  third\n  fourth\nb: 1\n';
  const mine = base.replace('second', 'x?y');
  const theirs = base.replace('a:', 'a: [').replace('fourth', 'fourth]');
  expect(merged(base, mine, theirs).text).toBe(mine);
});
