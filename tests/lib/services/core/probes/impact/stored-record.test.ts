import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { metricsDatabase, openDatabase } from '@/lib/services/core/databases/database';
import { impactRecordOf } from '@/lib/services/core/probes/impact/stored-record';
import { metricsMigrations } from '@/lib/store/schemas/metrics-schema';
import { cluster, startServices } from '../../../../../support/console-host';
import { factsWith } from '../../../../../support/facts';
import { removeDir, tempDir } from '../../../../../support/temp';
import { trailsAt } from '../../../health/diagnosis/readings-model';

const leaderless = factsWith({
  now: 1,
  trails: trailsAt([0, 1], (at) => (at === 0 ? {} : { role: 'looking' })),
});

/** Runs a console on a data folder, which is new if `from` is undefined. Returns the folder that it leaves. */
async function run(
  from: string | undefined,
  work: (shop: ReturnType<typeof cluster>) => void,
): Promise<string> {
  const dir = await tempDir('impact');
  onTestFinished(() => removeDir(dir));
  const shop = cluster('shop', [1]);
  const host = startServices([shop], from);
  const keptAs = path.join(dir, 'console');
  try {
    work(shop);
  } finally {
    await host.stop({ keptAs });
  }
  return keptAs;
}

function addOutage(shop: ReturnType<typeof cluster>): void {
  for (const agoMs of [20_000, 0])
    impactRecordOf(shop).conclude(Date.now() - agoMs, leaderless.availability, 30_000, true);
}

test('the downtime survives a restart of the console', async () => {
  let downMs = 0;
  const folder = await run(undefined, (shop) => {
    addOutage(shop);
    ({ downMs } = impactRecordOf(shop).figure(Date.now()));
  });
  expect(downMs).toBeGreaterThanOrEqual(20_000);
  await run(folder, (shop) =>
    expect(impactRecordOf(shop).figure(Date.now())).toMatchObject({ downMs, ratio: 0 }),
  );
});

test('a record that cannot be read is unknown time, and is not overwritten', async () => {
  const later = '{"format":2}';
  const first = await run(undefined, () =>
    metricsDatabase().prepare("INSERT INTO harmRecords VALUES ('shop', ?)").run(later),
  );
  const second = await run(first, (shop) => {
    expect(impactRecordOf(shop).figure(Date.now()).ratio).toBeNull();
    addOutage(shop);
  });
  await run(second, () =>
    expect(metricsDatabase().prepare('SELECT record FROM harmRecords').all()).toMatchObject([
      { record: later },
    ]),
  );
});

test('a database of the release before gets the table, and keeps its rows', () => {
  const before = metricsMigrations.findIndex((statements) => statements.includes('harmRecords'));
  const db = openDatabase(':memory:', metricsMigrations.slice(0, before));
  db.exec("INSERT INTO recoveryStates VALUES ('shop', '{}')");
  for (const statements of metricsMigrations.slice(before)) db.exec(statements);
  expect(
    db.prepare('SELECT cluster FROM recoveryStates UNION ALL SELECT cluster FROM harmRecords').all(),
  ).toMatchObject([{ cluster: 'shop' }]);
  db.close();
});
