import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import { Pacer } from '@/lib/data/subtree/pace';

/** The rate limit shared by all plans, searches and exports on a cluster: a small part of a member's capacity. */
export const readsPerSecond = 8_000;
/** Znodes changed per second by all jobs on a cluster, in about 40 transactions. Each znode is read first. */
export const writesPerSecond = 4_000;

export interface Paces {
  readonly reads: Pacer;
  readonly writes: Pacer;
}

export const pacesOf = perCluster('paces', (): Paces => ({
  reads: new Pacer(readsPerSecond),
  writes: new Pacer(writesPerSecond),
}));
