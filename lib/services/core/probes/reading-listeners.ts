import 'server-only';
import { Listeners } from '@/lib/base/store';
import { perCluster } from '@/lib/config/per-cluster';

/** Functions to call, with the time, after a cluster's members were probed. Subscribing does not start the prober. */
export const readingListeners = perCluster('reading listeners', (_id: string) => new Listeners<number>());
