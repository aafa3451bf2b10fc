import type { Random } from '../sim/random';

/** A fuzz target. It runs a round of cases on its own state, and throws if an invariant is violated. */
export interface FuzzTarget {
  readonly name: string;
  /** This target's percentage of all cases. */
  readonly share: number;
  round(random: Random, cases: number): Promise<void> | void;
  close?(): Promise<void>;
}

/** A violated invariant. */
export class FuzzFault extends Error {
  override readonly name = 'FuzzFault';
}
