import { expect, onTestFinished, test } from 'vitest';
import type { ApplicationDifference } from '@/lib/api/watch-differences';
import { minuteMs } from '@/lib/base/duration';
import { alertEntry, alertTargetOf } from '@/lib/config/alert-targets';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { sendWatchMessages } from '@/lib/services/health/alerts/watch-messages';
import { keepComparisons } from '@/lib/services/history/watches/net/keep-up';
import { Random } from '../../../../sim/random';
import { startWebhook } from '../../../../support/webhook';
import { DeploymentWorld, realInstances, root, type Instances } from './deployment-world';
import { client, clock, create, me, set, start, useScene } from './scene';
import { longTest } from '../../../../support/wait';

/**
 * The lines of a watch are the difference of the real instances. `DEPLOYMENT_SEEDS=50` runs more seeds.
 *
 * The page, the top bar and the message must agree.
 */

useScene();

const seeds = Array.from({ length: Number(process.env.DEPLOYMENT_SEEDS ?? 2) }, (_, index) => index + 1);
const sorted = (texts: Iterable<string>): string => [...texts].sort().join();

function expectedLines(then: Instances, now: Instances): string[] {
  return [...new Set([...then.keys(), ...now.keys()])].flatMap((name) => {
    const was = then.get(name) ?? new Map<string, string>();
    const is = now.get(name) ?? new Map<string, string>();
    const old = sorted(new Set(was.values()));
    const present = sorted(new Set(is.values()));
    const timeout = old === present || old === '' || present === '' ? '' : `timeout ${old} ${present}`;
    if (was.size === is.size && timeout === '') return [];
    const left = [...was.keys()].filter((one) => !is.has(one));
    const joined = [...is.keys()].filter((one) => !was.has(one));
    const counts = was.size === is.size ? '' : `${was.size} ${is.size}`;
    return [name, counts, sorted(left), sorted(joined), timeout].join('|');
  });
}

function lineOf({ name, before, after, left, joined, parameters }: ApplicationDifference): string {
  const changes = parameters.map((one) => `${one.field} ${one.before} ${one.after}`);
  return [name, before === after ? '' : `${before} ${after}`, sorted(left), sorted(joined), changes].join(
    '|',
  );
}

const linesOf = (after?: number) => me.differences({ watch: root, ...(after !== undefined && { after }) });

test.each(seeds)(
  'seed %i: the page, the top bar and the message agree with the real instances',
  longTest,
  async (seed) => {
    const random = new Random(seed);
    const hook = await startWebhook();
    onTestFinished(() => hook.stop());
    const world = new DeploymentWorld(client, random);
    await world.fill();
    await create(`${root}/setting`, '0');
    start();
    const target = alertTargetOf(
      alertEntry.parse({ type: 'webhook', name: 'ops', url: hook.url }),
      () => '',
    )!;
    await setConfiguredSettings({ ...consoleHost().settings, alerts: [target] });
    let sent = (await me.add({ path: root, target: 'ops' })).seen;
    let whenRead = await realInstances(client);
    let whenSent = await realInstances(client);
    let compared = 0;
    for (let round = 1; round <= 12; round += 1) {
      for (let count = random.int(1, 4); count > 0; count -= 1) {
        await world.step();
        // Both continue their work while the changes arrive.
        if (random.chance(0.5)) await (random.chance(0.5) ? keepComparisons() : me.list());
      }
      await set(`${root}/setting`, String(round));
      await me.untilLine(`set ${root}/setting ${round - 1} → ${round}`);
      const now = await realInstances(client);
      const expected = expectedLines(whenRead, now).sort();
      await expect.poll(async () => (await linesOf()).applications.map(lineOf).sort()).toEqual(expected);
      const { applications, znodes, position } = await linesOf();
      expect(znodes.map(({ path }) => path)).toEqual([`${root}/setting`]);
      const isLoss = applications.map(({ before, after }) => after! < before!);
      expect(isLoss).toEqual(isLoss.toSorted((one, other) => Number(other) - Number(one)));
      await expect.poll(async () => (await me.list()).watches[0]!.differences).toBe(expected.length + 1);

      const unsent = await linesOf(sent);
      await clock.advance(minuteMs);
      await sendWatchMessages();
      await sendWatchMessages();
      const [message] = hook.take() as unknown as {
        text: string;
        differences: { applications: ApplicationDifference[] };
      }[];
      expect(message!.differences.applications.map(lineOf).sort()).toEqual(
        expectedLines(whenSent, now).sort(),
      );
      const [heading, ...lines] = message!.text.split('\n');
      expect(Number.parseInt(heading!, 10)).toBe(unsent.applications.length + 1);
      const names = unsent.applications.map(({ name }) => name);
      expect(lines.map((line) => line.split(' ')[0]!).filter((word) => names.includes(word))).toEqual(names);
      expect(message!.text).not.toMatch(/%3A|[\da-f]{8}-[\da-f]{4}/);
      sent = position;
      whenSent = now;
      compared += expected.length;
      if (!random.chance(0.3)) continue;
      await me.markSeen(position, root);
      whenRead = now;
    }
    expect(compared).toBeGreaterThan(10);
  },
);
