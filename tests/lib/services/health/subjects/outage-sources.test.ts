import { expect, test } from 'vitest';
import { OutageSources, sourcesPerRound } from '@/lib/services/health/lenses/outage-sources';
import { times } from '../../../../support/lens-trees/generated/parts';
import { interfaceOf, processOf, registryOf, type Application } from './registry';
import { Rounds } from './rounds';

const applications = times(20).map((index): Application => ({
  name: `app${index}`,
  interfaces: 30,
  consumers: 1,
}));
const running = registryOf(...applications);
const isList = (path: string): boolean => /^\/dubbo\/mall\.[^/]+\/providers$/.test(path);

test('nothing is read again while nothing is wrong', async () => {
  const rounds = new Rounds();
  await rounds.settle(running);
  expect(new OutageSources().next(rounds.roots, () => true)).toEqual([]);
});

test('all lists of many outages get their turn within the budget, and one of each in every round', async () => {
  const rounds = new Rounds();
  await rounds.settle(running);
  const stopped = new Set(applications.flatMap((one) => Object.keys(processOf(one))));
  await rounds.read(Object.fromEntries(Object.entries(running).filter(([path]) => !stopped.has(path))));
  const sources = new OutageSources();
  const turns = times(8).map(() => sources.next(rounds.roots, isList));
  const firsts = applications.map(({ name }) => `/dubbo/${interfaceOf(name)}/providers`);
  for (const due of turns) {
    expect(due).toHaveLength(sourcesPerRound);
    expect(due).toEqual(expect.arrayContaining(firsts));
  }
  expect(new Set(turns.flat()).size).toBe(20 * 30);
});
