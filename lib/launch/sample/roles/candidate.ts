import { setTimeout as pause } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client';
import { LeaderElection } from '@/lib/recipes';

/**
 * Leader election: one process leads, and the others stand by. When the leader dies, its session ends and the next
 * candidate takes over. For the demonstration, this leader also resigns after 30 seconds.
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
        // The leader's work goes here. It must stop when the signal fires, because another process may then lead.
        await pause(30_000, null, { signal: ends });
      } finally {
        say('standsBy');
      }
    };
    new LeaderElection(client, '/election', name).stand(lead, { onFault: reject });
  });
}
