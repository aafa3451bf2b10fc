import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { isConsoleKind, problemKindNames, type ConsoleKind } from '@/lib/api/problem-kinds';
import { heartbeatEntry } from '@/lib/config/alert-targets';
import { ConfigIssueCollector } from '@/lib/config/collector';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { heartbeatOf } from '@/lib/config/resolve-heartbeat';
import { Task } from '@/lib/services/core/periodic/tasks';
import { reportedWrite } from '@/lib/services/core/periodic/write-tasks';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { consoleAbsenceChecker } from '@/lib/services/health/alerts/absence';
import { startAlerts } from '@/lib/services/health/alerts/alerts';
import { startHeartbeat } from '@/lib/services/health/alerts/heartbeat';
import { noCluster } from '@/lib/services/health/alerts/notices';
import { activeTargets } from '@/lib/services/health/alerts/targets';
import { startDiskMonitor } from '@/lib/services/health/storage/disk-monitor';
import { mayBecomeTrend } from '@/lib/services/health/storage/filling';
import { startCheckingDatabases } from '@/lib/services/health/tasks/database-checks';
import { alertScene } from './unchecked-scene';

/** The console's own alerts stay open until it has a reading of their kind, above all after a restart. */

const scene = alertScene();

const alertOf = (kind: string, target?: string) =>
  ({ cluster: noCluster, kind, member: null, target, tone: 'warn', since: 0, text: '' }) as const;

/** Returns the reason for an alert that this console has not seen. */
const gapOf = (kind: ConsoleKind, target?: string): string | undefined =>
  consoleAbsenceChecker([])(alertOf(kind, target))?.en;

const uncheckedKinds = (): string[] =>
  problemKindNames
    .filter(isConsoleKind)
    .filter((kind) => gapOf(kind, 'metrics.db') !== undefined)
    .sort();

async function failFor(seconds: number, task: Task, kind: string) {
  const sent = [];
  for (let passed = 0; passed < seconds; passed += 10) {
    task.countFailure(new Error('bug'));
    sent.push(...(await scene.rounds(10, kind)));
  }
  return sent.map(({ status }) => status);
}

test.each([
  ['taskFailing', {}],
  ['clusterTaskFailing', { cluster: 'a' }],
])('%s stays open after a restart, until the task succeeds', async (kind, options) => {
  await scene.start();
  const before = new Task('rare', options);
  expect(await failFor(130, before, kind)).toEqual(['firing']);
  await scene.restart(async () => before.stop());
  expect(await scene.rounds(120, kind)).toEqual([]);
  expect((await scene.page()).problems.find((one) => one.kind === kind)?.unchecked).toBeDefined();
  const task = new Task('rare', options);
  onTestFinished(() => task.stop());
  expect(await failFor(10, task, kind)).toEqual([]);
  expect(await scene.rounds(120, kind)).toEqual([]);
  task.succeeded();
  expect(await scene.next(kind, 80)).toMatchObject({ status: 'resolved' });
});

test('a task that is turned off has no problem, and a write shows that its task works', async () => {
  await scene.start();
  const task = new Task('optional');
  expect(await failFor(130, task, 'taskFailing')).toEqual(['firing']);
  task.stop();
  expect(await scene.next('taskFailing', 80)).toMatchObject({ status: 'resolved' });
  expect(gapOf('taskFailing', 'rareWrite')).toBe('the task has not succeeded yet');
  reportedWrite('rareWrite', () => undefined);
  expect(gapOf('taskFailing', 'rareWrite')).toBeUndefined();
});

test('the disk, the load and the databases are unchecked until they have been read', async () => {
  await scene.start();
  const unread = [
    'consoleDiskFilling',
    'consoleDiskFull',
    'consoleOverloaded',
    'databaseDamaged',
    'taskFailing',
  ];
  expect(uncheckedKinds()).toEqual(unread);
  startDiskMonitor();
  startCheckingDatabases();
  expect(gapOf('consoleDiskFull')).toBeUndefined();
  expect(gapOf('consoleDiskFilling')).toBe('the console has no current reading');
  await scene.clock.advance(45_000);
  expect([gapOf('consoleOverloaded'), gapOf('databaseDamaged', 'metrics.db')]).toEqual([
    undefined,
    undefined,
  ]);
});

test('a disk that cannot be measured is not known to have room', async () => {
  await scene.start();
  startDiskMonitor();
  const problem = {
    ...alertOf('consoleDiskFilling'),
    kind: 'consoleDiskFilling',
    value: 1,
    against: null,
    isCertain: true,
  } as const;
  const gap = () => consoleAbsenceChecker([problem])(problem)?.en;
  expect(gap()).toBeUndefined();
  const { dataDir } = consoleHost().settings;
  renameSync(dataDir, `${dataDir}-away`);
  // A file in its place keeps the probe from creating the folder again.
  writeFileSync(dataDir, '');
  await scene.clock.advance(10_000);
  const whileAway = gap();
  rmSync(dataDir);
  renameSync(`${dataDir}-away`, dataDir);
  await scene.clock.advance(10_000);
  expect([whileAway, gap()]).toEqual(['the console cannot check its disk', undefined]);
});

test('after a restart, only free space that still falls quickly may continue a trend', () => {
  const falling = (minutes: number, perMinute: number) =>
    Array.from({ length: minutes + 1 }, (_, minute) => 10_000 - minute * perMinute);
  const trends = [falling(0, 0), falling(2, 100), falling(2, 1), falling(2, -100), falling(30, 100)];
  expect(trends.map(mayBecomeTrend)).toEqual([true, true, false, false, false]);
});

test('a target is unchecked until it has accepted a message, unless it was removed', async () => {
  await scene.start();
  const { name, delivery } = activeTargets()[0]!;
  expect(gapOf('alertTargetFailing', name)).toBe('no message has been sent to the target yet');
  expect(gapOf('alertTargetFailing', 'removed')).toBeUndefined();
  await delivery.test(alertOf('test'), scene.clock.now());
  expect(gapOf('alertTargetFailing', name)).toBeUndefined();
});

test('the heartbeat is unchecked while it is paused, and until one is accepted', async () => {
  const monitor = createServer((_, response) => response.end());
  await new Promise<void>((resolve) => monitor.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    monitor.closeAllConnections();
    monitor.close();
  });
  await scene.start();
  const entry = heartbeatEntry.parse({ url: `http://127.0.0.1:${(monitor.address() as AddressInfo).port}/` });
  const file = { name: 'zoodeck.yaml', content: { heartbeat: entry } };
  const heartbeat = heartbeatOf({ env: {}, file, readText: () => '' }, new ConfigIssueCollector());
  startHeartbeat();
  await setConfiguredSettings({ ...consoleHost().settings, heartbeat });
  await scene.clock.advance(90_000);
  expect(gapOf('heartbeatFailing')).toBe('no heartbeat has been accepted yet');
  startSampler();
  startAlerts();
  await scene.clock.advance(90_000);
  expect(gapOf('heartbeatFailing')).toBeUndefined();
});
