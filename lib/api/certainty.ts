import { z } from 'zod';

/** How reliable a result from the history is. Point-in-time reads, lists, comparisons and plans all report this. */

/** Ordered by severity, worst first. */
export const doubt = z.enum([
  /** Watches merge changes that follow each other closely, and seldom report who made them. */
  'watch',
  /** The znode was written so often that the history left some values out. */
  'thinned',
  /** Nothing was recorded for a while. */
  'gap',
  /** The request starts before the history does. */
  'beforeHistory',
  /** The recorder does not have the latest changes. */
  'behind',
  /** Watches record only some subtrees. */
  'notWatched',
  /** Watches do not report changes of ACLs. */
  'acl',
  /** Watches cannot record znodes that the console may not read. */
  'unreadable',
  /** The leader's clock differs from the console's, and something changed near that time. */
  'clocks',
  /** A part of the history cannot be read. */
  'damaged',
  /** The address of a short session may not be known. */
  'addresses',
]);
export type Doubt = z.infer<typeof doubt>;

/** `approximate`: the state is a best guess, for these reasons. `unknown`: there is no state. */
export const certainty = z.object({
  level: z.enum(['exact', 'approximate', 'unknown']),
  reasons: z.array(doubt),
});
export type Certainty = z.infer<typeof certainty>;

export function certaintyOf(doubts: Iterable<Doubt>): Certainty {
  const found = new Set(doubts);
  const reasons = doubt.options.filter((one) => found.has(one));
  return { level: reasons.length === 0 ? 'exact' : 'approximate', reasons };
}

/** A past state, always together with its certainty. */
export type Past<State> =
  | { readonly level: 'exact' | 'approximate'; readonly reasons: readonly Doubt[]; readonly state: State }
  | { readonly level: 'unknown'; readonly reasons: readonly Doubt[] };

export const pastOf = <State>(state: State, reasons: readonly Doubt[]): Past<State> => ({
  level: reasons.length === 0 ? 'exact' : 'approximate',
  reasons,
  state,
});
