import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createClient } from '@/lib/client';
import { openAcl } from '@/lib/protocol/data';
import { startMember } from '../support/member';
import { until } from '../support/wait';
import { checkDisk } from '@/lib/services/core/disk/disk-state';
import { startDiskMonitor } from '@/lib/services/health/storage/disk-monitor';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { cluster, startServices } from '../support/console-host';
import { mountSmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';

test('a recorder that a full disk has ended starts again as soon as there is room', async () => {
  const [folder, member] = await Promise.all([tempDir('full-disk-recorder'), startMember('zoodeck')]);
  const disk = mountSmallDisk(folder, 64);
  const client = createClient(member.address);
  // A standalone member is recorded with a watch, which is otherwise retried only after minutes.
  const recorded = cluster('c', [Number(member.address.split(':').at(-1))]);
  const host = startServices([recorded], path.join(folder, 'data'));
  onTestFinished(async () => {
    client.close();
    await host.stop();
    execFileSync('umount', ['--lazy', folder]);
    await Promise.all([member.stop(), removeDir(folder)]);
  });
  client.connect();
  startDiskMonitor();
  const recorder = clusterRecorder(recorded);
  recorder.start();
  await until('it records', () => recorder.isInSync || undefined);
  await until('it has failed', async () => {
    disk.fill();
    await client.create('/node-', randomBytes(20_000), openAcl, 'persistentSequential');
    return recorder.state === 'failed' || undefined;
  });
  // Closing its files may have freed some space.
  disk.fill();
  expect(checkDisk()).not.toBeNull();
  disk.free();
  expect(checkDisk()).toBeNull();
  await until('it records again', () => recorder.isInSync || undefined);
  expect(recorder.reading.fault).not.toBe('ended');
});
