import { expect, test } from 'vitest';
import { compareRules } from '@/lib/data/compare/rules';
import { syncedValue } from '@/lib/data/compare/synced-value';
import { relationOf } from '@/lib/data/compare/value-relation';
import { exampleOf } from './generated/check-sync';

const relation = (left: string, right: string, ignore: string[] = [], substitute: string[] = []) =>
  relationOf(Buffer.from(left), Buffer.from(right), compareRules(ignore, substitute).forValue('/app'));

test('comments and the order of keys are layout, but what rules explain is not', () => {
  expect(relation('# new\na=1\nb=2\n', '# old\na=1\nb=2\n')).toBe('layout');
  expect(relation('a: 1\nb: 2\n', 'b: 2\na: 1\n')).toBe('layout');
  expect(relation('a: 1\nb: 2\n', 'b: 2\na: 3\n')).toBe('different');
  expect(relation('a: dev\nb: 2\n', 'a: live\nb: 2\n', [], ['dev=live'])).toBe('same');
  expect(relation('a: dev\nb: 2\n', 'a: live\nb: 2\n', ['#$.a'])).toBe('same');
  expect(relation('a: dev\nb: 2 # why\n', 'a: live\nb: 2\n', ['#$.a'])).toBe('layout');
});

test('a synced value has no difference of layout either, for 1,000 seeds', () => {
  let layouts = 0;
  for (let seed = 1; seed <= 1_000; seed += 1) {
    const example = exampleOf(seed);
    const left = Buffer.from(example.left);
    const right = Buffer.from(example.right);
    const rules = compareRules(example.ignore, example.substitute).forValue('/app');
    const synced = syncedValue(left, right, rules);
    if (relationOf(left, right, rules) === 'layout') {
      layouts += 1;
      expect(synced, `seed ${seed} can be synced`).toBeTypeOf('object');
    }
    if (typeof synced !== 'string') expect(relationOf(left, synced.data, rules), `seed ${seed}`).toBe('same');
  }
  expect(layouts).toBeGreaterThan(10);
}, 120_000);
