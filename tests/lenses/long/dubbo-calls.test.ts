import { expect, test } from 'vitest';
import { disagreements } from '../../support/dubbo-judge';
import { recordCalls, type Call } from '../../support/lens-trees/dubbo-calls';
import { groups } from './dubbo/groups';
import { levels } from './dubbo/levels';
import { matching } from './dubbo/matching';
import { play } from './dubbo/play';
import { twoProtocols } from './dubbo/protocols';
import { rules } from './dubbo/rules';
import type { Setup } from './dubbo/scene';

// Real consumers of Dubbo 2.7 and 3 decide whether an interface has a provider. Each scene in ./dubbo has its own
// interface, and states the outcome for each consumer. `RECORD_TREES=1` saves the trees and the calls, which `npm test`
// compares with the console's answers without Java.

function isExpected({ scenes }: Setup, { scene, cause, error }: Call): boolean {
  if (cause === null || error === null) return cause === error;
  const { otherError } = scenes.find(({ name }) => name === scene)!;
  return error.includes('No provider available') || (otherError !== undefined && error.includes(otherError));
}

test.for([matching, rules, levels, twoProtocols, groups])(
  'Dubbo: the calls of real consumers end as the scenes of $name expect',
  async (setup) => {
    const { tree, calls } = await play(setup);
    const surprises = calls
      .filter((call) => !isExpected(setup, call))
      .map(({ scene, application, error }) => `${scene}, from ${application}: ${error ?? 'succeeded'}`);
    expect(surprises).toEqual([]);
    recordCalls(setup.name, tree, calls);
    expect(await disagreements(tree, calls)).toEqual([]);
  },
);
