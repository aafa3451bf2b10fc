import { mkdirSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import * as retention from '@/app/api/clusters/[cluster]/backups/[id]/retention/route';
import * as schedule from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as backups from '@/app/api/clusters/[cluster]/backups/route';
import type { BackupSchedule } from '@/lib/api/backups';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { succession } from '@/lib/services/bulk/archive/succession';
import { defaultBackupFolder } from '@/lib/services/bulk/backups/schedules';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { callRoute, cluster } from '../../../../support/console-host';
import { replaceConsole } from '../../../../support/replacement';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { installTestClock } from '../../../../support/test-clock.ts';
import { nextSecond, until } from '../../../../support/wait';
import { startWebhook } from '../../../../support/webhook';

/** The backups of a console that was restored or replaced. process/takeovers has whole consoles. */

serviceScenePerTest('hold', (port) => [cluster('a', [port])]);

const settled = (after?: BackupSchedule) =>
  until('the backup ends', async () => {
    const [found] = (await callRoute(backups.GET, 'GET', 'a')).body.schedules;
    return found!.running === null && found!.last !== null && found!.last.at !== after?.last!.at
      ? found
      : undefined;
  });

async function add(folder = defaultBackupFolder()): Promise<BackupSchedule> {
  const body = { name: 'all', paths: ['/'], when: 'manually', timeZone: 'UTC', keep: 1, folder };
  await callRoute(backups.POST, 'POST', 'a', { body });
  return settled();
}

/** Returns the number of files, and of those that are held. */
async function backUp(): Promise<unknown> {
  const before = await settled();
  await nextSecond();
  await callRoute(schedule.POST, 'POST', 'a', { params: { id: before.id }, body: {} });
  const { files, heldFiles } = await settled(before);
  return [files.length, heldFiles];
}

test('no backup is deleted until somebody confirms, even if this console has made them all', async () => {
  const { id } = await add();
  succession().update({ confirmedSchedules: [] });
  expect([await backUp(), await backUp()]).toEqual([
    [2, 2],
    [3, 3],
  ]);
  await callRoute(retention.POST, 'POST', 'a', { params: { id } });
  expect(await backUp()).toEqual([1, 0]);
});

test('a new schedule needs no confirmation, unless it continues the files of an earlier one', async () => {
  succession().update({ confirmedSchedules: [] });
  const { id } = await add();
  expect(await backUp()).toEqual([1, 0]);
  await callRoute(schedule.DELETE, 'DELETE', 'a', { params: { id } });
  succession().update({ confirmedSchedules: [] });
  await add();
  const { files, heldFiles } = await settled();
  expect(heldFiles).toBe(files.length);
});

test('a replaced console does not report that a failed backup works again', async () => {
  const clock = installTestClock();
  const hook = await startWebhook();
  const folder = `${defaultBackupFolder()}-disk`;
  onTestFinished(() => hook.stop());
  const alerts = [alertTargetOf(alertEntry.parse({ type: 'webhook', url: hook.url }), () => '')!];
  await setConfiguredSettings({ ...consoleHost().settings, alerts, backupFolders: [folder] });
  const sent = async (): Promise<string[]> => {
    for (let round = 0; round < 10; round += 1) {
      await Promise.all(await runAlertRound());
      await clock.advance(10_000);
    }
    return hook.take().flatMap(({ status, kind }) => (kind === 'backupFailing' ? status : []));
  };
  mkdirSync(folder);
  await add(folder);
  rmSync(folder, { recursive: true });
  await backUp();
  expect(await sent()).toEqual(['firing']);
  replaceConsole();
  expect(await sent()).toEqual([]);
});
