import { afterAll, expect, test } from 'vitest';
import { GET as getMetrics } from '@/app/api/clusters/[cluster]/metrics/route';
import { hourMs } from '@/lib/base/duration';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { FolderStore } from '@/lib/services/ensemble/folders/folder-store';
import { growingFolders } from '@/lib/services/ensemble/folders/folder-monitor';
import { settingsSeen } from '@/lib/services/ensemble/members/settings-monitor';
import { nextStepOf, sentenceOf } from '@/lib/services/health/alerts/sentences';
import { problemsOf } from '@/lib/services/health/diagnosis/diagnosis';
import { callRoute, cluster, startServices } from '../../../../support/console-host';
import { startFakeMember } from '../../../../support/fake-member';
import { installTestClock } from '../../../../support/test-clock.ts';

// A real member would have to write gigabytes. tests/interop/folder-sizes.test.ts reads real ones.
const clock = installTestClock();
let logBytes = 1_024 * 1_048_576;
const start = (allowsConf: boolean) =>
  startFakeMember((word) => {
    if (word === 'srvr') return 'Zookeeper version: 3.8.0-abc\nZxid: 0x1\nMode: follower\nNode count: 5\n';
    if (word === 'conf' && allowsConf) return `dataDirSize=${logBytes}\ndataLogSize=500\n`;
    return `${word} is not executed because it is not in the whitelist.\n`;
  });
const members = await Promise.all([start(true), start(true), start(false)]);
const [first, second, third] = members.map(({ member }) => `127.0.0.1:${member.port}`) as [
  string,
  string,
  string,
];
const configured = () =>
  cluster(
    'a',
    members.map(({ member }) => member.port),
  );
const host = startServices([configured()]);
afterAll(() => Promise.all([host.stop(), ...members.map((member) => member.stop())]));

const current = () => consoleHost().settings.clusters[0]!;
const configure = (clusters: ClusterSettings[]) =>
  setConfiguredSettings({ ...consoleHost().settings, clusters });
const reported = () => problemsOf(current()).filter(({ kind }) => kind === 'growingFolders');

/** Advances the clock and waits until the next reading is stored. */
async function readAfter(hours: number, bytes: number): Promise<void> {
  await clock.advance(hours * hourMs);
  logBytes = bytes;
  await clusterProber(current()).refresh(0);
  const now = clock.now();
  const stored = () => {
    settingsSeen(current(), now);
    return new FolderStore(metricsDatabase()).list('a', now, Infinity).length;
  };
  await expect.poll(stored, { interval: 2, timeout: 60_000 }).toBe(2);
}

test('reports growing folders as one problem after a day, across a restart, until a purge', async () => {
  const grow = async (readings: number) => {
    for (let count = 0; count < readings; count += 1) await readAfter(0.75, logBytes + 64 * 1_048_576);
  };
  await grow(32);
  expect(reported()).toEqual([]);
  // Removing the cluster discards all of its state that is not stored.
  await configure([]);
  await configure([configured()]);
  await grow(3);
  const [problem, ...others] = reported();
  expect(others).toEqual([]);
  expect(problem).toMatchObject({ tone: 'warn', member: null, words: { folder: 'dataLogSize' } });
  expect(sentenceOf(problem!)).toBe(
    `The data folders of ${first} have only grown for more than a day: they hold 3.2 GiB and gain 2 GiB per day. Also growing: ${second}`,
  );
  expect(nextStepOf(problem!)).toContain('autopurge.purgeInterval=1 and autopurge.snapRetainCount=3');
  expect(growingFolders(current(), clock.now() + 2 * hourMs)).toEqual([]);
  expect(growingFolders({ ...current(), bundled: true }, clock.now())).toEqual([]);

  const { body } = await callRoute(getMetrics, 'GET', 'a', { query: { series: 'dataLogSize' } });
  expect(body.folders).toEqual({ [first]: 'separate', [second]: 'separate', [third]: 'notAllowed' });

  await readAfter(0.2, 256 * 1_048_576);
  expect(reported()).toEqual([]);
});
