import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { StreamedChange } from '@/lib/api/saved-watches';
import type { ReadChange } from '@/lib/data/history/reader';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { waitForRecorder } from '@/lib/services/history/recorder/time-range';
import { recordedSpans } from '@/lib/services/history/restore/span';
import { Random } from '../../../../sim/random';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { freePorts } from '../../../../support/ports';
import { watchesOf } from '../../../../support/saved-watches';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

/**
 * A client writes without a pause while a recorder is stopped and started beside a watch. The recorder must have all that it
 * would have alone, and the watch's stream each write once. `WATCH_SEEDS=2..20` runs other seeds.
 */

const [first = 1, last = first] = (process.env.WATCH_SEEDS ?? '1').split('..').map(Number);
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
const watched = ['/watched/a', '/watched/b', '/watched/c'];
const paths = [...watched, '/other'];
const pauses = 2;
const waitMaxMs = 60_000;

async function startScene() {
  const home = await tempDir('handover');
  const [clientPort, quorum, election] = await freePorts(3);
  mkdirSync(path.join(home, 'member'));
  writeFileSync(path.join(home, 'member', 'myid'), '1\n');
  const server = await startInProcess(path.join(home, 'member'), {
    clientPort: clientPort!,
    forceSync: 'no',
    standaloneEnabled: 'false',
    initLimit: 30,
    syncLimit: 30,
    'server.1': `127.0.0.1:${quorum}:${election}`,
  });
  const client = connectTo(clientPort!, { sessionTimeoutMs: 40_000 });
  await until('the client is connected', () => client.exists('/'));
  await plant(client, Object.fromEntries(paths.map((one) => [one, '0'])));
  const main = cluster('main', [clientPort!], { sessionTimeoutMs: 40_000 });
  const host = startServices([main]);
  onTestFinished(async () => {
    await client.close();
    await host.stop();
    await server.close();
    await removeDir(home);
  });
  return { client, main };
}

test.each(seeds)('seed %i', { timeout: 4 * waitMaxMs }, async (seed) => {
  const { client, main } = await startScene();
  const random = new Random(seed);
  const me = watchesOf('main');
  const recorder = clusterRecorder(main);
  const versions = new Map(paths.map((one) => [one, 0]));
  const write = async (one = paths[random.int(0, paths.length - 1)]!): Promise<undefined> => {
    versions.set(one, versions.get(one)! + 1);
    await client.setData(one, Buffer.from(String(versions.get(one))), -1);
  };
  const writeUntil = (what: string, isDone: () => boolean) =>
    until(what, async () => isDone() || (await write()), waitMaxMs, 40);
  const isServing = (): boolean => recorder.isInSync && !recorder.users.isActive;
  await setRecorder(main, { on: true });
  await until('it records', () => isServing() || undefined, waitMaxMs);
  await me.add({ path: '/watched' });
  const stream = await me.openChanges('path=/watched');
  await stream.untilCount('ready', 1);
  const at = Date.now() + 1;
  await until('that time is over', () => Date.now() > at + 1 || undefined);

  for (let pause = 1; pause <= pauses; pause += 1) {
    await setRecorder(main, { on: false });
    await writeUntil('the watch runs alone', () => stream.all('gap').length >= pause);
    for (let left = random.int(1, 20); left > 0; left -= 1) await write();
    await setRecorder(main, { on: true });
    await writeUntil('the recorder has taken over', isServing);
    for (const one of paths) await write(one);
    const isStreamed = (one: string): boolean =>
      stream.all('change').some(({ data }) => data.path === one && data.new.version === versions.get(one));
    await until('the stream has the last writes', () => watched.every(isStreamed) || undefined, waitMaxMs);
  }

  // Only a marked gap may skip writes, and nothing may repeat one.
  const streamed = new Map<string, { version: number; gaps: number }>();
  let gaps = 0;
  for (const { name, data } of stream.all()) {
    if (name === 'gap') gaps += 1;
    if (name !== 'change') continue;
    const { path: one, new: after, merged } = data as StreamedChange;
    const before = streamed.get(one);
    const skipped = after!.version! - 1 - merged - (before?.version ?? 0);
    expect(skipped, `${one} at ${after!.version}`).toBeGreaterThanOrEqual(0);
    if (before?.gaps === gaps) expect(skipped, `${one} at ${after!.version}`).toBe(0);
    streamed.set(one, { version: after!.version!, gaps });
  }
  expect(gaps).toBe(pauses);

  await until('all is recorded', async () => (await waitForRecorder(main, { stats: [] })) || undefined);
  const history = recordedHistoryOf(main);
  const ids = (batches: Iterable<ReadChange[]>) => [...batches].flat().map(({ id }) => id);
  expect(ids(history.find({}))).toEqual(ids(history.recorder.find({})));
  expect(recordedSpans(main)).toHaveLength(1);
  for (const one of paths) {
    const writes = [...history.find({ path: one })].flat().reduce((sum, { thinned }) => sum + 1 + thinned, 0);
    expect(writes, one).toBe(versions.get(one));
    const { body } = await callRoute(node.GET, 'GET', 'main', { query: { path: one, at } });
    expect(body).toMatchObject({ data: Buffer.from('0').toString('base64'), certainty: { level: 'exact' } });
  }
});
