import { expect, test } from 'vitest';
import { balancings } from '../balancer';
import { eventNames, resultOf } from './experience';

/** `INCIDENT_SEEDS=5000` runs more seeds, and `INCIDENT_FIRST=n` begins with another one. */
const seeds = Number(process.env.INCIDENT_SEEDS ?? eventNames.length);
const first = Number(process.env.INCIDENT_FIRST ?? 1);

test.each([
  ['own addresses', null] as const,
  ...balancings.map((one) => [`a ${one} balancer`, one] as const),
])(
  'the verdict and the timeline agree with the clients, and harmless events send no false alert: %s',
  async (name, balancing) => {
    const { failures, shares } = await resultOf(first, seeds, balancing);
    const all = shares.worked + shares.failed + shares.unknown;
    const percent = (seconds: number) => `${((100 * seconds) / all).toFixed(1)} %`;
    console.log(
      `With ${name}, of ${all} s in ${seeds} incidents, ${percent(shares.failed)} failed, and ${percent(shares.unknown)} are unknown.`,
    );
    expect(failures).toEqual([]);
  },
  600_000,
);
