import { expect, test } from 'vitest';
import { balancings } from './balancer';
import { type Outcome, runIncident } from './incident';

// The models of the diagnosis leave out its known limits (docs/operate/diagnosis.md), and are compared with recordings
// of Apache's members. record.ts says how to renew those.

/** `INCIDENT_SEEDS=5000` runs more seeds, and `INCIDENT_FIRST=n` begins with another one. */
const seeds = Number(process.env.INCIDENT_SEEDS ?? 200);
const first = Number(process.env.INCIDENT_FIRST ?? 1);
/** Seeds with rare combinations, which have exposed errors. They always run. */
const rareSeeds = [
  241, 375, 767, 943, 955, 1079, 1155, 1213, 1231, 1310, 1381, 1473, 1497, 1562, 1572, 1593, 1710, 1713, 1994,
  2121, 2523, 2649, 3923, 4509, 4866, 6027, 7287,
];

test('in generated incidents no statement is false, nor is a cause wrongly confirmed or excluded', async () => {
  const outcomes: Outcome[] = [];
  const range = Array.from({ length: seeds }, (_, index) => first + index);
  for (const seed of new Set([...range, ...rareSeeds])) outcomes.push(await runIncident(seed));
  const explained = outcomes.flatMap(({ explanations }) => explanations);
  const claims = explained.reduce((sum, one) => sum + one.claims, 0);
  const checked = outcomes.reduce((sum, { statements }) => sum + statements, 0);
  const failed = outcomes.filter(({ errors }) => errors.length > 0);
  console.log(
    `${outcomes.length} incidents, ${checked} diagnoses, ${failed.length} incidents with errors. ` +
      `${explained.length} problems confirm or exclude ${claims} causes.`,
  );
  expect(failed.slice(0, 30).map(({ story, errors }) => `${errors[0]} (${errors.length}) ${story}`)).toEqual(
    [],
  );
  expect(explained.length).toBeGreaterThan(seeds / 2);
  expect(claims).toBeGreaterThan(seeds / 10);
}, 600_000);

test.each(balancings)(
  'behind a %s balancer, no statement about the ensemble is false',
  async (balancing) => {
    const failures: string[] = [];
    for (let seed = first; seed < first + seeds; seed += 1) {
      const { story, errors } = await runIncident(seed, balancing);
      if (errors.length > 0) failures.push(`${errors[0]} (${errors.length}) ${story}`);
    }
    expect(failures).toEqual([]);
  },
  600_000,
);
