import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as recorder from '@/app/api/clusters/[cluster]/recorder/route';
import { dayMs } from '@/lib/base/duration';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { applyBudget } from '@/lib/services/health/storage/budget';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { callRoute } from '../../../../support/console-host';
import { clock, host, me, restart, set, start, useScene } from './scene';

useScene();

test('where the recorder is forbidden, no value reaches the disk, and a restart loses only the old ones', async () => {
  const options = { history: { ...defaultHistorySettings, recorder: false } };
  await Promise.all([set('/config/a', 'secret-1'), set('/config/b/c', 'secret-c')]);
  start(options);
  await me.add({ path: '/config' });
  await set('/config/a', 'secret-2');
  await me.untilLine('set /config/a secret-1 → secret-2');
  expect((await me.list()).values).toBe('memory');
  await restart(() => set('/config/a', 'secret-3'), options);
  await me.untilState('/config', 'active');
  await set('/config/b/c', 'secret-d');
  await me.untilLine('set /config/b/c secret-c → secret-d');
  const rows = await me.rows();
  expect(rows.map(({ preview }) => preview?.unknown)).toEqual(['both', 'old', undefined, undefined]);
  expect(rows[1]!.preview!.after).toBe('secret-3');
  const files = readdirSync(host.dataDir, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  expect(files.map(({ name }) => name)).toContain('known.db');
  expect(
    files.filter((one) => readFileSync(path.join(one.parentPath, one.name)).includes('secret-')),
  ).toEqual([]);
});

test('watches continue while the recorder is started and stopped, and only watched paths have a past', async () => {
  start();
  await me.add({ path: '/config' });
  const at = clock.now() + 1;
  await expect.poll(() => clock.now()).toBeGreaterThan(at);
  const past = async (of: string) =>
    (await callRoute(node.GET, 'GET', 'main', { query: { path: of, at } })).status;
  expect([await past('/config/a'), await past('/other')]).toEqual([200, 410]);
  expect((await callRoute(recorder.GET, 'GET', 'main')).body.state).toBe('off');
  for (const [index, on] of [true, false].entries()) {
    await callRoute(recorder.PUT, 'PUT', 'main', { body: { on } });
    await expect
      .poll(async () => (await callRoute(recorder.GET, 'GET', 'main')).body.state)
      .toBe(on ? 'level' : 'off');
    await me.untilState('/config', 'active');
    await set('/config/a', String(index + 2));
    await me.untilLine(`set /config/a ${index + 1} → ${index + 2}`);
  }
  expect(await past('/other')).toBe(410);
});

test('a change just before a watch is added is not listed, although the recorder writes it later', async () => {
  start();
  await callRoute(recorder.PUT, 'PUT', 'main', { body: { on: true } });
  await expect.poll(async () => (await callRoute(recorder.GET, 'GET', 'main')).body.state).toBe('level');
  await callRoute(node.GET, 'GET', 'main', { query: { path: '/' } });
  await set('/config/a', '2');
  await me.add({ path: '/config' });
  await set('/config/a', '3');
  await me.untilLine('set /config/a 2 → 3');
  expect(await me.lines()).toHaveLength(1);
});

test('the values of a removed watch leave the disk with the history’s days', async () => {
  start({ history: { ...defaultHistorySettings, days: 1 } });
  await me.add({ path: '/config' });
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
  await me.remove('/config');
  const files = () =>
    readdirSync(path.join(host.dataDir, 'console', 'recorder', 'main'), { recursive: true });
  await expect.poll(files).not.toContain('watched/known.db');
  await applyBudget();
  expect(files()).toContain('watched/changes');
  await clock.advance(2 * dayMs);
  await applyBudget();
  expect(files().filter((name) => name.includes('changes'))).toEqual([]);
});

test('a watch does not make the history of a stopped recorder expire', async () => {
  start({ history: { ...defaultHistorySettings, days: 1 } });
  const record = async (on: boolean): Promise<void> => {
    await callRoute(recorder.PUT, 'PUT', 'main', { body: { on } });
    await expect
      .poll(async () => (await callRoute(recorder.GET, 'GET', 'main')).body.state)
      .toBe(on ? 'level' : 'off');
  };
  const written = () =>
    [...(recordedHistoryOf.made('main')?.find({ kinds: ['set'] }) ?? [])].flat().map((one) => one.path);
  await record(true);
  await set('/other', 'y');
  await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all' } });
  await expect.poll(written).toEqual(['/other']);
  await record(false);
  await me.add({ path: '/config' });
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
  await me.remove('/config');
  await expect.poll(() => clusterRecorder.made('main')!.isWriting).toBe(false);
  await clock.advance(2 * dayMs);
  await applyBudget();
  expect(readdirSync(path.join(host.dataDir, 'console', 'recorder', 'main'))).toContain('changes');
  expect(written()).toContain('/other');
});

test('a recorder of an earlier release continues with the net changes, although it stored no list of subtrees', async () => {
  start();
  await callRoute(recorder.PUT, 'PUT', 'main', { body: { on: true } });
  await expect.poll(async () => (await callRoute(recorder.GET, 'GET', 'main')).body.state).toBe('level');
  await restart(async (dataDir) => {
    const db = connectDatabase(path.join(dataDir, 'console', 'recorder', 'main', 'known.db'));
    db.exec("DELETE FROM state WHERE name IN ('roots', 'quiet')");
    db.close();
    await set('/other', 'y');
  });
  await callRoute(recorder.PUT, 'PUT', 'main', { body: { on: true } });
  const rows = async () =>
    (await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all' } })).body.changes;
  await expect.poll(rows).toMatchObject([{ kind: 'gap', recorded: { compared: true } }, { path: '/other' }]);
});
