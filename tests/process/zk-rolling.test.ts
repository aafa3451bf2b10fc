import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { startChild, type Child } from '../support/child';
import { MixedEnsemble } from '../support/ensemble-members';
import { root } from '../support/member';
import { freePorts } from '../support/ports';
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
  const env = { UNITS: ensemble.home, PATH: `${ensemble.home}:${process.env['PATH']}` };
  rolling = startChild(path.join(root, 'server/bin/zkRolling'), ['--connect', connect, ...args], { env });
}

const result = () => JSON.parse(/^\{.*\}$/m.exec(rolling.output())![0]);

async function writePids(): Promise<void> {
  for (const { address, pid } of ensemble.members)
    await writeFile(path.join(ensemble.home, `${address}.pid`), String(pid));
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

test('a long wait is explained', async () => {
  const connect = (await freePorts(3)).map((port) => `127.0.0.1:${port}`).join(',');
  rolling = startChild(path.join(root, 'server/bin/zkRolling'), ['--connect', connect, '--wait', '12']);
  expect(await rolling.exited).toBe(1);
  expect(rolling.output()).toMatch(/^ {2}Waiting: (.+)\.\n\1 \(waited 12 s\)/);
});

test('an empty command is refused', async () => {
  start('--exec', '');
  expect(await rolling.exited).toBe(1);
  expect(rolling.output()).toContain('--exec is empty.');
});

test('the command runs without a temporary folder too', async () => {
  const args = [
    '--connect',
    ensemble.members.map(({ address }) => address).join(','),
    '--exec',
    'echo ran; exit 3',
  ];
  rolling = startChild(path.join(root, 'server/bin/zkRolling'), args, { env: { TMPDIR: '/nowhere' } });
  expect([await rolling.exited, rolling.output()]).toEqual([1, expect.stringContaining('ran\n')]);
});

test('a command that fails stops the run at the first member', async () => {
  start('--exec', 'exit 3', '--json');
  expect(await rolling.exited).toBe(1);
  const error = expect.stringContaining('the command ended with 3. No further member was replaced.');
  expect(result()).toEqual({ ok: false, members: [], error });
  expect(requests()).toHaveLength(1);
});

test('a command that restarts its member after it has ended is awaited, also for the leader', async () => {
  await writePids();
  // Three healthy readings, which end a step, take less time than this delay.
  start('--exec', '(sleep 3; kill "$(cat "$UNITS/$ZK_MEMBER.pid")") &', '--json');
  for (const index of [0, 1, 2]) {
    const member = await requested(index);
    await until('it has stopped', () => (member.running ? undefined : true));
    expect(requests()).toHaveLength(index + 1);
    await member.start();
  }
  expect(await rolling.exited, rolling.output()).toBe(0);
  expect(result()).toMatchObject({ ok: true, members: Array(3).fill({ restarted: true }) });
  expect(requests()[2]![2]).toBe('leader');
});

test('the script of docs/server/migration.md can be run again after an interruption', async () => {
  const page = await readFile(path.join(root, 'docs/server/migration.md'), 'utf8');
  const args = ['--exec', /--exec '(.+)'$/m.exec(page)![1]!, '--grace', '1'];
  // Like the real one, this systemctl stops a unit only if it runs. The test starts the new server.
  const programs = {
    ssh: 'sh -c "$2"',
    systemctl: 'f="$UNITS/$ZK_MEMBER.pid"; if [ -f "$f" ]; then kill "$(cat "$f")"; rm "$f"; fi',
  };
  for (const [name, line] of Object.entries(programs))
    await writeFile(path.join(ensemble.home, name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  await writePids();
  const replace = async (index: number) => {
    const member = await requested(index);
    await until('it has stopped', () => (member.running ? undefined : true));
    await member.start();
    return member.address;
  };
  start(...args);
  const first = await replace(0);
  await rolling.kill();

  start(...args, '--json');
  for (const index of [1, 2]) await replace(index);
  expect(await rolling.exited, rolling.output()).toBe(0);
  expect(rolling.output()).toContain(`  ${first} was not restarted within 1 s. It serves as follower`);
  expect(rolling.output()).toContain(`All members serve. These were not restarted: ${first}.`);
  expect(result().members).toMatchObject([
    { member: first, restarted: false },
    { restarted: true },
    { restarted: true },
  ]);
});

test('a command that restarts no member is a failure', async () => {
  start('--exec', 'true', '--grace', '1', '--json');
  expect(await rolling.exited, rolling.output()).toBe(1);
  const error = expect.stringContaining('No member was seen to restart within 1 s');
  expect(result()).toMatchObject({ ok: false, members: Array(3).fill({ restarted: false }), error });
});

test('the run stops when another member goes down', async () => {
  start();
  const member = await requested(0);
  const other = ensemble.members.find((one) => one !== member)!;
  await other.kill();
  expect(await rolling.exited).toBe(1);
  expect(rolling.output()).toContain(`${other.address} went down, and it was not its turn.`);
  await other.start();
  await ensemble.allServing();
});
