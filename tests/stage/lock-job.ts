import { setTimeout as sleep } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client/client';
import { Lock } from '@/lib/recipes/lock';

export const lockPath = '/locks/settlement';
const holdMs = 1_500;
const restMs = 4_000;

/** One worker of a job that takes a lock every few seconds, until the signal aborts. Never rejects. */
export async function runLockJob(client: ZooKeeperClient, name: string, signal: AbortSignal): Promise<void> {
  const lock = new Lock(client, lockPath);
  const pause = (ms: number) => sleep(ms, null, { signal }).catch(() => null);
  while (!signal.aborted) {
    try {
      await lock.run(() => pause(holdMs), { data: Buffer.from(name), signal });
    } catch (error) {
      // The job outlives an outage of the members.
      if (!signal.aborted) console.error(`${name} did not get its lock: ${String(error)}`);
    }
    await pause(restMs);
  }
}
