import type { LensesResponse } from '@/lib/api/lenses';
import { clusterResource } from '../stage/reading';
import type { ProductionStage } from '../stage/stage';
import type { ConsoleApi } from '../support/console-api';
import { until } from '../support/wait';
import type { Line } from './console-line';
import { median } from './median';

/** Measures the time from a failure on the production stage to its finding in `GET lenses`. */

const findingMaxMs = 60_000;

interface Failure {
  readonly what: string;
  readonly system: string;
  /** A part of the finding's text. */
  readonly sign: string;
  cause(): Promise<void>;
  repair(): Promise<void>;
}

function failuresOf({ model, applications, partitions }: ProductionStage): Failure[] {
  const { name } = model.applications.findLast(({ registration }) => registration === 'all')!;
  return [
    {
      what: 'from the last provider’s end to the finding',
      system: 'dubbo',
      sign: 'no provider',
      cause: () => applications.stop(name),
      repair: () => applications.start(name),
    },
    {
      what: 'from a partition’s lost leader to the finding',
      system: 'kafka',
      sign: partitions.last,
      cause: () => partitions.loseLeader(partitions.last),
      repair: () => partitions.regainLeader(partitions.last),
    },
  ];
}

async function lineOf(api: ConsoleApi, failure: Failure, rounds: number, withinMs: number): Promise<Line> {
  const { what, system, sign } = failure;
  const becomes = (isListed: boolean): Promise<boolean> => {
    const attempt = async (): Promise<true | undefined> => {
      const { lenses } = await api.get<LensesResponse>(clusterResource('lenses'));
      const findings = lenses.flatMap((lens) => (lens.system === system ? lens.findings : []));
      return findings.some(({ text }) => text.includes(sign)) === isListed || undefined;
    };
    return until(what, attempt, withinMs, 500).catch(() => false);
  };
  const limit = `${findingMaxMs / 1_000} s`;
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    if (!(await becomes(false))) return { what, value: 'listed without a failure', limit, good: false };
    await failure.cause();
    const began = performance.now();
    const isFound = await becomes(true);
    times.push(performance.now() - began);
    await failure.repair();
    if (!isFound) return { what, value: `not reached in ${withinMs / 1_000} s`, limit, good: false };
  }
  const slowest = Math.max(...times);
  const value = `${(median(times) / 1_000).toFixed(0)} s (slowest ${(slowest / 1_000).toFixed(0)} s)`;
  return { what, value, limit, good: slowest <= findingMaxMs };
}

/** Leaves the stage healthy. */
export function findingLines(
  api: ConsoleApi,
  stage: ProductionStage,
  rounds: number,
  withinMs: number,
): Promise<Line[]> {
  return Promise.all(failuresOf(stage).map((failure) => lineOf(api, failure, rounds, withinMs)));
}
