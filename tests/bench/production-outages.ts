import { setTimeout as sleep } from 'node:timers/promises';
import type { ProductionStage } from '../stage/stage';
import { until } from '../support/wait';
import type { Webhook } from '../support/webhook';
import type { Line } from './console-line';
import type { ReadCounter } from './read-counter';

/** Measures the time from an application's stop to its message, while other alerts are open and no page is. */

const apartMs = 120_000;
const messageMaxMs = 90_000;

/** Leaves the stage healthy. */
export async function outageLines(
  { model, applications }: ProductionStage,
  hook: Webhook,
  counter: ReadCounter,
): Promise<Line[]> {
  const named = (registration: string): string[] =>
    model.applications.filter((one) => one.registration === registration).map(({ name }) => name);
  const standing = named('all')[1]!;
  const others = [named('all')[0]!, named('interface')[0]!, named('instance')[0]!];
  const stop = async (name: string): Promise<number> => {
    hook.take();
    await applications.stop(name);
    const began = performance.now();
    const attempt = (): true | undefined =>
      hook.take().some(({ status, target }) => status === 'firing' && target === name) || undefined;
    const isSent = await until(name, attempt, apartMs, 500).catch(() => false);
    const tookMs = performance.now() - began;
    await sleep(Math.max(0, apartMs - tookMs));
    return isSent ? tookMs : Infinity;
  };
  await stop(standing);
  counter.take();
  const times: number[] = [];
  for (const name of others) times.push(await stop(name));
  const { reads } = counter.take();
  for (const name of [standing, ...others]) await applications.start(name);
  return [
    {
      what: 'from three applications’ stops to their messages, beside a standing outage',
      value: times.map((ms) => (ms === Infinity ? 'none' : `${(ms / 1_000).toFixed(0)} s`)).join('; '),
      limit: `${messageMaxMs / 1_000} s`,
      good: times.every((ms) => ms <= messageMaxMs),
    },
    {
      what: 'reads a second in that time',
      value: (reads / ((others.length * apartMs) / 1_000)).toFixed(0),
      limit: '',
      good: true,
    },
  ];
}
