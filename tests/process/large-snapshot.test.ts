import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { crcThread } from '@/server/storage/crc-thread';
import { listSnapshots } from '@/server/storage/blocking';
import type { SnapshotFile } from '@/server/storage/files';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { emptyDatabase } from '@/server/tools/data/empty-database';
import { chunkSlots, column } from '@/server/tree/node-store';
import { writeTree } from '../support/big-tree';
import { mntr } from '../support/four-letter';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** A snapshot that is large enough to use a second thread and large memory blocks. */

const nodes = 300_000;
let dataDir: string;
let file: SnapshotFile;

beforeAll(async () => {
  dataDir = await tempDir('large');
  const snapDir = path.join(dataDir, 'version-2');
  fs.mkdirSync(snapDir);
  await writeTree(snapDir, nodes);
  file = listSnapshots(snapDir)[0]!;
});
afterAll(() => removeDir(dataDir));

test('the server bundle computes row CRCs in a worker thread, and a missing bundle yields no rows', async () => {
  const helpOf = (program: string) => {
    const help = crcThread(pathToFileURL(path.join(root, program)), 2)(file, fs.statSync(file.path).size)!;
    onTestFinished(() => help.stop());
    return help;
  };
  const missing = helpOf('dist/server/missing.js');
  const help = helpOf('dist/server/main.js');
  const database = emptyDatabase();
  await readSnapshot(file, database.beginRestore());
  for (const chunk of [3, Math.floor(nodes / chunkSlots) - 1]) {
    const rows = await until(`the thread has chunk ${chunk}`, () => help.rows(chunk) ?? undefined);
    expect(rows[column.crc]).toBe(database.tree.nodes.get(chunk * chunkSlots, column.crc));
  }
  expect(missing.rows(1)).toBeNull();
});

test('a server skips a damaged large snapshot and loads the good one without a digest mismatch', async () => {
  const damaged = path.join(path.dirname(file.path), 'snapshot.ffffff');
  fs.writeFileSync(damaged, fs.readFileSync(file.path).subarray(0, 20 << 20));
  const member = await startMember('zoodeck', { dataDir });
  onTestFinished(() => member.stop());
  const figures = await mntr(member.port);
  expect(Number(figures.get('znode_count'))).toBeGreaterThan(nodes);
  expect(figures.get('digest_mismatches_count')).toBe('0');
  expect(member.child.output()).toContain('snapshot.ffffff is damaged');
});
