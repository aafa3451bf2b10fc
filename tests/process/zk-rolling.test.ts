import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { startChild, type Child } from '../support/child';
import { MixedEnsemble } from '../support/ensemble-members';
import { root } from '../support/member';
import { until } from '../support/wait';

// The members allow only `srvr`, which is ZooKeeper's default. tests/interop/migration.test.ts covers members that allow more.
let ensemble: MixedEnsemble;
let rolling: Child;

beforeAll(async () => {
  const config = { '4lw.commands.whitelist': 'srvr' };
  ensemble = await MixedEnsemble.start({ kinds: ['zoodeck', 'zoodeck', 'zoodeck'], config, isSteady: true });
});
afterEach(() => rolling.kill());
afterAll(() => ensemble.stop());

function start(...args: string[]): void {
  const connect = ensemble.members.map(({ address }) => address).join(',');
  rolling = startChild(path.join(root, 'server/bin/zkRolling'), ['--connect', connect, ...args]);
}

const requests = () => [...rolling.output().matchAll(/^Replac(?:e|ing) (\S+) \((\w+)\)/gm)];

async function requested(index: number) {
  const [, address] = await until(`request ${index + 1}`, () => requests()[index], 60_000);
  return ensemble.members.find((member) => member.address === address)!;
}

test('followers are replaced before the leader', async () => {
  start();
  for (const index of [0, 1, 2]) {
    const member = await requested(index);
    await member.halt();
    await member.start();
  }
  expect(await rolling.exited, rolling.output()).toBe(0);
  expect(requests().map(([, , role]) => role)).toEqual(['follower', 'follower', 'leader']);
});

test.each([
  ['fails', 'exit 3', 'failed: the command ended with 3. No further member was replaced.'],
  ['restarts nothing', 'true', 'still runs its old process'],
])('a command that %s stops the run at the first member', async (_, command, message) => {
  start('--exec', command, '--wait', '10');
  expect(await rolling.exited).toBe(1);
  expect(rolling.output()).toContain(message);
  expect(requests()).toHaveLength(1);
});

test('the run stops when another member goes down', async () => {
  start();
  const member = await requested(0);
  const other = ensemble.members.find((one) => one !== member)!;
  await other.kill();
  expect(await rolling.exited).toBe(1);
  expect(rolling.output()).toContain(`${other.address} went down, and it was not its turn.`);
});
