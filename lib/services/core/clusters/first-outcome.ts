import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { runAfter } from '@/lib/client/run-after';
import type { SessionStatus } from '@/lib/client/session-status';

/** Connects, and returns the status after the first attempt. */
export function firstOutcome(client: ZooKeeperClient, withinMs: number): Promise<SessionStatus> {
  return new Promise((resolve) => {
    const cancel = runAfter(withinMs, () => resolve(client.status));
    client.onStatus((status) => {
      if (status.state === 'connecting' && status.fault === null) return;
      cancel();
      resolve(status);
    });
    client.connect();
  });
}
