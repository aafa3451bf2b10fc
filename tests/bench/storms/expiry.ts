import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleMember } from '../../support/ensemble-members';
import { frames, rampUp, rotated, znodeOf, type StormSession } from '../../support/storm-session';
import {
  numbered,
  recoveryLimitMs,
  sessionTimeoutMs,
  sum,
  tickMs,
  within,
  type Recovery,
  type StormScene,
} from './scene';

const services = numbered('/service-', 20);
const pollMs = 10;
const canaryStepMs = 25;

const childrenOf = async (session: StormSession, path: string): Promise<number> =>
  znodeOf(await session.ask(frames.get(path))).stat.numChildren;

async function expectZnodes(session: StormSession, expected: number): Promise<void> {
  await session.ask(frames.sync);
  const found = sum(await Promise.all(services.map((service) => childrenOf(session, service))));
  if (found !== expected) throw new Error(`a member has ${found} ephemerals instead of ${expected}`);
}

interface TickPhase {
  /** Sessions whose last requests fall into the tick that begins at this time expire together. */
  readonly startMs: number;
  /** A leader may look for expired sessions some time after the end of a tick. */
  readonly lagMs: number;
}

/** Lets sessions vanish one after another on the idle leader. A tick begins where their times of expiry jump. */
async function findPhase(scene: StormScene): Promise<TickPhase> {
  const timeoutMs = 2 * tickMs;
  const watcher = await scene.open([scene.leader]);
  const waiting = new Map<string, () => void>();
  watcher.onEvent = (path) => waiting.get(path)!();
  const canaries = await Promise.all(
    numbered('/canary-', (1.2 * tickMs) / canaryStepMs).map(async (path, index) => {
      await sleep(index * canaryStepMs);
      const canary = await scene.open([scene.leader], { timeoutMs });
      await canary.ask(frames.createAll([path], 'ephemeral'));
      await watcher.ask(frames.get(path, true));
      await canary.ask(frames.get(path));
      const vanishedMs = performance.now();
      canary.abandon();
      await new Promise<void>((resolve) => waiting.set(path, resolve));
      return { vanishedMs, removedMs: performance.now() };
    }),
  );
  const first = canaries.find(({ removedMs }) => removedMs > canaries[0]!.removedMs + tickMs / 2);
  if (first === undefined) return findPhase(scene);
  return { startMs: first.vanishedMs, lagMs: first.removedMs - first.vanishedMs - timeoutMs - tickMs };
}

/**
 * Sends each session's last request just after a tick, and returns the tick at which all of them expire. Followers
 * report their sessions only twice per tick, so theirs go first, and must be done within half a tick.
 */
async function alignExpiry(
  onFollowers: readonly StormSession[],
  onLeader: readonly StormSession[],
  phase: TickPhase,
): Promise<number> {
  const read = frames.get('/');
  for (let attempt = 1; ; attempt += 1) {
    const startMs = phase.startMs + Math.ceil((performance.now() - phase.startMs) / tickMs) * tickMs;
    const touch = async (sessions: readonly StormSession[], share: number): Promise<boolean> => {
      await Promise.all(sessions.map((session) => session.ask(read)));
      return performance.now() - startMs < share * tickMs;
    };
    await sleep(startMs - performance.now());
    const isAligned = [await touch(onFollowers, 0.47), await touch(onLeader, 0.95)].every(Boolean);
    if (!isAligned && attempt < 5) continue;
    if (!isAligned) console.error('  The last requests were too slow, so this expiry may span two ticks.');
    // The connections stay open until the followers have reported these requests.
    await sleep(0.75 * tickMs);
    return startMs + sessionTimeoutMs + tickMs + phase.lagMs;
  }
}

/** Polls the members, and returns the first time that any lacks a znode and the time that all have none. */
async function watchRemoval(scene: StormScene, members: readonly EnsembleMember[], count: number) {
  const left = members.map(() => count);
  const times: number[] = [];
  const polls = members.map(async (member, index) => {
    const session = await scene.open([member], { timeoutMs: 20 * tickMs });
    while (left[index]! > 0) {
      await sleep(pollMs);
      const found = await childrenOf(session, services[0]!);
      if (found < left[index]!) times.push(performance.now());
      left[index] = found;
    }
    await expectZnodes(session, 0);
  });
  const describe = (): string => `${Math.max(...left)} of ${count} sessions still have their znodes`;
  await within(sessionTimeoutMs + recoveryLimitMs, Promise.all(polls), describe);
  return { firstMs: times[0]!, lastMs: times.at(-1)! };
}

export async function expiry(scene: StormScene, count: number, killsLeader: boolean): Promise<Recovery> {
  const { members, leader, followers } = scene;
  const owner = await scene.open(members);
  await owner.ask(frames.createAll(services, 'persistent'));
  const phase = killsLeader ? null : await findPhase(scene);
  const sessions = await rampUp(count, async (index) => {
    const session = await scene.open(rotated(members, index));
    await session.ask(
      frames.createAll(
        services.map((service) => `${service}/instance-${index}`),
        'ephemeral',
      ),
    );
    return session;
  });
  await expectZnodes(owner, count * services.length);
  await scene.observe(killsLeader ? leader : undefined);
  const on = (member: EnsembleMember) =>
    sessions.filter((_, index) => members[index % members.length] === member);
  // A new leader restarts all timeouts at once, so they need no alignment.
  const dueMs =
    phase === null
      ? performance.now() + sessionTimeoutMs
      : await alignExpiry(followers.flatMap(on), on(leader), phase);
  const death = killsLeader ? scene.killLeader() : null;
  for (const session of sessions) session.abandon();
  await death;
  const { firstMs, lastMs } = await watchRemoval(scene, killsLeader ? followers : members, count);
  const delay = killsLeader ? 'ms from kill + timeout to first removal' : 'ms from due tick to first removal';
  // A few sessions can expire a tick early, which must not count against the server.
  const beganMs = killsLeader ? firstMs : dueMs;
  return { ms: lastMs - beganMs, details: { [delay]: firstMs - dueMs } };
}
