import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';

/** How long to wait for a lost connection to come back. */
const reconnectWaitMs = 30_000;
const retryEveryMs = 500;

/** Runs reads, and retries them after a connection loss until the deadline. */
export async function retryOnConnectionLoss<T>(work: () => Promise<T>, cancelled: () => boolean): Promise<T> {
  const deadline = Date.now() + reconnectWaitMs;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!isConnectionFault(error) || error.kind === 'tooLarge' || Date.now() > deadline || cancelled())
        throw error;
      await pause(retryEveryMs);
    }
  }
}
