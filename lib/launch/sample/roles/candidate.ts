import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { LeaderElection } from '@/lib/recipes';

/**
 * One of several processes leads, and the others stand by. When the leader dies, its session ends, and the next candidate
 * takes over. This leader also resigns after half a minute, so that there is something to see.
 */
export function candidate(
  client: ZooKeeperClient,
  name: string,
  say: (doing: 'leads' | 'standsBy') => void,
): Promise<never> {
  return new Promise((_, reject) => {
    say('standsBy');
    const lead = async (ends: AbortSignal): Promise<void> => {
      say('leads');
      try {
        // The leader's work would be here. It must stop when another one may lead.
        await pause(30_000, null, { signal: ends });
      } finally {
        say('standsBy');
      }
    };
    new LeaderElection(client, '/election', name).stand(lead, { onFault: reject });
  });
}
