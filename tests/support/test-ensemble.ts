import { onTestFinished } from 'vitest';
import { MixedEnsemble, type EnsembleOptions } from './ensemble-members';

/** Stops the ensemble when the current test ends, and prints its members' output if the test failed. */
export function untilTestEnds(ensemble: MixedEnsemble): MixedEnsemble {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail')
      for (const member of ensemble.members)
        console.log(`--- server ${member.id} (${member.kind})\n${member.output().slice(-4_000)}`);
    await ensemble.stop();
  });
  return ensemble;
}

/**
 * Starts an ensemble for the current test and waits until it serves.
 *
 * Keep `forceSync` on for Apache 3.8.0. Without it, elections often fail if the only follower lacks writes
 * (ZOOKEEPER-4685).
 */
export async function startEnsemble(options: EnsembleOptions): Promise<MixedEnsemble> {
  return untilTestEnds(await MixedEnsemble.start(options));
}
