import { expect, test } from 'vitest';
import { defaultTarget } from '@/components/compare/default-target';
import { directionOf } from '@/components/compare/direction';
import { formatComparedSide, parseComparedSide } from '@/components/compare/side-text';
import type { ComparedSide } from '@/lib/api/comparisons';

const sides = {
  now: { kind: 'tree', cluster: 'dev', path: '/app' },
  monday: { kind: 'tree', cluster: 'dev', path: '/app', at: 1 },
  tuesday: { kind: 'tree', cluster: 'dev', path: '/app', at: 2 },
  backup: { kind: 'backup', cluster: 'dev', schedule: 'nightly', path: '/' },
  file: { kind: 'upload', upload: 'u', path: '/' },
} as const satisfies Record<string, ComparedSide>;

test.each([
  ['now', 'now', 'right'],
  ['backup', 'now', 'right'],
  ['monday', 'now', 'right'],
  ['now', 'backup', 'right'],
  ['now', 'monday', 'right'],
  ['tuesday', 'monday', 'right'],
  ['monday', 'tuesday', 'left'],
  ['backup', 'file', 'left'],
  ['monday', 'backup', 'left'],
  ['backup', 'monday', 'left'],
] as const)('with %s on the left and %s on the right, the %s side is old', (left, right, before) => {
  expect(directionOf({ left: sides[left], right: sides[right] }).before).toBe(before);
});

test('the address keeps the encoding of an uploaded file', () => {
  for (const side of [sides.file, { ...sides.file, name: 'a@b.csv', encoding: 'shift_jis' } as const])
    expect(parseComparedSide(formatComparedSide(side))).toEqual(side);
});

const clusters = [
  { id: 'prod', production: true, refusesChanges: null },
  { id: 'archive', production: false, refusesChanges: 'readOnly' },
  { id: 'foreign', production: false, refusesChanges: 'noRight' },
  { id: 'dev', production: false, refusesChanges: null },
  { id: 'staging', production: false, refusesChanges: null },
] as const;

test('the default target is never a production cluster or one that refuses changes', () => {
  expect(defaultTarget(sides.now, 'dev', clusters)).toEqual({ ...sides.now, cluster: 'staging' });
  expect(defaultTarget(sides.now, 'dev', clusters.slice(0, 4))).toMatchObject({ cluster: '' });
  expect(defaultTarget(sides.monday, 'dev', clusters)).toEqual(sides.now);
  expect(defaultTarget({ ...sides.backup, cluster: 'prod' }, 'prod', clusters)).toMatchObject({
    cluster: '',
  });
});
