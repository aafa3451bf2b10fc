import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { MetricsResponse } from '@/lib/api/metrics';
import { hasSlowWrites, pointsOf, writeTimesOf, type Period } from '../support/charts/compare';
import { diskMs, type ChartScene } from '../support/charts/scene';
import type { Load } from '../support/charts/workload';

/** Changes the load and the disk's delay of one scene, and records when the console shows it. */

export const phaseNames = ['idle', 'fast', 'slow', 'recovered', 'left'] as const;
export type PhaseName = (typeof phaseNames)[number];

const light: Load = { connections: 2, readsPerSecond: 8, writesPerSecond: 2 };
const heavy: Load = { connections: 10, readsPerSecond: 40, writesPerSecond: 4 };
const plan: Record<PhaseName, { load: Load | null; diskMs: number; samples: number }> = {
  idle: { load: null, diskMs: diskMs.fast, samples: 3 },
  fast: { load: light, diskMs: diskMs.fast, samples: 5 },
  slow: { load: light, diskMs: diskMs.slow, samples: 7 },
  recovered: { load: heavy, diskMs: diskMs.fast, samples: 6 },
  left: { load: null, diskMs: diskMs.fast, samples: 3 },
};

/** The console's default. It samples its first cluster at the multiples of this time. */
const sampleMs = 10_000;
/** Each change comes just after a sample, which is the worst case. */
const afterSampleMs = 1_000;
const pollMs = 1_000;
const slowMs = 100;

export interface Phase extends Period {
  readonly charts: MetricsResponse;
  /** The clients' connections, and what the Overview showed at the end, by member. */
  readonly open: readonly number[];
  readonly overview: readonly (number | null)[];
  /** The time until the chart of each member that can show it had shown the disk's state, or null if one never did. */
  readonly chartMs: number | null;
  /** The time after which the Overview's problems agreed with the disk's state until the end, or null. */
  readonly problemMs: number | null;
  /** Whether the Stats were those from before the console started. */
  readonly hasFirstStats: boolean;
}

async function runPhase(scene: ChartScene, name: PhaseName): Promise<Phase> {
  const { load, diskMs: delayMs, samples } = plan[name];
  const isSlow = delayMs === diskMs.slow;
  const changedAt = Date.now();
  await scene.disk.setDelay(delayMs);
  await scene.setLoad(load);
  const from = Date.now();
  const end = changedAt - (changedAt % sampleMs) + samples * sampleMs + afterSampleMs;
  const shown = new Set<string>();
  let chartMs: number | null = null;
  let problemMs: number | null = null;
  for (;;) {
    await sleep(Math.max(0, Math.min(pollMs, end - Date.now())));
    const [charts, overview] = await Promise.all([scene.charts(), scene.overview()]);
    const to = Date.now();
    for (const member of scene.members) {
      const last = writeTimesOf(pointsOf(charts, member.name)).at(-1);
      if (last !== undefined && last >= slowMs === isSlow) shown.add(member.name);
    }
    // On the leader of 3.6 or later, a sync waits for no write.
    const blind = overview.members.filter(
      ({ role, version, latency }) =>
        role === 'leader' && latency?.write === null && !/^3\.[45]\./.test(version ?? ''),
    );
    if (scene.members.every(({ name }) => shown.has(name) || blind.some((one) => one.name === name)))
      chartMs ??= to - changedAt;
    problemMs = hasSlowWrites(overview) === isSlow ? (problemMs ?? to - changedAt) : null;
    if (to < end) continue;
    return {
      from,
      to,
      charts,
      chartMs,
      problemMs,
      open: scene.members.map(({ workload }) => workload.openIds.length),
      overview: overview.members.map(({ connections }) => connections),
      hasFirstStats: load === null && isDeepStrictEqual(await scene.stats(), scene.firstStats),
    };
  }
}

export async function runPhases(scene: ChartScene): Promise<Record<PhaseName, Phase>> {
  await sleep(sampleMs - ((Date.now() - afterSampleMs) % sampleMs));
  const phases: Partial<Record<PhaseName, Phase>> = {};
  for (const name of phaseNames) phases[name] = await runPhase(scene, name);
  return phases as Record<PhaseName, Phase>;
}
