import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ConsoleSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { viewKeyHistory } from '@/lib/services/ensemble/metrics/keys';
import { metrics } from '@/lib/services/ensemble/metrics/metrics';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { sampledAt, startSampler } from '@/lib/services/ensemble/metrics/sampler';
import { cluster, startServices } from '../../../../support/console-host';
import { startFakeMember } from '../../../../support/fake-member';
import { installTestClock } from '../../../../support/test-clock.ts';

const clock = installTestClock();
const mntr = readFileSync(
  new URL('../../core/command-output/apache-3.8.0/standalone-mntr.txt', import.meta.url),
  'utf8',
);
const withZnodes = (count: number) =>
  startFakeMember(() => mntr.replace(/(?<=zk_znode_count\t)\d+/, String(count)));
const [one, other] = await Promise.all([withZnodes(111), withZnodes(222)]);
const host = startServices([]);
afterAll(() => Promise.all([host.stop(), one.stop(), other.stop()]));

const change = (part: Partial<ConsoleSettings>) =>
  setConfiguredSettings({ ...consoleHost().settings, ...part });
const samples = () => new SampleStore(metricsDatabase()).samples('a', 0, Infinity);
const znodes = () => [...new Set(samples().map(({ sample }) => sample.znodes))];

test('sampling follows added, moved and removed clusters, and a new interval', async () => {
  startSampler();
  await change({ clusters: [cluster('a', [one.member.port])] });
  await clock.advance(1);
  expect(znodes()).toEqual([111]);

  await change({ clusters: [cluster('a', [other.member.port])] });
  const wordsBefore = one.words.length;
  await clock.advance(1);
  expect(znodes()).toEqual([222]);

  await change({ sampleEveryMs: 2_000 });
  await clock.advance(10_000);
  expect(samples().length).toBeGreaterThanOrEqual(4);
  expect(one.words).toHaveLength(wordsBefore);

  await change({ clusters: [] });
  const samplesBefore = samples().length;
  await clock.advance(10_000);
  expect(samples()).toHaveLength(samplesBefore);
  expect(sampledAt('a')).toBeNull();

  await change({ clusters: [cluster('a', [one.member.port])] });
  await clock.advance(1);
  expect(znodes()).toEqual([111]);
  expect(samples().length).toBeGreaterThanOrEqual(2);
});

test('a large fleet stores all mntr keys of a cluster once its charts are first viewed', async () => {
  const absent = Array.from({ length: 200 }, () => 1);
  await change({
    sampleEveryMs: 300_000,
    clusters: [cluster('b', [other.member.port]), cluster('many', absent)],
  });
  await clock.advance(1);
  const viewedAt = clock.now();
  const history = await viewKeyHistory(consoleHost().settings.clusters[0]!);
  expect(history.since('znode_count')).toBeGreaterThanOrEqual(viewedAt);
});

test('a large fleet stores a charted key while nobody views it, and its values follow the ensemble', async () => {
  const many = cluster(
    'many',
    Array.from({ length: 200 }, () => 1),
  );
  const configure = (id: string, port: number) =>
    change({ sampleEveryMs: 1_800_000, clusters: [cluster(id, [port]), many] });
  const chart = async () => {
    const query = { range: '6h', series: '', key: 'zk_znode_count' } as const;
    const { key } = await metrics(consoleHost().settings.clusters[0]!, query);
    return key!.members[0]!.values.filter((value) => value !== null);
  };
  startSampler();
  await configure('c', one.member.port);
  await clock.advance(1);
  await chart();
  // Memory drops the history an hour after the view.
  await clock.advance(4 * 1_800_000);
  await configure('c', other.member.port);
  expect(new Set(await chart())).toEqual(new Set([222]));
  await configure('renamed', one.member.port);
  const values = await chart();
  expect(new Set(values)).toEqual(new Set([111]));
  expect(values.length).toBeGreaterThanOrEqual(5);
});
