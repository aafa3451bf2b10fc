import fs from 'node:fs';
import path from 'node:path';
import { listSnapshots } from '@/server/storage/blocking';
import type { Random } from '../sim/random';
import type { EnsembleMember, MixedEnsemble } from '../support/ensemble-members';
import type { StalledCalls } from '../support/stalled-calls';
import { until } from '../support/wait';
import type { FaultClient } from './client';
import type { Entry, Fault } from './history';
import type { MemberNetwork } from './network';
import { storm } from './storm';
import type { Ground } from './workload';

/**
 * The faults, chosen from one seed. Each fault does its damage and then removes it. Unless noted otherwise, the
 * ensemble must recover by itself while the next fault is starting.
 */

export interface Scene {
  readonly ensemble: MixedEnsemble;
  readonly network: MemberNetwork;
  readonly random: Random;
  readonly ground: Ground;
  /** A client whose operations are also recorded in the history. */
  readonly client: FaultClient;
  /** The member whose data folder is on its own small disk. */
  readonly smallDisk: EnsembleMember;
  readonly calls: StalledCalls;
}

/** Longer than syncLimit, so that the other members drop the absent one. */
const awayMs = [2_600, 5_000] as const;
const bigBytes = 900 * 1024;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const away = ({ random }: Scene): Promise<void> => pause(random.int(...awayMs));
const nameOf = ({ id, kind }: EnsembleMember): string => `server ${id} (${kind})`;

async function killAndStart({ random }: Scene, member: EnsembleMember): Promise<string> {
  await member.kill();
  await pause(random.int(0, 2_000));
  await member.start();
  return nameOf(member);
}

async function hold(scene: Scene, member: EnsembleMember): Promise<string> {
  member.suspend();
  await away(scene);
  member.resume();
  return nameOf(member);
}

async function aFollower({ ensemble, random }: Scene): Promise<EnsembleMember> {
  const leader = await ensemble.leader();
  return random.pick(ensemble.members.filter((member) => member !== leader));
}

/** Drops traffic in both directions between one member and all others. Its clients can still reach it. */
async function isolate(scene: Scene): Promise<string> {
  const { ensemble, network, random } = scene;
  const member = random.chance(0.5) ? await ensemble.leader() : random.pick(ensemble.members);
  for (const { id } of ensemble.members)
    if (id !== member.id) {
      network.lose(id, member.id);
      network.lose(member.id, id);
    }
  await away(scene);
  network.heal();
  return nameOf(member);
}

/** Drops the traffic from one member to one other member, or to all others. */
async function oneWay(scene: Scene): Promise<string> {
  const { ensemble, network, random } = scene;
  const [from, to] = random.shuffled(ensemble.members) as [EnsembleMember, EnsembleMember];
  const toAll = random.chance(0.5);
  for (const { id } of toAll ? ensemble.members : [to]) if (id !== from.id) network.lose(from.id, id);
  await away(scene);
  network.heal();
  return `${nameOf(from)} to ${toAll ? 'all others' : nameOf(to)}`;
}

/** Drops a member's replies to clients. Their requests still arrive and are applied. */
async function mute(scene: Scene): Promise<string> {
  const member = scene.random.pick(scene.ensemble.members);
  scene.network.lose(member.id, 0);
  await away(scene);
  scene.network.heal();
  return nameOf(member);
}

/** Fills the remaining space of the disk that holds the file. */
function fill(file: string): void {
  const fd = fs.openSync(file, 'w');
  try {
    for (const size of [1024 * 1024, 4096])
      for (const block = Buffer.alloc(size); ;)
        try {
          fs.writeSync(fd, block);
        } catch (error) {
          if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
          break;
        }
  } finally {
    fs.closeSync(fd);
  }
}

async function fullDisk({ smallDisk: member }: Scene): Promise<string> {
  const filler = path.join(member.dataDir, 'filler');
  fill(filler);
  try {
    await until(`${nameOf(member)} stops on a full disk`, () => (member.running ? undefined : true), 30_000);
  } finally {
    fs.rmSync(filler);
  }
  await member.start();
  return nameOf(member);
}

/** One kind of file operation waits on one member. In half of the cases, the member is killed while it waits. */
async function stalledDisk(scene: Scene): Promise<string> {
  const { ensemble, random, calls } = scene;
  const member = random.chance(0.5) ? await ensemble.leader() : random.pick(ensemble.members);
  const operation = random.pick(['open', 'write', 'sync', 'resize', 'rename'] as const);
  const isKilled = random.chance(0.5);
  await calls.stall(operation, `${member.dataDir}/version-2`);
  await away(scene);
  if (isKilled) await member.kill();
  await calls.release();
  if (isKilled) await member.start();
  return `${operation} on ${nameOf(member)}${calls.isHit ? '' : ', never called'}${isKilled ? ', killed' : ''}`;
}

async function othersWrite({ ground, client }: Scene): Promise<void> {
  await until('the others write', async () => {
    const entry = await client.write(ground.registers[0]!, `${client.name} ${performance.now()}`);
    return entry.outcome === 'ok' ? true : undefined;
  });
}

/**
 * Simulates a lost disk. ZooKeeper tolerates this only if a quorum of the other members has all data. So they first
 * acknowledge a write without the member, and no other fault starts until it serves again.
 */
async function wipe(scene: Scene): Promise<string> {
  const { ensemble, random, smallDisk } = scene;
  await ensemble.allServing();
  // A mount point cannot be removed.
  const member = random.pick(ensemble.members.filter((one) => one !== smallDisk));
  await member.kill();
  await othersWrite(scene);
  await member.wipe();
  await member.start();
  await member.serving();
  return nameOf(member);
}

async function rolling({ ensemble, random }: Scene): Promise<string> {
  const order = random.shuffled(ensemble.members);
  for (const member of order) {
    await member.halt();
    await member.start();
    await member.serving();
  }
  return order.map(nameOf).join(', ');
}

/** Writes large values while a member is down, and continues while it syncs. */
async function lag(scene: Scene): Promise<string> {
  const { ground, client, random } = scene;
  const member = await aFollower(scene);
  const write = async (count: number): Promise<void> => {
    for (let number = 0; number < count; number += 1)
      await client.write(random.pick(ground.bigs), `${client.name} ${performance.now()}`, bigBytes);
  };
  await member.kill();
  await write(8);
  await member.start();
  await Promise.all([member.serving(), write(12)]);
  return nameOf(member);
}

/** Creates many ephemerals in one session and closes it. Returns the number created. */
async function comeAndGo({ ground, client }: Scene, count: number, pathLength: number): Promise<number> {
  const pathOf = (index: number): string =>
    `${ground.crowd}/${client.name}-${Math.round(performance.now())}-${index}-`.padEnd(pathLength, 'x');
  const made = await Promise.all(
    Array.from({ length: count }, (_, index) => client.create('ephemeral', pathOf(index), 'ephemeral')),
  );
  await client.close();
  return made.filter(({ outcome }) => outcome === 'ok').length;
}

/** Closes a session whose ephemerals' paths total more than 2 MiB. */
async function crowd(scene: Scene): Promise<string> {
  const leader = await scene.ensemble.leader();
  const count = await comeAndGo(scene, 4_500, 500);
  await scene.client.list(scene.ground.crowd);
  return `${count} ephemerals at ${nameOf(leader)}`;
}

/** Corrupts the snapshots after `zxid`, and returns their number. */
function damageSnapshots({ dataDir }: EnsembleMember, zxid: bigint): number {
  const snapshots = listSnapshots(path.join(dataDir, 'version-2')).filter((one) => one.zxid > zxid);
  for (const { path: file } of snapshots) {
    const bytes = fs.readFileSync(file);
    const middle = bytes.length >> 1;
    bytes[middle] = bytes[middle]! ^ 1;
    fs.writeFileSync(file, bytes);
  }
  return snapshots.length;
}

/**
 * An Apache follower that receives a snapshot keeps appending to its open log, so that log has a gap. This fault
 * corrupts the snapshots that cover the gap, and starts our server on the folder. As with a lost disk, the other
 * members must have all data.
 */
async function jump(scene: Scene): Promise<string> {
  const { ensemble, ground, client, random } = scene;
  await ensemble.allServing();
  const leader = await ensemble.leader();
  const followers = random.shuffled(ensemble.members.filter((member) => member !== leader));
  const member = followers.find(({ kind }) => kind === 'apache') ?? followers[0]!;
  const { kind } = member;
  const before = (await member.zxid()) ?? 0n;
  member.suspend();
  // More than a leader keeps in memory, and more bytes than it reads from its logs.
  for (let number = 0; number < 8; number += 1)
    await client.write(random.pick(ground.bigs), `${client.name} ${performance.now()}`, bigBytes);
  await comeAndGo(scene, 600, 50);
  await away(scene);
  member.resume();
  await member.serving();
  await othersWrite(scene);
  await member.kill();
  await othersWrite(scene);
  const damaged = damageSnapshots(member, before);
  await member.start('zoodeck');
  await member.serving();
  if (kind === 'zoodeck') return nameOf(member);
  await member.halt();
  await member.start(kind);
  await member.serving();
  return `${nameOf(member)}, ${damaged} snapshots damaged`;
}

/**
 * An Apache leader assigns zxids to requests that it cannot turn into transactions, and then skips those zxids. From
 * then on it leaves its own clients' reads waiting but answers later writes. So its replies to clients are dropped
 * until it restarts.
 */
async function skipZxids(scene: Scene): Promise<string> {
  const { ensemble, network, client } = scene;
  const leader = await ensemble.leader();
  const end = await client.askNonsense(leader, () => network.lose(leader.id, 0));
  await othersWrite(scene);
  await leader.kill();
  end();
  network.heal();
  await leader.start();
  return nameOf(leader);
}

/** Simulates a power failure. */
async function blackout({ ensemble }: Scene): Promise<string> {
  await Promise.all(ensemble.members.map((member) => member.kill()));
  await Promise.all(ensemble.members.map((member) => member.start()));
  return 'all members';
}

export const faults = {
  kill: (scene) => killAndStart(scene, scene.random.pick(scene.ensemble.members)),
  'kill the leader': async (scene) => killAndStart(scene, await scene.ensemble.leader()),
  'hold the leader': async (scene) => hold(scene, await scene.ensemble.leader()),
  'hold a follower': async (scene) => hold(scene, await aFollower(scene)),
  isolate,
  'one way': oneWay,
  mute,
  'full disk': fullDisk,
  'stalled disk': stalledDisk,
  wipe,
  rolling,
  lag,
  'many ephemerals': crowd,
  storm,
  'skip zxids': skipZxids,
  jump,
  blackout,
} as const satisfies Record<string, (scene: Scene) => Promise<string>>;

export type FaultName = keyof typeof faults;
export const faultNames = Object.keys(faults) as readonly FaultName[];

/** During these faults and for a while after, a deposed leader that has not noticed yet can still answer syncs. */
const deposing = new Set<string>(['hold the leader', 'isolate', 'one way']);
const noticedMs = 10_000;

/**
 * An Apache leader answers its own clients' syncs from the state it has applied, which can be older than what a
 * follower has already served.
 */
export function isFreshAfter(
  done: readonly Fault[],
  { members }: MixedEnsemble,
): (read: Pick<Entry, 'invokedMs' | 'repliedMs' | 'member'>) => boolean {
  const doubtful = done.filter(({ name }) => deposing.has(name));
  const apaches = new Set(members.filter(({ kind }) => kind === 'apache').map(({ host }) => host));
  return ({ invokedMs, repliedMs, member }) =>
    !apaches.has(member) &&
    doubtful.every(({ fromMs, toMs }) => repliedMs < fromMs || invokedMs > toMs + noticedMs);
}

/** Injects the fault and records it. Rejects if a member has exited unexpectedly. */
export async function inflict(scene: Scene, name: FaultName, done: Fault[]): Promise<void> {
  expectRunning(scene.ensemble);
  const fromMs = performance.now();
  const what = await faults[name](scene);
  done.push({ name, what, fromMs, toMs: performance.now() });
}

export function expectRunning({ members }: MixedEnsemble): void {
  for (const member of members)
    if (!member.running)
      throw new Error(`${nameOf(member)} ended by itself:\n${member.output().slice(-2_000)}`);
}

/** Undoes any fault, even one that failed halfway: restores the network, and makes sure that every member runs. */
export async function repair({
  ensemble,
  network,
  calls,
}: Pick<Scene, 'ensemble' | 'network' | 'calls'>): Promise<void> {
  await calls.release();
  network.heal();
  for (const member of ensemble.members) {
    member.resume();
    if (!member.running) await member.start();
  }
}
