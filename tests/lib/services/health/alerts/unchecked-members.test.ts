import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Problem } from '@/lib/api/problems';
import { logSettingsOf, logsEntry } from '@/lib/config/logs-schema';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { memberLog } from '@/lib/services/ensemble/logs/member-logs';
import { startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { absenceChecker } from '@/lib/services/health/alerts/absence';
import { PeriodStore } from '@/lib/services/health/periods/period-store';
import { removeDir, tempDir } from '../../../../support/temp';
import { alertScene } from './unchecked-scene';

/** An alert about a member ends only if the source that showed the problem, or an equal one, shows its end. */

const scene = alertScene();
const onlySrvr = { '4lw.commands.whitelist': 'srvr' };

const memberOf = (): string => `127.0.0.1:${scene.server.port}`;

/** Returns why a problem with these words, from before the console started, cannot be checked after some more rounds. */
async function gapOf(kind: Problem['kind'], words: Problem['words'] = {}): Promise<string | undefined> {
  await scene.rounds(10, kind);
  const now = scene.clock.now();
  const found = { kind, member: memberOf(), tone: 'warn', since: 0 } as const;
  const problem = { ...found, value: 1, against: null, isCertain: true, words };
  new PeriodStore(metricsDatabase()).put('a', [{ problem, began: 0, seen: now, ended: now }]);
  return absenceChecker(scene.settings, [])({ ...found, cluster: 'a', text: '' })?.en;
}

test('refusals in a log stay open while the log cannot be read, also after a restart', async () => {
  const dir = await tempDir('unchecked-log');
  onTestFinished(() => removeDir(dir));
  const file = path.join(dir, 'zk.log');
  const log = (message: string, ageMs = 0): void =>
    appendFileSync(file, `${new Date(scene.clock.now() - ageMs).toISOString()} WARN ${message}\n`);
  const notices = async (seconds: number, eachRound = (): void => undefined) => {
    const sent = [];
    for (let passed = 0; passed < seconds; passed += 10) {
      eachRound();
      await memberLog(scene.settings, memberOf());
      sent.push(...(await scene.rounds(10, 'refusesClients')));
    }
    return sent.map(({ status, reason }) => [status, reason]);
  };
  const refuse = (): void => {
    for (const ageMs of [6_000, 3_000, 0]) log('Too many connections from /10.0.0.9 - max is 60', ageMs);
  };
  scene.settings = { ...scene.settings, logs: logSettingsOf(logsEntry.parse('zk.log'), dir) };
  await scene.start();
  expect(await notices(90, refuse)).toEqual([['firing', undefined]]);
  rmSync(file);
  expect(await notices(120)).toEqual([]);
  await scene.restart();
  expect(await notices(120)).toEqual([]);
  const { problems } = await scene.page();
  const open = problems.find(({ kind }) => kind === 'refusesClients');
  expect(open?.unchecked?.why.en).toBe('the console cannot read the member’s log');
  writeFileSync(file, '');
  expect(await notices(90, () => log('Snapshotting'))).toEqual([['resolved', undefined]]);
});

test('refusals that a member counted need the counter, and no log', async () => {
  await scene.start();
  const gaps = async () => [await gapOf('refusesClients'), await gapOf('refusedLogins')];
  expect(await gaps()).toEqual([undefined, undefined]);
  await scene.restartServer(onlySrvr);
  await expect.poll(gaps).toEqual(Array(2).fill('the member no longer reports this metric'));
});

test('slow writes need the member’s counters or the latency probe', async () => {
  const unmeasured = 'the console cannot measure the latency of writes';
  await scene.start();
  expect(await gapOf('slowWrites')).toBe('the console has no current reading');
  await expect.poll(() => gapOf('slowWrites')).toBeUndefined();
  await scene.restartServer(onlySrvr);
  await expect.poll(() => gapOf('slowWrites')).toBe(unmeasured);
  expect(await gapOf('slowWrites', { timed: 'sync' })).toBe(unmeasured);

  scene.settings = { ...scene.settings, latencyProbe: true };
  await scene.restart();
  startSampler();
  await expect.poll(() => gapOf('slowWrites', { timed: 'sync' })).toBeUndefined();
  // A quick sync does not show that the writes which the member counted are quick again.
  expect(await gapOf('slowWrites')).toBe(unmeasured);
});

test('after a restart, trouble that comes and goes needs a quiet period', async () => {
  await scene.start();
  const gaps = async () => [
    await gapOf('crashLoop'),
    await gapOf('recurringStalls'),
    await gapOf('memberDown'),
  ];
  const notYet = 'the console has no current reading';
  expect(await gaps()).toEqual([notYet, notYet, undefined]);
  await scene.rounds(240, '');
  expect(await gaps()).toEqual([undefined, undefined, undefined]);
});

test('a member that gave no session needs one, which the console then opens', async () => {
  await scene.start();
  const alert = {
    cluster: 'a',
    kind: 'noSessions',
    member: memberOf(),
    tone: 'warn',
    since: 0,
    text: '',
  } as const;
  expect(absenceChecker(scene.settings, [])(alert)?.en).toBe('the console has no current reading');
  await expect.poll(() => gapOf('noSessions')).toBeUndefined();
});

test('a stall of the disk needs the count of log writes, and a stall of requests does not', async () => {
  await scene.restartServer(onlySrvr);
  await scene.start();
  expect(await gapOf('memberStalled', { of: 'disk' })).toBe('the member no longer reports this metric');
  expect(await gapOf('memberStalled', { of: 'requests' })).toBeUndefined();
});
