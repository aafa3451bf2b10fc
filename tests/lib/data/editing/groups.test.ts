import { expect, test } from 'vitest';
import { groupChanges } from '@/lib/api/advice-rules';
import { changeText } from '@/lib/base/marked-change';
import { summarize } from '@/lib/data/editing/review/summary';
import { Random } from '../../../sim/random';

/** The path of a pair is its index. */
async function groupsOf(pairs: readonly (readonly [string, string])[]) {
  const summaries = await Promise.all(pairs.map(([before, after]) => summarize(before, after)));
  return groupChanges(
    summaries.map(({ signature, ...value }, at) => ({
      op: 'set',
      paths: [`${at}`],
      value,
      fingerprint: signature,
    })),
  );
}

const long = 'x '.repeat(60);

test.each<[string, string[], RegExp, string, string[]]>([
  ['short values', ['db-old:3306', 'db-old:3307'], /db-old/g, 'db-new', ['0,1 [db-old → db-new]:…']],
  ['longer names', ['pay-db-old', 'user-db-old'], /db-old/g, 'db-new', ['0,1 …-[db-old → db-new]']],
  [
    'other case',
    ['db-old:1', 'DB-OLD:1'],
    /db-old/gi,
    'db-new',
    ['0 db-old:1 → db-new:1', '1 DB-OLD:1 → db-new:1'],
  ],
  [
    'several occurrences',
    ['mysql://db-old:3306/orders', 'mysql://db-old:3306,db-old:3307/a'],
    /db-old/g,
    'db-new',
    ['0 mysql://[db-old → db-new]:3306/orders', '1 …[db-old → db-new]:… ×2'],
  ],
  [
    'a field',
    ['{"id":1,"url":"redis://10.0.0.1:6379/1"}', '{"id":2,"url":"redis://10.0.0.1:6379/2"}'],
    /10\.0\.0\.1/g,
    '10.0.0.2',
    ['0,1 url: "redis://[10.0.0.1 → 10.0.0.2]:6379/…'],
  ],
  ['Chinese', ['杭州机房一号', '杭州机房二号'], /杭州/g, '上海', ['0,1 [杭州 → 上海]机房…']],
  [
    'changes that differ only where they are cut',
    [`${long}a`, `${long}b`],
    /.+/g,
    '-',
    [`0 ${long.slice(0, 80)}… → -`, `1 ${long.slice(0, 80)}… → -`],
  ],
])('a replacement is grouped: %s', async (_, values, pattern, replacement, expected) => {
  const groups = await groupsOf(values.map((value) => [value, value.replace(pattern, replacement)]));
  const lines = groups.map(({ paths, value }) => {
    const texts = value!.changes.map((one) => `${changeText(one)}${one.times ? ` ×${one.times}` : ''}`);
    return `${paths.join()} ${texts.join()}`;
  });
  expect(lines).toEqual(expected);
});

test.each([1, 2, 3, 4, 5])(
  'values share a group exactly if the same words change in them (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    // The first nine changes are equal, so the differing ones are beyond the listed lines.
    const common = seed % 2 === 0 ? ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'] : ['a'];
    const edits = Array.from({ length: 40 }, () => [
      ...common,
      ...Array.from({ length: random.int(0, 2) }, () => random.pick(['x', 'y'])),
    ]);
    const pairs = edits.map((names, at) => {
      const text = (age: string) => names.map((name) => `tcp://${name}${age}:${at}/path`).join(' ');
      return [text('Old'), text('New')] as const;
    });
    const groups = await groupsOf(pairs);
    expect(groups).toHaveLength(new Set(edits.map(String)).size);
    for (const { paths, value } of groups) {
      expect(new Set(paths.map((at) => String(edits[Number(at)]))).size).toBe(1);
      for (const at of paths)
        for (const { before, after } of value!.changes) {
          expect(pairs[Number(at)]![0]).toContain(before!.replaceAll('…', ''));
          expect(pairs[Number(at)]![1]).toContain(after!.replaceAll('…', ''));
        }
    }
  },
);
