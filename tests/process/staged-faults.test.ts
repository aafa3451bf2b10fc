import { afterAll, beforeAll, expect, test } from 'vitest';
import { memberName } from '@/lib/base/connection-string';
import { bundledHost, type BundledMember, ensembleMembers } from '@/lib/config/bundled';
import { startBundledEnsemble } from '@/lib/launch/bundled-ensemble';
import type { BundledServers } from '@/lib/launch/bundled-server';
import { fourLetter } from '../support/four-letter';
import { root } from '../support/member';
import { ensemblePorts } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { Writer } from '../support/writer';

/** The faults that guided scenarios inject, on members started as `npm start` starts them. Each fault ends automatically. */

let data: string;
let members: readonly BundledMember[];
let running: BundledServers;
beforeAll(async () => {
  data = await tempDir('staged-faults');
  const serverPort = await ensemblePorts();
  members = ensembleMembers({ kind: 'ensemble', serverPort, peerPort: serverPort + 7 });
  running = await startBundledEnsemble({
    root,
    dataDir: data,
    members,
    printLine: () => undefined,
    signal: new AbortController().signal,
  });
});
afterAll(async () => {
  await running?.stop();
  await removeDir(data);
});

const nameOf = ({ clientPort: port }: BundledMember): string => memberName({ host: bundledHost, port });

/** Returns `leader`, `follower`, `observer`, `looking` (running but not serving) or `down` (unreachable). */
async function roleOf({ clientPort }: BundledMember): Promise<string> {
  try {
    const answer = await fourLetter(clientPort, 'srvr', 2_000);
    return /^Mode: (\S+)/m.exec(answer)?.[1] ?? 'looking';
  } catch {
    return 'down';
  }
}
const roles = () => Promise.all(members.map(roleOf));
const untilRoles = (what: string, holds: (now: readonly string[]) => boolean) =>
  until(what, async () => {
    const now = await roles();
    return holds(now) ? now : undefined;
  });
const isWhole = (now: readonly string[]): boolean =>
  now.toSorted().join() === 'follower,follower,leader,observer';
const leader = async (): Promise<BundledMember> => members[(await roles()).indexOf('leader')]!;
async function writeMs(port: number, path: string): Promise<number> {
  const startedMs = performance.now();
  await new Writer(port).create(path, 'x');
  return performance.now() - startedMs;
}

test('a stopped member restarts after the given duration', async () => {
  const member = await leader();
  expect(running.control.stop(nameOf(member), 2_000)).toBe(true);
  // It cannot be stopped again meanwhile.
  expect(running.control.stop(nameOf(member), 2_000)).toBe(false);
  await untilRoles(
    'another leads',
    (now) => now.includes('leader') && now[members.indexOf(member)] === 'down',
  );
  await untilRoles('it is back', isWhole);
});

test('restore() immediately recovers all stopped and isolated members', async () => {
  const [one, two] = members.map(nameOf);
  expect(running.control.stop(one!, 30_000)).toBe(true);
  expect(running.control.inject(two!, 'cutOff', 30_000)).toBe(true);
  await untilRoles('nobody serves', (now) => !now.includes('leader'));
  const startedMs = performance.now();
  running.control.restore();
  await untilRoles('all serve', isWhole);
  expect(performance.now() - startedMs).toBeLessThan(15_000);
});

test('an isolated leader stops serving, another takes over, and it rejoins as a follower', async () => {
  const member = await leader();
  expect(running.control.inject(nameOf(member), 'cutOff', 4_000)).toBe(true);
  await untilRoles(
    'another leads',
    (now) => now.includes('leader') && now[members.indexOf(member)] === 'looking',
  );
  const now = await untilRoles('it is back', isWhole);
  expect(now[members.indexOf(member)]).toBe('follower');
});

test('one slow disk does not delay writes, but two do until the fault ends', async () => {
  await untilRoles('all serve', isWhole);
  const now = await roles();
  const [first, second] = members.filter((_, index) => now[index] === 'follower');
  const { clientPort } = await leader();
  expect(running.control.inject(nameOf(first!), 'slowDisk', 30_000)).toBe(true);
  expect(await writeMs(clientPort, '/one-slow')).toBeLessThan(400);
  expect(running.control.inject(nameOf(second!), 'slowDisk', 2_000)).toBe(true);
  expect(await writeMs(clientPort, '/two-slow')).toBeGreaterThan(400);
  await until('writes are fast again', async () =>
    (await writeMs(clientPort, `/after-${performance.now()}`)) < 400 ? true : undefined,
  );
  running.control.restore();
});

test('cannot stop or isolate a member that is not bundled', () => {
  expect(running.control.stop('127.0.0.1:1', 1_000)).toBe(false);
  expect(running.control.inject('10.0.0.1:2181', 'cutOff', 1_000)).toBe(false);
});
