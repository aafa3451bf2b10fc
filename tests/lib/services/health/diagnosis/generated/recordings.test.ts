import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../../../sim/random';
import { replyOf } from './answers';
import { type FaultName, faults, plainSetup } from './faults';
import { decisiveLines, type Recording, type SceneName, words } from './recording';
import { memberOf, type Product, World } from './world';

/** Checks that the simulated responses match those that record.ts captured from Apache members in the same scenes. */

const folder = new URL('./recordings/', import.meta.url);

const faultsOf: Partial<Record<SceneName, readonly FaultName[]>> = {
  healthy: [],
  srvrOnly: [],
  readOnly: ['cutOff'],
  majorityStopped: ['stopped', 'stopped'],
};

function staged(scene: SceneName, product: Product): World {
  const members = [memberOf(1), memberOf(2), memberOf(3), memberOf(4, true)];
  const settings = { tickMs: 500, syncLimit: 6, maxClientCnxns: 20, hasReadOnlyMode: scene === 'readOnly' };
  const whitelist = scene === 'srvrOnly' ? ['srvr'] : null;
  const world = new World({ ...plainSetup, product, whitelist, ...settings }, members, members[2]!);
  for (const [index, name] of (faultsOf[scene] ?? [scene as FaultName]).entries())
    faults[name](world, members[index]!, new Random(1));
  while (world.now < 20) world.step();
  return world;
}

describe.each(readdirSync(folder))('%s', (file) => {
  const recording = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as Recording;
  test.each(Object.keys(recording) as SceneName[])('%s', (scene) => {
    const world = staged(scene, /3\.\d/.exec(file)![0] as Product);
    // Only the first member had the short whitelist.
    for (const [index, member] of world.members.slice(0, scene === 'srvrOnly' ? 1 : undefined).entries())
      for (const word of words) {
        const simulated = [false, true].map((isUnlucky) => {
          world.step();
          const reply = replyOf(world, member, word, isUnlucky);
          return 'text' in reply ? decisiveLines(reply.text) : reply.failure;
        });
        const recorded = recording[scene][index]![word];
        expect(recorded.length).toBeGreaterThan(0);
        for (const answer of recorded)
          expect.soft(simulated, `${word} of member ${index + 1}`).toContain(answer);
      }
  });
});
