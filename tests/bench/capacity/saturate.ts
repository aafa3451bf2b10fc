import { setTimeout as sleep } from 'node:timers/promises';
import { LoadConnection } from '../load-connection';
import { plainCreate } from '../requests';
import { connectionsCount, cpuOf, portOf, sendAll, type Target, type workloads } from '../throughput';
import { CheckedSession, type Load } from './checked-session';

export type CapacityLoad = (typeof workloads)[number];

export interface Capacity {
  readonly opsPerSecond: number;
  /** The CPU time of all members for one operation. */
  readonly serverCpuUs: number;
  /** The share of one core that the load generator used. */
  readonly generatorShare: number;
}

const parent = '/capacity';
/** The znodes that each session sets and gets. Its creates have the numbers after them. */
const znodesCount = 64;
/** The time until the queues are full, which is not measured. */
const rampMs = 300;

const anyZnode = (): number => Math.floor(Math.random() * znodesCount);

const loads: Readonly<Record<CapacityLoad, Load>> = {
  create: (sequence) => ['create', znodesCount + sequence],
  set: () => ['set', anyZnode()],
  get: () => ['get', anyZnode()],
  mix: () => [Math.random() < 0.7 ? 'get' : 'set', anyZnode()],
};

/** Call this once for a target, before `saturate`. */
export async function createParent(target: Target): Promise<void> {
  const connection = await LoadConnection.open(portOf(target, 0));
  await sendAll(connection, plainCreate(parent), 1);
  connection.close();
}

async function openSession(target: Target, index: number): Promise<CheckedSession> {
  const session = await CheckedSession.open(portOf(target, index), `${parent}/c${index}-`);
  for (const operation of ['create', 'set'] as const)
    await session.run((znode) => (znode < znodesCount ? [operation, znode] : null));
  return session;
}

async function measure(target: Target, sessions: readonly CheckedSession[], ms: number): Promise<Capacity> {
  const answered = (): number => sessions.reduce((sum, session) => sum + session.answered, 0);
  await sleep(rampMs);
  const before = { ms: performance.now(), done: answered(), cpuMs: cpuOf(target), own: process.cpuUsage() };
  await sleep(ms);
  const tookMs = performance.now() - before.ms;
  const done = answered() - before.done;
  const { user, system } = process.cpuUsage(before.own);
  return {
    opsPerSecond: (done * 1000) / tookMs,
    serverCpuUs: ((cpuOf(target) - before.cpuMs) * 1000) / done,
    generatorShare: (user + system) / 1000 / tookMs,
  };
}

/** Runs one load on all members for `ms`. It then deletes its znodes, so that every load starts with the same tree. */
export async function saturate(target: Target, load: CapacityLoad, ms: number): Promise<Capacity> {
  const sessions = await Promise.all(
    Array.from({ length: connectionsCount }, (_, index) => openSession(target, index)),
  );
  const next = loads[load];
  let isOver = false;
  const work = async (session: CheckedSession): Promise<void> => {
    const sent = await session.run((sequence) => (isOver ? null : next(sequence)));
    const existing = znodesCount + (load === 'create' ? sent : 0);
    await session.run((znode) => (znode < existing ? ['delete', znode] : null));
    await session.close();
  };
  const measured = measure(target, sessions, ms).finally(() => {
    isOver = true;
  });
  const [capacity] = await Promise.all([measured, ...sessions.map(work)]);
  return capacity;
}
