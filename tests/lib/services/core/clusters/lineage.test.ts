import { expect, test } from 'vitest';
import { Lineage } from '@/lib/services/core/clusters/lineage';
import { openDatabase } from '@/lib/services/core/databases/database';
import type { ZxidRegression } from '@/lib/api/overview';
import { journalMigrations } from '@/lib/store/schemas/journal-schema';

function lineageIn(db = openDatabase(':memory:', journalMigrations)) {
  const told: ZxidRegression[] = [];
  return { db, told, lineage: new Lineage(db, 'c', (setBack) => told.push(setBack)) };
}

test('a zxid that grows or stays is the same cluster; one behind is another, told once', () => {
  const { lineage, told } = lineageIn();
  lineage.checkZxid(0x10n, 1_000);
  lineage.observe(0x2_0000_0005n);
  lineage.observe(0x2_0000_0004n);
  lineage.checkZxid(0x2_0000_0005n, 2_000);
  expect(lineage.setBack).toBe(null);
  lineage.checkZxid(0x7n, 3_000);
  lineage.checkZxid(0x8n, 4_000);
  expect(told).toEqual([{ at: 3_000, from: '0x200000005', to: '0x7' }]);
  expect(() => lineage.requireSame(2_999, 'The plan')).toThrow(
    /The plan dates from before .* from 0x200000005 to 0x7/,
  );
  lineage.requireSame(3_000, 'The plan');
});

test('what was seen is known after a restart of the console, and so is that it went back', () => {
  const { db, lineage } = lineageIn();
  lineage.checkZxid(0x7fff_ffff_ffff_fff0n, 1_000);
  lineage.keep();
  const second = lineageIn(db);
  second.lineage.checkZxid(0x7fff_ffff_ffff_ffefn, 2_000);
  expect(second.told).toHaveLength(1);
  const third = lineageIn(db);
  expect(third.lineage.setBack).toEqual({ at: 2_000, from: '0x7ffffffffffffff0', to: '0x7fffffffffffffef' });
  expect(third.told).toEqual([]);
});
