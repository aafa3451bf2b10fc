import { expect, test } from 'vitest';
import { idsMismatch, unpackedFolder } from '@/components/backups/recovery-form';
import { isValidOut } from '@/components/recovery/commands';

test('reports server ids that differ from the cluster’s', () => {
  const members = ['1', '2', '3'];
  expect(idsMismatch(['3', '2', '1'], members)).toEqual([]);
  expect(idsMismatch(['1'], null)).toEqual([]);
  expect(idsMismatch(['1', '2', '4'], members)).toEqual([
    { kind: 'idsMissing', ids: ['3'] },
    { kind: 'idsExtra', ids: ['4'] },
  ]);
});

test('the guided recovery accepts the folder of an unpacked download', () => {
  expect(isValidOut(unpackedFolder('0x10000005e', 10_058))).toBe(true);
});
