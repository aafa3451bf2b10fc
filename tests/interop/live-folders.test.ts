import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import { systemDisk } from '@/server/storage/disk';
import { purge } from '@/server/storage/purge';
import { temporaryFolder } from '../server/storage/folders';
import { memberKinds, root } from '../support/member';
import { startEnsemble } from '../support/test-ensemble';
import { until } from '../support/wait';

/** Every command that reads a data folder runs beside a server that writes, rolls its log, takes snapshots and is purged. */

const rounds = 2;

const run = (program: string, ...words: string[]) =>
  promisify(execFile)(path.join(root, 'server/bin', program), words, { maxBuffer: 1 << 28 });

test.for(memberKinds)('no reader finds damage in the folder of a busy server (%s)', async (kind) => {
  const ensemble = await startEnsemble({ kinds: [kind, kind], config: { snapCount: 600 }, isSteady: true });
  const { dataDir, id } = ensemble.members[0]!;
  const folder = path.join(dataDir, 'version-2');
  const client = ensemble.client([id]);
  // Larger than the buffer of Apache's log, which then writes parts of entries.
  const value = Buffer.alloc(9_000, 'v');
  const paths = Array.from({ length: 60 }, (_, index) => `/n${index}`);
  await Promise.all(paths.map((znode) => client.create(znode, value, openAcl, 'persistent')));
  let acknowledged = 0n;
  let purgedCount = 0;
  let isBusy = true;
  async function write(): Promise<void> {
    for (let round = 0; isBusy; round += 1) {
      const data = value.subarray(0, round % 8 === 0 ? value.length : 50);
      const replies = await Promise.all(paths.slice(0, 10).map((znode) => client.setData(znode, data, -1)));
      acknowledged = replies.at(-1)!.zxid;
      for await (const _ of purge(systemDisk, { snapDir: folder, logDir: folder }, 3)) purgedCount += 1;
    }
  }
  const writing = write();
  onTestFinished(() => void (isBusy = false));
  await until('files have been purged', () => purgedCount > 0 || undefined);

  for (let round = 0; round < rounds; round += 1) {
    const before = acknowledged;
    const verified = (await run('zkData', 'verify', dataDir, '--json')).stdout.trim().split('\n');
    const end = JSON.parse(verified.at(-1)!);
    expect(end, verified.join('\n')).toMatchObject({ error: 0, warning: 0 });
    expect(BigInt(end.zxid)).toBeGreaterThanOrEqual(before);
    const inspected = JSON.parse((await run('zkData', 'recover', 'inspect', dataDir, '--json')).stdout);
    expect(inspected.members).toMatchObject([{ loads: true, faults: [], isRunning: true }]);
    const built = JSON.parse(
      (await run('zkData', 'recover', 'build', dataDir, '--dry-run', '--json')).stdout,
    );
    expect(BigInt(built.zxid)).toBeGreaterThanOrEqual(before);
    expect(built.warnings).toContainEqual(expect.objectContaining({ kind: 'sourceInUse' }));
    const newestLog = () => listLogs(folder).findLast(({ zxid }) => zxid <= acknowledged)!.path;
    const copy = path.join(temporaryFolder(), 'copy');
    for (const words of [
      () => ['zkData', 'log', dataDir],
      () => ['zkData', 'history', dataDir, '/n1'],
      () => ['zkData', 'snapshot', dataDir],
      () => ['zkData', 'repair', newestLog(), '--out', copy],
      () => ['zkTxnLogToolkit.sh', newestLog()],
    ]) {
      const [program, ...rest] = words();
      const { stdout, stderr } = await run(program!, ...rest);
      expect(stderr, rest.join(' ')).toBe('');
      expect(stdout).not.toContain('is repaired');
    }
  }
  isBusy = false;
  await writing;
  expect(listSnapshots(folder).length).toBeGreaterThanOrEqual(3);
  expect(purgedCount).toBeGreaterThan(4);
});
