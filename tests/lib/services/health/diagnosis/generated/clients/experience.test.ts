import { expect, test } from 'vitest';
import { eventNames, resultOf } from './experience';

/** `INCIDENT_SEEDS=5000` runs more seeds, and `INCIDENT_FIRST=n` begins with another one. */
const seeds = Number(process.env.INCIDENT_SEEDS ?? eventNames.length);
const first = Number(process.env.INCIDENT_FIRST ?? 1);

test('the verdict and the timeline agree with the clients, and harmless events send no false alert', async () => {
  const { failures, shares } = await resultOf(first, seeds);
  const all = shares.worked + shares.failed + shares.unknown;
  const percent = (seconds: number) => `${((100 * seconds) / all).toFixed(1)} %`;
  console.log(
    `Of ${all} s in ${seeds} incidents, ${percent(shares.failed)} failed, and ${percent(shares.unknown)} are unknown.`,
  );
  expect(failures).toEqual([]);
}, 600_000);
