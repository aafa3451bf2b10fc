import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { crcThread } from '@/server/storage/crc-thread';
import { listSnapshots, type SnapshotFile } from '@/server/storage/files';
import { writeTree } from '../support/big-tree';
import { mntr } from '../support/four-letter';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** A snapshot that is large enough for a second thread, and for large blocks of memory. */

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

test('the server’s program computes the CRCs as a thread, and a missing program gives none', async () => {
  const crcsBy = (program: string) =>
    crcThread(pathToFileURL(path.join(root, program)), 2)(file, fs.statSync(file.path).size)!.crcs;
  expect((await crcsBy('dist/server/main.js'))?.length).toBeGreaterThan(nodes);
  expect(await crcsBy('dist/server/missing.js')).toBeNull();
});

test('a server passes over a damaged large snapshot, and has the digest of the good one', async () => {
  const damaged = path.join(path.dirname(file.path), 'snapshot.ffffff');
  fs.writeFileSync(damaged, fs.readFileSync(file.path).subarray(0, 20 << 20));
  const member = await startMember('zoodeck', { dataDir });
  onTestFinished(() => member.stop());
  const figures = await mntr(member.port);
  expect(Number(figures.get('znode_count'))).toBeGreaterThan(nodes);
  expect(figures.get('digest_mismatches_count')).toBe('0');
  expect(member.child.output()).toContain('snapshot.ffffff is damaged');
});
