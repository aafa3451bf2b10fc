import type { Problem } from './problems';

/** What the sentence of a verdict is made of. Browsers load this, so it has no schema. */

/** What was observed, if no problem leads. The keys below `overview.verdict.observed`. */
export const observedStates = [
  'reading',
  /** The console's own rolling restart has taken the member out. */
  'restarting',
  'silent',
  /** The members answer that they do not serve. */
  'idle',
  'noLeader',
  'unknown',
  /** The leader lacks voters that the console cannot name. */
  'missing',
  'unverified',
  'noSpare',
  'ensembleUp',
  'standaloneUp',
] as const;

/** `complete`: a write or the latency probe has completed. `idle`: no request waits. */
export const requestStates = ['complete', 'idle', 'unknown'] as const;

/** `healthy`: each voter has answered at its own address. `working`: some cannot be verified. */
export const calmStates = ['healthy', 'working'] as const;

export interface FirstLine {
  /** The problem or note whose sentence it is. */
  readonly problem: Problem | null;
  /** Null if a problem leads. */
  readonly observed: (typeof observedStates)[number] | null;
  /** The members that `observed` is about. */
  readonly members: string[];
  readonly requests: (typeof requestStates)[number];
  /** Set if the line says how many voters serve. */
  readonly voters: { readonly up: number; readonly all: number } | null;
  /** Set if the line is green. It then says only this, and its sentence is the second line. */
  readonly calm?: (typeof calmStates)[number] | null | undefined;
}
