import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleMember } from '../../support/ensemble-members';
import { frames, type StormSession } from '../../support/storm-session';
import { untilIdle } from '../proc';
import { numbered, recoveryLimitMs, within, type Recovery, type StormScene } from './scene';

export const removalMs = 30;
const readPauseMs = 10;
const byte = Buffer.from('x');

/** Reads again and again until `isOver`, and returns the longest wait. */
async function slowestReadMs(session: StormSession, isOver: () => boolean): Promise<number> {
  let slowest = 0;
  for (; !isOver(); await sleep(readPauseMs)) {
    const beganMs = performance.now();
    await session.ask(frames.get('/value'));
    slowest = Math.max(slowest, performance.now() - beganMs);
  }
  return slowest;
}

async function write(session: StormSession, count: number, width: number): Promise<void> {
  let left = count;
  const frame = frames.set('/value', byte);
  const worker = async (): Promise<void> => {
    while (left-- > 0) await session.ask(frame);
  };
  await Promise.all(Array.from({ length: width }, worker));
}

async function timeToServe(member: EnsembleMember): Promise<number> {
  const beganMs = performance.now();
  await member.start();
  await member.serving(recoveryLimitMs);
  return performance.now() - beganMs;
}

/** Apache's server takes only hours as the interval, so both servers are measured in the purge at their start. */
export async function purge(scene: StormScene, files: number): Promise<Recovery> {
  const member = scene.followers[0]!;
  const writer = await scene.open([scene.leader]);
  await writer.ask(frames.createAll(['/value'], 'persistent'));
  await member.halt();
  member.change({ snapCount: 200 });
  await timeToServe(member);
  // A purge needs three newer snapshots.
  await write(writer, 2_000, 1);
  await member.halt();
  const old = Array.from({ length: files }, (_, index) =>
    path.join(member.dataDir, 'version-2', `log.${(index + 1).toString(16)}`),
  );
  for (const file of old) await writeFile(file, Buffer.alloc(1 << 20, 1));
  await scene.calls!.stall('remove', member.dataDir, removalMs);
  member.change({ snapCount: 100_000, 'autopurge.purgeInterval': 1 });
  const servesMs = await timeToServe(member);
  const left = old.filter((file) => existsSync(file)).length;
  const reader = await scene.open([member]);
  await scene.observe();
  const slowest = slowestReadMs(reader, () => !old.some((file) => existsSync(file)));
  const ms = await within(2 * recoveryLimitMs, slowest, () => 'the purge has not finished');
  return { ms, details: { 'ms until it serves': servesMs, 'files left by then': left } };
}

export async function returning(scene: StormScene, writes: number): Promise<Recovery> {
  const { leader } = scene;
  const member = scene.followers[0]!;
  const writer = await scene.open([leader]);
  await writer.ask(frames.createAll(['/value'], 'persistent'));
  // A leader sends from its logs only up to a third of its snapshot's size.
  for (const name of numbered('/large-', 60))
    await writer.ask(frames.createAll([name], 'persistent', Buffer.alloc(1_000_000, 1)));
  await scene.settled();
  await member.halt();
  await write(writer, writes, 500);
  await untilIdle(scene.members.filter(({ running }) => running).map(({ pid }) => pid));
  await scene.observe(member);
  let isBack = false;
  const back = timeToServe(member).finally(() => (isBack = true));
  const [ms, servesMs] = await Promise.all([slowestReadMs(writer, () => isBack), back]);
  return { ms, details: { 'ms until the follower serves': servesMs } };
}
