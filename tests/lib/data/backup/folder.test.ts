import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { backupFileName, removeAbandoned } from '@/lib/data/backup/folder';
import { removeDir, tempDir } from '../../../support/temp';

/** File names of backups in a folder, and the files that killed processes leave. */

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

test('only the owner’s unfinished files that nobody has written to for an hour are removed', async () => {
  const folder = await tempDir('abandoned');
  onTestFinished(() => removeDir(folder));
  const now = Date.now();
  const make = (mark: string, minutes: number, ending: string): string => {
    const at = now - minutes * 60_000;
    const name = backupFileName({ ...owner, mark }, at, true) + ending;
    writeFileSync(path.join(folder, name), '');
    utimesSync(path.join(folder, name), new Date(at), new Date(at));
    return name;
  };
  make(owner.mark, 61, '.1234abcd.part');
  const others = [
    make(owner.mark, 59, '.1234abcd.part'),
    make('ffffffff', 61, '.1234abcd.part'),
    make(owner.mark, 61, ''),
  ];
  await removeAbandoned(folder, owner.mark, now);
  expect(readdirSync(folder).sort()).toEqual(others.sort());
});
