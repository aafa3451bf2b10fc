import { expect, test } from 'vitest';
import { eventNames, failuresOf } from './experience';

/** `INCIDENT_SEEDS=5000` runs more seeds, and `INCIDENT_FIRST=n` begins with another one. */
const seeds = Number(process.env.INCIDENT_SEEDS ?? eventNames.length);
const first = Number(process.env.INCIDENT_FIRST ?? 1);

test('a cluster whose clients could not work for 30 s of five minutes is not healthy, and harmless events send no alert', async () => {
  expect(await failuresOf(first, seeds)).toEqual([]);
}, 600_000);
