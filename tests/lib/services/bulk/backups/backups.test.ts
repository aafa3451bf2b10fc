import { existsSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as file from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as one from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as all from '@/app/api/clusters/[cluster]/backups/route';
import type { BackupSchedule, BackupSettings, BackupsResponse } from '@/lib/api/backups';
import { checkBackup } from '@/lib/data/backup/make';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { backupFigures, backupProblems } from '@/lib/services/bulk/backups/views';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { farTime } from '../../../../support/far-time';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

/** Backup schedules from the configuration file and the UI, with a real server and a real folder. */
let dir: string;
let folder: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
/** When the last backup of each schedule ended. */
const runs = new Map<string, number>();

const settings = (more: Partial<BackupSettings> = {}): BackupSettings => ({
  name: 'config',
  paths: ['/app'],
  when: `daily at ${farTime}`,
  timeZone: 'UTC',
  folder,
  keep: 2,
  ...more,
});
const configured = (port: number) => ({
  ...cluster('prod', [port], { readOnly: true }),
  backups: [settings()],
});

beforeEach(async () => {
  runs.clear();
  dir = await tempDir('backups');
  folder = path.join(dir, 'mounted');
  mkdirSync(folder);
  server = await startInProcess(path.join(dir, 'server'));
  client = connectTo(server.port);
  await client.create('/app', Buffer.from('root'), openAcl, 'persistent');
  for (let index = 0; index < 30; index += 1)
    await client.create(`/app/${index}`, Buffer.from(`value ${index}`), openAcl, 'persistent');
  host = startServices([configured(server.port)]);
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const list = async () => (await callRoute(all.GET, 'GET', 'prod')).body as BackupsResponse;
/** Waits until the schedule's next backup has finished, and returns the schedule. */
async function ended(name: string): Promise<BackupSchedule> {
  const schedule = await until(`a backup of ${name}`, async () => {
    const found = (await list()).schedules.find((each) => each.name === name)!;
    const isNew = found.running === null && found.last !== null && found.last.endedAt > (runs.get(name) ?? 0);
    return isNew ? found : undefined;
  });
  runs.set(name, schedule.last!.endedAt);
  return schedule;
}
const backUp = async (name: string): Promise<BackupSchedule> => {
  const { id } = (await list()).schedules.find((each) => each.name === name)!;
  expect((await callRoute(one.POST, 'POST', 'prod', { params: { id }, body: {} })).status).toBe(200);
  return ended(name);
};
/** A backup's file is named after the second in which it was made. */
async function backUpAfter({ name, files }: BackupSchedule): Promise<BackupSchedule> {
  await until('another second', () => (Date.now() - files[0]!.at > 1_000 ? true : undefined));
  return backUp(name);
}

test('a configured schedule makes a complete first backup at once, even of a read-only cluster', async () => {
  const schedule = await ended('config');
  expect(schedule).toMatchObject({
    origin: 'file',
    problem: null,
    last: { nodes: 31, unread: 0, fault: null },
  });
  const [made] = schedule.files;
  expect(schedule.files).toHaveLength(1);
  expect(made).toMatchObject({ nodes: 31, complete: true, before: false });
  expect(made!.name).toMatch(/^\d{4}-\d\d-\d\dT\d{6}Z_prod_app_[0-9a-f]{8}\.jsonl\.gz$/);
  const stored = path.join(folder, made!.name);
  expect(await checkBackup(stored)).toMatchObject({ nodes: 31, head: { root: '/app', cluster: 'prod' } });
  expect(statSync(stored).mode & 0o777).toBe(0o600);
  expect(new Date(schedule.nextAt!).toISOString()).toContain(`T${farTime}:00`);
  const refused = await callRoute(one.DELETE, 'DELETE', 'prod', { params: { id: schedule.id } });
  expect(refused.body.error!.message).toContain("is set in the console's configuration file");
});

test('a good backup is no problem in the moment before its folder is listed again', async () => {
  const problems: unknown[] = [];
  // The scheduler logs a run right after it has stored it.
  vi.spyOn(consoleHost().log, 'info').mockImplementation((fields) => {
    if ((fields as { event?: string }).event === 'backupMade')
      problems.push(backupProblems(configured(server.port)));
  });
  await ended('config');
  expect(problems).toEqual([[]]);
});

test('deletes the oldest backups after verifying a new one, and leaves other files alone', async () => {
  writeFileSync(path.join(folder, '2020-01-01T000000Z_prod_app_00000000.jsonl.gz'), 'of another console');
  const first = await ended('config');
  const second = await backUpAfter(first);
  expect(second.files).toHaveLength(2);
  const third = await backUpAfter(second);
  expect(third.files.map(({ name }) => name)).not.toContain(first.files[0]!.name);
  expect(third.files).toHaveLength(2);
  expect(readdirSync(folder)).toHaveLength(3);
});

test('keeps the last backup before a mass deletion across a restart, until the user deletes it', async () => {
  const [good] = (await ended('config')).files;
  expect(good).toMatchObject({ kept: null, missing: ['ttls', 'containers'] });
  // Files are named by the second, so earlier names save waiting for the next one.
  const age = (name: string, year: number): string => {
    const aged = name.replace(/^\d{4}/, String(year));
    renameSync(path.join(folder, name), path.join(folder, aged));
    return aged;
  };
  const name = age(good!.name, 2000);
  for (let index = 0; index < 30; index += 1) await client.delete(`/app/${index}`, -1);
  const kept = { name, kept: { kind: 'deleted', nodesBefore: 31, nodesAfter: 1 } };
  let schedule = await backUp('config');
  expect(schedule.files).toMatchObject([{ kept: null }, kept]);
  const data = path.join(dir, 'console');
  await host.stop({ keptAs: data });
  host = startServices([configured(server.port)], data);
  for (const year of [2001, 2002]) {
    age(schedule.files[0]!.name, year);
    schedule = await backUp('config');
  }
  expect(schedule.files).toMatchObject([{ kept: null }, { kept: null }, kept]);
  await callRoute(file.DELETE, 'DELETE', 'prod', { params: { id: schedule.id, name } });
  expect(readdirSync(folder)).toHaveLength(2);
});

test('reports a failed backup with its reason and keeps the good backups', async () => {
  const { files } = await backUpAfter(await ended('config'));
  renameSync(folder, `${folder}-away`);
  const failed = await backUp('config');
  expect(failed.problem).toMatchObject({
    kind: 'failed',
    message: `The folder ${folder} does not exist; create it, or mount its disk.`,
  });
  const prod = configured(server.port);
  expect(backupProblems(prod)).toEqual([failed.problem]);
  expect(backupFigures(prod)).toMatchObject([{ schedule: 'config', hasProblem: true, nodes: 31 }]);
  // The retry comes soon, not at the next scheduled time.
  expect(failed.nextAt! - failed.last!.endedAt).toBe(600_000);
  expect(existsSync(folder)).toBe(false);
  renameSync(`${folder}-away`, folder);
  expect((await backUp('config')).problem).toBeNull();
  expect(readdirSync(folder)).toEqual(expect.arrayContaining([files[0]!.name]));
});
