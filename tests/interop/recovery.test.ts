import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Drill, type Setup } from '../faults/recovery/drill';
import { pageCommands } from '../faults/recovery/page';
import { scenarios, type Scenario, type ScenarioName } from '../faults/recovery/scenarios';
import type { ServerKind } from '../support/member';

/** A selection from `npm run faults -- --recovery`. The scenarios of an ensemble follow each other, with the same kazoo and Curator clients. */

const selection: { name: string; kinds: ServerKind[]; setup: Setup; names: ScenarioName[] }[] = [
  {
    name: 'Apache 3.8 and 3.9',
    kinds: ['apache 3.9', 'apache 3.8', 'apache 3.9'],
    setup: { config: { 'digest.enabled': false } },
    names: ['logs of 3.4 without a snapshot', 'old epoch, one member', 'point in time by time'],
  },
  {
    name: 'Zoodeck',
    kinds: ['zoodeck', 'zoodeck', 'zoodeck'],
    setup: { hasSmallDisks: true, hasAdminServer: true, config: { snapCount: 20, reconfigEnabled: true } },
    names: ['full disks', 'stored membership', 'snapshot of the AdminServer', 'recorder, twice'],
  },
];

const commands = new Set<string>();

describe.each(selection)('$name', ({ kinds, setup, names }) => {
  let drill: Drill;
  beforeAll(async () => {
    drill = await Drill.prepare(kinds, setup);
    await drill.begin();
  });
  afterAll(() => drill.stop());

  test.each(names)('recovers with running clients: %s', async (name) => {
    await (scenarios[name] as Scenario).run(drill);
    for (const command of drill.commands) commands.add(command);
  });
});

test('every command of docs/operate/recovery.md has run', () => {
  expect([...commands].sort()).toEqual(pageCommands.toSorted());
});
