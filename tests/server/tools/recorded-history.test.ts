import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { expect, test } from 'vitest';
import { HistoryWriter } from '@/lib/data/history/writer';
import { draft, withTempDir } from '../../lib/data/history/drafts';
import { root } from '../../support/member';

test('zkData history prints a recorder’s folder in the same format as transaction logs', () =>
  withTempDir('recorded-history', async (folder) => {
    const atMs = Date.UTC(2026, 0, 2);
    const writer = new HistoryWriter(path.join(folder, 'changes'), { days: 30, bytes: 1e9 }, () => atMs);
    writer.add(draft({ path: '/config/db', kind: 'create', atMs, zxid: 5n }));
    writer.add(draft({ path: '/config/db', atMs: atMs + 1, zxid: 6n }));
    writer.add(draft({ path: '/configuration', atMs: atMs + 2, zxid: 7n }));
    writer.add(draft({ path: '/config/db', kind: 'delete', atMs: atMs + 3, zxid: 8n }));
    writer.flush(8n);
    writer.close();
    const zkData = (...args: string[]): string[] =>
      execFileSync(process.execPath, [path.join(root, 'dist/server/zk-data.js'), 'history', folder, ...args])
        .toString()
        .trim()
        .split('\n');
    expect(zkData('/config')).toEqual([
      '2026-01-02T00:00:00.000Z 0x5 session 0x7 created /config/db: v5',
      '2026-01-02T00:00:00.001Z 0x6 session 0x7 set /config/db: v5 -> v6',
      '2026-01-02T00:00:00.003Z 0x8 session 0x7 deleted /config/db: v7',
    ]);
    const [line, ...others] = zkData('/config', '--from', '0x6', '--to', '0x6', '--json');
    expect(others).toEqual([]);
    expect(JSON.parse(line!)).toMatchObject({ zxid: '0x6', kind: 'set', after: { data: 'djY=' } });
  }));
