import { expect, test } from 'vitest';
import { jobKinds } from '@/lib/api/job-kinds';
import { minuteMs } from '@/lib/base/duration';
import { runAlertRound } from '@/lib/services/health/alerts/alerts';
import { sendWatchMessages } from '@/lib/services/health/alerts/watch-messages';
import { startRecordingProblems } from '@/lib/services/health/timeline/problem-recorder';
import { Random } from '../../../../sim/random';
import { watchesOf } from '../../../../support/saved-watches';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';
import { until } from '../../../../support/wait';
import { crawlReads, crawlTools, crawlWrites, operationsOf } from './planted/crawl';
import { Moves } from './planted/moves';
import { clusters, namedSecrets, vaults, World } from './planted/world';

/**
 * Runs a seeded mix of jobs, watches and alerts while masks, roles and users change. Every reply to a user without `reveal`,
 * every message, every answer of MCP and the log are searched for marked secrets. `PLANTED_SEEDS=2..9` runs other seeds.
 */
const [first = 1, last = first] = process.env.PLANTED_SEEDS?.split('..').map(Number) ?? [];
const seeds = Array.from({ length: last - first + 1 }, (_, at) => first + at);
const rounds = 4;

async function useFeatures(world: World): Promise<void> {
  for (const cluster of clusters) {
    const add = async (kind: string, body: object) =>
      expect(await world.ask('op', `POST ./${kind}`, { params: { cluster }, body })).toMatchObject({
        status: 200,
      });
    const watches = watchesOf(cluster, world.headersOf('op'));
    await watches.add({ path: '/app', target: cluster === 'main' ? 'webhook' : 'slack' });
    await watches.add({ path: '/app/cfg', target: 'email' });
    await watchesOf(cluster, world.headersOf('vi')).add({ path: '/app' });
    for (const path of [...vaults.map((vault) => `${vault}/a`), ...Object.keys(namedSecrets)]) {
      await add('checks', { name: `value of ${path}`, path, expect: { value: 'expected' } });
      if (cluster === 'main')
        await add('checks', { name: `twin of ${path}`, path, expect: { sameAs: `other:${path}` } });
    }
    const { folders } = await world.json('op', 'GET ./backups', { params: { cluster } });
    for (const [at, path] of vaults.slice(0, 3).entries())
      await add('backups', {
        name: `v${at}`,
        paths: [path],
        when: 'daily at 02:30',
        timeZone: 'UTC',
        keep: 3,
        folder: folders[0],
      });
    const files = await until('each schedule has a backup', async () => {
      const { schedules } = await world.json('op', 'GET ./backups', { params: { cluster } });
      const made = schedules.map((one: { id: string; files: { name: string }[] }) => ({
        cluster,
        id: one.id,
        name: one.files[0]?.name,
      }));
      return made.every(({ name }: { name?: string }) => name !== undefined) ? made : undefined;
    });
    (world.ids['backups'] ??= []).push(...files);
  }
}

/** Lets a minute pass, in which the watches see all changes, and all messages are delivered. */
async function deliver(world: World, clock: TestClock): Promise<void> {
  for (const cluster of clusters) {
    const beat = `beat ${world.story.length} ${clock.now()}`;
    await world.clients[cluster].setData('/app/beat', Buffer.from(beat), -1);
    const script = await watchesOf(cluster, world.headersOf('vi')).openChanges('path=/app&lastEventId=0');
    await until('the last change', () => script.text().includes(beat) || undefined);
    script.close();
    world.search(script.text(), world.hiddenMarkers(), 'the stream of changes');
  }
  for (let half = 0; half < 2; half++) {
    await sendWatchMessages();
    await Promise.all(await runAlertRound());
    await clock.advance(minuteMs / 2 + 1_000);
  }
  world.searchMessagesAndLog();
}

test.each(seeds)(
  'no secret leaves its mask or the console, whatever changes (seed %i)',
  async (seed) => {
    const clock = installTestClock();
    const random = new Random(seed);
    const world = await World.start(random);
    const moves = new Moves(world);
    const operations = await operationsOf(world);
    const expectNoLeak = () => expect(world.leaks.slice(0, 20), world.story.join('\n')).toEqual([]);
    startRecordingProblems();
    await useFeatures(world);
    for (let round = 0; round < rounds; round++) {
      await moves.read();
      for (const kind of random.shuffled(jobKinds)) {
        await moves.plan(kind);
        await moves.rotate();
        if (random.chance(0.25)) await moves.changeEditor();
        if (random.chance(0.7)) await moves.run();
      }
      await deliver(world, clock);
      for (let count = 0; count < 3; count++) await moves.toggleMask();
      await moves.changeEditor();
      await crawlReads(world, world.mayReveal('ed') ? 'vi' : 'ed', operations);
      await crawlTools(world, random.pick(['op', 'ed'] as const));
      for (let count = 0; count < 5; count++) await moves.run();
      await deliver(world, clock);
      expectNoLeak();
    }
    // Chance may have left a kind out.
    for (const kind of jobKinds)
      for (let attempt = 0; attempt < 30 && !world.covered.has(`ran ${kind}`); attempt++) {
        await moves.rotate();
        await moves.plan(kind, 'op');
        for (let count = 0; count < 3; count++) await moves.run();
      }
    await crawlReads(world, 'vi', operations);
    await crawlWrites(world, 'vi', operations);
    await deliver(world, clock);
    expectNoLeak();
    const expected = [
      ...operations.map(({ id }) => `asked ${id}`),
      ...jobKinds.map((kind) => `ran ${kind}`),
      ...world.receivers.targets.map(({ type }) => `message ${type}`),
      ...['read', 'search', 'tree', 'changes'].map((tool) => `tool ${tool}`),
      // Values that no mask covers do arrive, so the search can find them.
      ...['node', 'export', 'changes/[id]', 'jobs/[id]/items/[seq]'].map(
        (route) => `shows GET clusters/[cluster]/${route}`,
      ),
      'a message names a changed password',
    ];
    expect(expected.filter((one) => !world.covered.has(one))).toEqual([]);
  },
  600_000,
);
