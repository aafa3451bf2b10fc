import { expect, test } from 'vitest';
import { layoutOf } from '@/components/node/children/instance-columns';
import { kindOf, rowOfName, sortKeyOf, type InstanceRow } from '@/components/node/children/instance-rows';
import { firstTab } from '@/components/node/first-tab';
import type { NodeResponse } from '@/lib/api/znodes';

const provider = (rest: string, protocol = 'dubbo') =>
  rowOfName('/s/providers', encodeURIComponent(`${protocol}://h:1/S?${rest}`));
const others = (count: number, other: 'other' | 'masked') => Array<InstanceRow>(count).fill({ other });

test('one registration among many other values does not make a list of instances', () => {
  expect(kindOf([provider(''), ...others(3, 'other'), ...others(20, 'masked')])).toBe('dubboProvider');
  expect(kindOf([provider(''), ...others(4, 'other')])).toBeNull();
  expect(kindOf(others(2, 'masked'))).toBeNull();
});

const words = {
  disabled: 'off',
  noRevision: 'no revision',
  defaultWeight: '100',
  notStored: 'not stored',
  byInterface: 'interface',
  byApplication: 'application',
};

test('a column appears only if an instance has something for it', () => {
  const fieldsOf = (...rows: InstanceRow[]) =>
    layoutOf(
      'dubboProvider',
      rows.map(({ instance }) => instance!),
      words,
      String,
    ).columns.map(({ field }) => field);
  expect(fieldsOf(provider(''))).toEqual(['weight', 'since']);
  expect(fieldsOf(provider('group=a'), provider('disabled=true', 'tri'))).toEqual([
    'protocol',
    'group',
    'status',
    'weight',
    'since',
  ]);
});

test('an omitted weight sorts as the default, and an invalid one as unknown', () => {
  const keys = ['', 'weight=0', 'weight=x'].map((rest) => sortKeyOf(provider(rest), 'weight'));
  expect(keys).toEqual([100, 0, null]);
});

test.each([
  ['/s/providers', 'order-7.mall.internal', 'children'],
  ['/s/providers', null, 'children'],
  ['/services/pay', 'fe80:0:0:0:0:0:0:1%eth0', 'children'],
  ['/auth/providers', '{"default":"ldap"}', 'value'],
  ['/config/db', 'order-7.mall.internal', 'value'],
])('%s with the value %s opens on its %s', (path, text, tab) => {
  const node = { path, data: text && btoa(text), stat: { dataLength: 20, numChildren: 2 } } as NodeResponse;
  expect(firstTab(node, [])).toBe(tab);
});
