import { expect, test } from 'vitest';
import { backupFileName, surplusBackupsOf } from '@/lib/data/backup/folder';
import { Random } from '../../../sim/random';

/** File names of backups in a folder, and which backups retention deletes. */

const owner = { cluster: 'prod', paths: ['/'], mark: '0a1b2c3d' };

test('names sort by time and are plain ASCII, whatever the paths', () => {
  const at = Date.UTC(2026, 0, 31, 2, 30, 5, 999);
  const nameOf = (...paths: string[]) => backupFileName({ ...owner, paths }, at, true);
  expect(nameOf('/')).toBe('2026-01-31T023005Z_prod_all_0a1b2c3d.jsonl.gz');
  expect(nameOf('/a b/c_d', '/x')).toBe('2026-01-31T023005Z_prod_a-b-c-d-and-1-more_0a1b2c3d.jsonl.gz');
  expect(nameOf('/中文')).toBe('2026-01-31T023005Z_prod_znode_0a1b2c3d.jsonl.gz');
  expect(nameOf(`/${'x'.repeat(5_000)}`).length).toBeLessThan(200);
  expect(backupFileName(owner, at, false)).toMatch(/_incomplete\.jsonl\.gz$/);
});

test('retention always keeps the newest backups and the newest complete one', () => {
  const random = new Random(7);
  for (let round = 0; round < 2_000; round += 1) {
    const files = Array.from({ length: random.int(0, 12) }, (_, at) => ({
      at,
      complete: random.chance(0.5),
    }));
    const keep = random.int(1, 6);
    const gone = surplusBackupsOf(files, keep);
    const left = files.filter((file) => !gone.includes(file));
    expect(left.slice(0, keep)).toEqual(files.slice(0, keep));
    expect(left.some(({ complete }) => complete)).toBe(files.some(({ complete }) => complete));
    expect(left.length).toBeLessThanOrEqual(keep + 1);
  }
});
