import 'server-only';
import { keptJobBytesMax } from '@/lib/api/changes';
import { singleton } from '@/lib/config/singleton';

/** What the disk budget allows each store to hold, as of its last round. */

export interface Allowance {
  readonly bytes: number;
  /** The budget, and not the store's own retention, decides how far back it reaches. */
  readonly isLimiting: boolean;
}

export interface RecorderAllowance {
  readonly changes: Allowance;
  readonly restore: Allowance;
  /** The history of users' watches. */
  readonly watched: Allowance;
}

interface Allowances {
  metrics: Allowance;
  history: Allowance;
  /** By cluster id. */
  recorders: ReadonlyMap<string, RecorderAllowance>;
}

const unlimited: Allowance = { bytes: Infinity, isLimiting: false };

export const allowances = singleton<Allowances>('diskAllowances', () => ({
  metrics: unlimited,
  history: unlimited,
  recorders: new Map(),
}));

export const recorderAllowance = (cluster: string): RecorderAllowance =>
  allowances().recorders.get(cluster) ?? { changes: unlimited, restore: unlimited, watched: unlimited };

/** The rest of the history's allowance is for single changes, plans and indexes. */
export const undoBytesMax = (): number =>
  Math.min(keptJobBytesMax, Math.floor((allowances().history.bytes * 2) / 3));
