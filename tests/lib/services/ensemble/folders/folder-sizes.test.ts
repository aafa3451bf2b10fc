import { expect, onTestFinished, test } from 'vitest';
import { metricRanges, type MetricRange } from '@/lib/api/metrics';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { openDatabase } from '@/lib/services/core/databases/database';
import { FolderStore } from '@/lib/services/ensemble/folders/folder-store';
import { reportedSizes } from '@/lib/services/ensemble/folders/reported-sizes';
import { readMetrics } from '@/lib/services/ensemble/metrics/metrics';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';

const answered = { asked: 'conf', fault: null, enableWith: null };
const conf = (settings: object) =>
  new Map(Object.entries(settings).map(([name, value]) => [name, `${value}`]));

test('corrects the folder sizes of releases that report them swapped', () => {
  const settings = conf({ dataDirSize: 1, dataLogSize: 2 });
  for (const version of ['3.5.10', '3.6.4', '3.7.2', '3.8.3', '3.9.0', '3.9.1'])
    expect(reportedSizes(settings, version, answered), version).toMatchObject({
      dataDirSize: 2,
      dataLogSize: 1,
    });
  for (const version of ['3.8.4', '3.8.10', '3.9.2', '3.10.0-SNAPSHOT', '3.9.7-zoodeck-0.5.0'])
    expect(reportedSizes(settings, version, answered), version).toMatchObject({
      dataDirSize: 1,
      dataLogSize: 2,
    });
  expect(reportedSizes(settings, null, answered)).toBe('unknownVersion');
});

test('detects a shared folder by its path or its size', () => {
  const paths = { dataDir: '/a/version-2', dataLogDir: '/a/version-2' };
  for (const settings of [
    { dataDirSize: 7, dataLogSize: 7 },
    { ...paths, dataDirSize: 5, dataLogSize: 7 },
  ])
    expect(reportedSizes(conf(settings), null, answered)).toEqual({
      dataDirSize: 7,
      dataLogSize: 7,
      isShared: true,
    });
});

test('missing sizes have a reason, unless the member did not answer', async () => {
  const none = conf({ dataDirSize: -1 });
  expect(reportedSizes(none, 'v25.8.3.66-lts', answered)).toBe('keeper');
  expect(reportedSizes(none, '3.4.14', answered)).toBe('notReported');
  expect(reportedSizes(none, '3.9.3', { ...answered, asked: '/configuration' })).toBe('notAllowed');
  expect(reportedSizes(none, '3.9.3', { ...answered, fault: 'no', enableWith: 'line' })).toBe('notAllowed');
  expect(reportedSizes(none, '3.9.3', { ...answered, fault: 'timeout' })).toBeNull();
});

const start = Date.UTC(2026, 10, 22, 12);
const member = 'zk1:2181';

/** An hour of samples without minutes 32 and 33, and a reading every ten minutes. The log grows in minute 20. */
function anHour() {
  const db = openDatabase(':memory:');
  onTestFinished(() => void db.close());
  const store = new FolderStore(db);
  for (let minute = 0; minute < 60; minute += 10) {
    const sizes = { dataDirSize: 5, dataLogSize: minute < 20 ? 64 : 128, isShared: false };
    store.add('main', start + minute * minuteMs, new Map([[member, sizes]]));
  }
  const samples = Array.from({ length: 360 }, (_, index) => ({
    at: start + index * 10_000,
    member,
    sample: { znodes: 1 },
  }));
  new SampleStore(db).add(
    'main',
    samples.filter((_, index) => index < 192 || index >= 204),
  );
  const read = async (range: MetricRange, minute: number, now = start + 60 * minuteMs) => {
    const cluster = { id: 'main', members: [{ host: 'zk1', port: 2181 }] };
    const query = { range, to: start + minute * minuteMs - 1 };
    const { members } = await readMetrics(db, cluster, query, { now, sampleEveryMs: 10_000 });
    return members[0]!.series.dataLogSize!;
  };
  const outline = async (...args: Parameters<typeof read>) =>
    (await read(...args)).filter((value, index, all) => value !== all[index - 1]);
  return { db, store, read, outline };
}

test('infrequent readings form a continuous line in every range, and an outage is a gap', async () => {
  const { read, outline } = anHour();
  expect(await read('5m', 18)).toEqual(Array.from({ length: 30 }, () => 64));
  expect(await outline('1h', 60)).toEqual([64, 128, null, 128]);
  for (const range of Object.keys(metricRanges) as MetricRange[])
    expect((await read(range, 60)).at(-1), range).toBe(128);
  // After a week, the samples are gone.
  expect(await outline('6h', 300, start + 20 * dayMs)).toEqual([null, 64, 128, null]);
});

test('equal readings share a row, except across a gap, and rows expire after 30 days', () => {
  const { db, store } = anHour();
  const minutes = () =>
    store
      .list('main', 0, Infinity)
      .map(({ at, seen }) => [at, seen].map((time) => (time - start) / minuteMs).join('-'));
  const add = (minute: number) =>
    store.add(
      'main',
      start + minute * minuteMs,
      new Map([[member, { dataDirSize: 5, dataLogSize: 128, isShared: false }]]),
    );
  add(90);
  expect(minutes()).toEqual(['0-10', '20-50', '90-90']);
  // The clock is set back, which deletes nothing.
  add(45);
  expect(minutes()).toEqual(['0-10', '20-50', '90-90']);
  db.exec(`INSERT INTO ensembles (key, members, chroot) VALUES ('main', '[]', '')`);
  store.prune(start + 30 * dayMs + 30 * minuteMs);
  expect(minutes()).toEqual(['20-50', '90-90']);
});
