/**
 * The model that all editors share: the base that editing began with, the user's draft, and the current state. Pure.
 *
 * A plan contains every change of both sides, unless a choice drops it. Its write expects the state that it was merged with.
 */

/** A version counts only within one `czxid`, because a znode that is created again starts at version 0. */
export interface ZnodeIdentity {
  readonly czxid: string;
  readonly version: number;
}

export interface Revision<Content> extends ZnodeIdentity {
  readonly content: Content;
}

export interface Edit<Content, Draft = Content> {
  readonly base: Revision<Content>;
  readonly draft: Draft;
}

/** Null if the znode was deleted. The content is undefined if it cannot be read. */
export type Current<Content> = Revision<Content | undefined> | null;

/** How the znode differs from the base. */
export type Drift = 'none' | 'changed' | 'recreated' | 'deleted';

export function driftOf(base: ZnodeIdentity, current: ZnodeIdentity | null): Drift {
  if (current === null) return 'deleted';
  if (current.czxid !== base.czxid) return 'recreated';
  return current.version === base.version ? 'none' : 'changed';
}

export interface Sides<Content> {
  readonly base: Content;
  readonly mine: Content;
  readonly theirs: Content;
}

export const mapSides = <From, To>(sides: Sides<From>, convert: (side: From) => To): Sides<To> => ({
  base: convert(sides.base),
  mine: convert(sides.mine),
  theirs: convert(sides.theirs),
});

/** A part that both sides changed, with its text on each side. Null means that the side lacks the part. */
export interface Overlap extends Sides<string | null> {
  /**
   * `invalid` covers the whole value, like `whole`: the changes do not overlap,
   * but their merge would break the value's format.
   */
  readonly kind: 'field' | 'line' | 'byte' | 'whole' | 'invalid';
  /** The name of the field, or the number of the line or byte in the base. */
  readonly place: string;
  /** Both sides only inserted something here. */
  readonly allowsBoth?: boolean;
}

export type Choice = 'mine' | 'theirs' | 'both';
export type Resolve = (overlap: Overlap) => Choice;

export interface Merger<Content> {
  readonly same: (one: Content, other: Content) => boolean;
  /** Is called only if all three sides differ. */
  readonly merge: (sides: Sides<Content>, resolve: Resolve) => Content;
}

export interface Conflict extends Overlap {
  /** Includes the texts, so a choice never applies to a change that the user has not seen. */
  readonly id: string;
  readonly choice: Choice | null;
}

export interface SavePlan<Content> {
  readonly drift: Drift;
  readonly conflicts: readonly Conflict[];
  /** The content to write. For each unresolved conflict, it contains `theirs`. */
  readonly content: Content;
  /** Only a `ready` plan may be written. `same` means that the znode already has the content. */
  readonly state: 'ready' | 'conflicts' | 'unreadable' | 'same';
}

export function planSave<Content>(
  merger: Merger<Content>,
  { base, draft }: Edit<Content>,
  current: Current<Content>,
  choices: ReadonlyMap<string, Choice>,
): SavePlan<Content> {
  const drift = driftOf(base, current);
  if (current === null) return { drift, conflicts: [], content: draft, state: 'ready' };
  const theirs = drift === 'none' ? base.content : current.content;
  if (theirs === undefined) return { drift, conflicts: [], content: draft, state: 'unreadable' };
  const conflicts: Conflict[] = [];
  const resolve: Resolve = (overlap) => {
    const id = JSON.stringify([current.czxid, overlap]);
    const choice = choices.get(id) ?? null;
    conflicts.push({ ...overlap, id, choice });
    return choice ?? 'theirs';
  };
  const sides = { base: base.content, mine: draft, theirs };
  const side = changedSide(sides, merger.same);
  const content = side === null ? merger.merge(sides, resolve) : sides[side];
  if (conflicts.some(({ choice }) => choice === null))
    return { drift, conflicts, content, state: 'conflicts' };
  return { drift, conflicts, content, state: merger.same(content, theirs) ? 'same' : 'ready' };
}

/** Returns the side that has all changes, or null if they have to be merged. */
export function changedSide<Content>(
  { base, mine, theirs }: Sides<Content>,
  same: (one: Content, other: Content) => boolean = Object.is,
): 'mine' | 'theirs' | null {
  if (same(base, mine) || same(mine, theirs)) return 'theirs';
  return same(base, theirs) ? 'mine' : null;
}

/** Resolves an overlap of which only one side can stay. */
export const chooseSide = (resolve: Resolve, overlap: Overlap): 'mine' | 'theirs' =>
  resolve(overlap) === 'mine' ? 'mine' : 'theirs';
