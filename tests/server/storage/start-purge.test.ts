import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { systemDisk, type Disk } from '@/server/storage/disk';
import { lockFolder } from '@/server/storage/lock';
import { purgeAtStart } from '@/server/storage/start-purge';
import type { StorageSettings } from '@/server/storage/storage';
import { Random } from '@/tests/sim/random';
import { dataFiles, openStorage, storageSettings, temporaryFolder } from './folders';
import { appendTxn, MemoryState } from './memory-state';

const events = { warn: expect.unreachable };

function settingsIn(home: string, changes: Partial<StorageSettings> = {}): StorageSettings {
  const dataLogDir = path.join(home, 'logs');
  const usual = { dataLogDir, forceSync: false, preAllocSizeBytes: 0, autopurgePurgeIntervalHours: 1 };
  return storageSettings(path.join(home, 'data'), { ...usual, ...changes });
}

const filesOf = ({ dataDir, dataLogDir }: StorageSettings): string[] =>
  [dataDir, dataLogDir].flatMap(dataFiles);

/** Writes a snapshot after each of these numbers of transactions, and then one more transaction. */
async function fill(settings: StorageSettings, counts: readonly number[]): Promise<void> {
  const { storage } = openStorage(settings);
  const state = new MemoryState();
  state.addNode('/a', Buffer.alloc(200, 1));
  await storage.recover(state);
  for (const count of counts) {
    for (let left = count; left > 0; left -= 1) appendTxn(storage.log, (state.lastZxid += 1n));
    await new Promise<void>((resolve) => storage.log.whenSynced(resolve));
    await storage.beginSnapshot();
  }
  appendTxn(storage.log, state.lastZxid + 1n);
  await storage.close();
}

/** Recovers and then purges, as a running server does. Returns what it loaded, or null if it cannot start. */
async function recovered(settings: StorageSettings): Promise<object | null> {
  const { storage } = openStorage(settings);
  const state = new MemoryState();
  try {
    const { zxid, snapshotZxid } = await storage.recover(state);
    await storage.purger.run();
    return { zxid, snapshotZxid, replayed: state.replayed };
  } catch (error) {
    expect(String(error)).toContain('can be read; the newest is');
    return null;
  } finally {
    await storage.close();
  }
}

function damageSnapshots({ dataDir }: StorageSettings, random: Random): void {
  const share = random.pick([0, 0.4, 0.8, 1]);
  for (const name of dataFiles(dataDir)) {
    if (!random.chance(share)) continue;
    const file = path.join(dataDir, 'version-2', name);
    const bytes = fs.readFileSync(file);
    // A changed byte leaves the file looking complete.
    if (random.chance(0.8)) fs.writeFileSync(file, bytes.fill(0xa5, 20, 21));
    else fs.truncateSync(file, random.int(0, 20));
  }
}

test.each(Array.from({ length: 16 }, (_, index) => index + 1))(
  'no purge changes the result of a recovery (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const home = temporaryFolder();
    const untouched = temporaryFolder();
    const changes = { snapshotCompression: random.pick(['none', 'none', 'gz', 'snappy'] as const) };
    const settings = settingsIn(home, changes);
    await fill(
      settings,
      Array.from({ length: random.int(2, 9) }, () => random.int(1, 4)),
    );
    damageSnapshots(settings, random);
    fs.cpSync(home, untouched, { recursive: true });
    const before = filesOf(settings);
    const expected = await recovered(settingsIn(untouched, changes));

    // A purge that takes long leaves the rest to the running server.
    await purgeAtStart(settings, events, { ...systemDisk, nowMs: () => 0 });
    if (expected === null) expect(filesOf(settings)).toEqual(before);
    expect(filesOf(settings)).toEqual(filesOf(settingsIn(untouched)));
    expect(await recovered(settings)).toEqual(expected);
    expect(await recovered(settings)).toEqual(expected);
  },
);

test('removes old and unfinished files, but only with autopurge', async () => {
  const settings = settingsIn(temporaryFolder());
  await fill(settings, [1, 1, 1, 1]);
  fs.writeFileSync(path.join(settings.dataDir, 'version-2', '.snapshot.5.unfinished'), 'part');
  const before = filesOf(settings);
  expect(await purgeAtStart({ ...settings, autopurgePurgeIntervalHours: 0 }, events)).toBe(false);
  expect(filesOf(settings)).toEqual(before);
  expect(await purgeAtStart(settings, events)).toBe(false);
  expect(filesOf(settings).join(' ')).toBe('snapshot.2 snapshot.3 snapshot.4 log.2 log.3 log.4 log.5');
});

test.each(['dataDir', 'dataLogDir'] as const)('removes nothing while a server holds the %s', async (key) => {
  const settings = settingsIn(temporaryFolder());
  await fill(settings, [1, 1, 1, 1, 1, 1]);
  const before = filesOf(settings);
  const hold = (): { release(): void } => lockFolder(path.join(settings[key], 'version-2'), events.warn);
  const lock = hold();
  await purgeAtStart(settings, events);
  expect(filesOf(settings)).toEqual(before);
  lock.release();

  const disk: Disk = { ...systemDisk, remove: (file) => systemDisk.remove(file).then(() => void hold()) };
  await purgeAtStart(settings, events, disk);
  expect(filesOf(settings)).toEqual(before.filter((name) => name !== 'log.1'));
});

test('purges beside the lock that another container has left', async () => {
  const settings = settingsIn(temporaryFolder());
  await fill(settings, [1, 1, 1]);
  const owner = { pid: process.pid, startTime: '1', system: 'boot pid:[1]', token: 'a' };
  fs.writeFileSync(path.join(settings.dataDir, 'version-2', 'zoodeck.lock'), JSON.stringify(owner));
  await purgeAtStart(settings, events);
  expect(filesOf(settings)).not.toContain('snapshot.0');
});

test('removes nothing if the logs are in the wrong folder', async () => {
  const settings = settingsIn(temporaryFolder());
  await fill({ ...settings, dataLogDir: settings.dataDir }, [1, 1, 1, 1]);
  fs.mkdirSync(path.join(settings.dataLogDir, 'version-2'), { recursive: true });
  const before = filesOf(settings);
  await purgeAtStart(settings, events);
  expect(filesOf(settings)).toEqual(before);
});

test('leaves the rest of a slow purge for later if the disk has room', async () => {
  const settings = settingsIn(temporaryFolder());
  await fill(settings, [1, 1, 1, 1, 1, 1]);
  const before = filesOf(settings);
  let nowMs = 0;
  const disk: Disk = {
    ...systemDisk,
    nowMs: () => nowMs,
    remove: (file) => systemDisk.remove(file).then(() => void (nowMs += 300)),
  };
  expect(await purgeAtStart(settings, events, disk)).toBe(true);
  expect(before.filter((name) => !filesOf(settings).includes(name))).toEqual(['log.1', 'log.2']);
});
