import { setTimeout as sleep } from 'node:timers/promises';
import type { MixedEnsemble } from '../support/ensemble-members';
import { frames, rampUp, rotated, StormSession } from '../support/storm-session';
import { until } from '../support/wait';
import type { Ground } from './workload';

const sessionsMax = 2_000;
const ephemeralsEach = 5;
const sessionTimeoutMs = 4_000;
/** A slow machine gets a smaller storm instead of a longer one. */
const connectingMs = 5_000;
const readingMs = 1_000;

/**
 * Many sessions create ephemerals, read and watch the changing registers, and vanish together. They expire during the
 * next faults, and the end of the round checks that their znodes are gone.
 */
export async function storm({
  ensemble,
  ground,
}: {
  readonly ensemble: MixedEnsemble;
  readonly ground: Ground;
}): Promise<string> {
  await ensemble.allServing();
  const addresses = ensemble.members.map(({ host, port }) => ({ host, port }));
  const prefix = `${ground.storm}/${Math.round(performance.now())}`;
  const watches = ground.registers.map((path) => frames.get(path, true));
  const sessions: StormSession[] = [];
  let isConnecting = true;
  let owners = 0;
  let reads = 0;
  const connect = async (index: number): Promise<void> => {
    if (!isConnecting) return;
    const session = new StormSession(rotated(addresses, index), sessionTimeoutMs);
    sessions.push(session);
    const paths = Array.from({ length: ephemeralsEach }, (_, number) => `${prefix}-${index}-${number}`);
    await session.ask(frames.createAll(paths, 'ephemeral'));
    await session.ask(frames.get(paths[0]!, true));
    owners += 1;
  };
  const read = async (session: StormSession): Promise<void> => {
    for (; ; reads += 1) await session.ask(watches[reads % watches.length]!);
  };
  // Requests fail when their sessions vanish, or expire early on a busy machine.
  const ignore = (): void => {};
  try {
    const connected = rampUp(sessionsMax, (index) => connect(index).catch(ignore));
    await until('a session of the storm has ephemerals', () => owners > 0 || undefined);
    await Promise.race([connected, sleep(connectingMs)]);
    isConnecting = false;
    for (const session of sessions) read(session).catch(ignore);
    await sleep(readingMs);
  } finally {
    isConnecting = false;
    for (const session of sessions) session.abandon();
  }
  return `${owners} sessions with ${ephemeralsEach} ephemerals each, ${reads} reads`;
}
