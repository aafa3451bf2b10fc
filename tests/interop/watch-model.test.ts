import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { MixedEnsemble } from '../support/ensemble-members';
import { failures, runModel, type ModelMembers } from './watch-model/run';

/**
 * Compares watches with an independent client's writes (docs/develop/testing.md). `WATCH_SEEDS=2..20` runs other seeds.
 *
 * A watch must show, merge or mark each change, and no old value may be wrong. A seed fixes the writes and the
 * failures, but not their timing.
 */

const [first = 1, last = first] = (process.env.WATCH_SEEDS ?? '1').split('..').map(Number);
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);

describe.each(['apache 3.4', 'apache 3.9'] as const)('an ensemble of %s', (kind) => {
  let ensemble: MixedEnsemble;
  beforeAll(async () => {
    const config = { maxSessionTimeout: 60_000, forceSync: 'no' };
    ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind], isSteady: true, config });
  });
  afterAll(() => ensemble?.stop());

  const membersOf = (hasRecorder: boolean): ModelMembers => ({
    ports: ensemble.members.map(({ port }) => port),
    quorumPorts: hasRecorder ? ensemble.members.map(({ peerPorts }) => peerPorts.quorum) : null,
    hasRecursiveWatches: kind !== 'apache 3.4',
    connect: () => ensemble.client(undefined, 60_000),
    async elect() {
      const leader = await ensemble.leader();
      await leader.kill();
      await ensemble.leader();
      await leader.start();
    },
    allServing: () => ensemble.allServing(),
  });

  test.each(seeds)('without a recorder, seed %i', async (seed) => {
    const { faults, ownShare } = await runModel(seed, membersOf(false), failures);
    expect(faults).toEqual([]);
    expect(ownShare).toBeGreaterThan(0.5);
  });

  test.each(seeds)('with a recorder, seed %i', async (seed) => {
    // The files of the recorder's process cannot be copied at one point in time.
    const chosen = failures.filter((failure) => failure !== 'crash');
    const { faults, ownShare } = await runModel(seed, membersOf(true), chosen);
    expect(faults).toEqual([]);
    expect(ownShare).toBeGreaterThan(0.8);
  });
});
