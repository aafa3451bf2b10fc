import type { LivingActor } from '@/lib/api/living';

/** What the console and the clients' process send each other. */

export interface ToClients {
  /** The name of the one that is to end as by a crash. */
  readonly crash: string;
}

export interface FromClients {
  readonly actors: readonly LivingActor[];
}

/** Where the clients work, below the sample tree. */
export const place = '/live';
