import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import { Pacer } from '@/lib/data/subtree/pace';

/** Requests a second of all plans, searches and exports on a cluster: a small part of what a member serves. */
export const readsPerSecond = 8_000;
/** Znodes changed a second by all jobs on a cluster, in some 40 transactions; each is read first, as fast as above. */
export const writesPerSecond = 4_000;

export interface Paces {
  readonly reads: Pacer;
  readonly writes: Pacer;
}

export const pacesOf = perCluster('paces', (): Paces => ({
  reads: new Pacer(readsPerSecond),
  writes: new Pacer(writesPerSecond),
}));
