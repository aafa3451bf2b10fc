import type { ComparedSide } from '@/lib/api/comparisons';

type Sides<Value> = Readonly<Record<'left' | 'right', Value>>;
type TreeSide = Extract<ComparedSide, { kind: 'tree' }>;

/** Whether a side is a subtree as it is now. Only such a side can be the target of a sync. */
export const isLive = (side: ComparedSide): side is TreeSide & { readonly at?: undefined } =>
  side.kind === 'tree' && side.at === undefined;

const timeOf = (side: ComparedSide): number | null => (side.kind === 'tree' ? (side.at ?? Infinity) : null);

/**
 * Returns which side is shown as the old one, and which as the new one. The target of a sync is old, because the sync
 * replaces its values. Without a target, the earlier side is old, if that is known.
 */
export function directionOf({ left, right }: Sides<ComparedSide>): Direction {
  const isLeftNew = isLive(right) || isLive(left) || (timeOf(left) ?? 0) > (timeOf(right) ?? Infinity);
  return isLeftNew ? { before: 'right', after: 'left' } : { before: 'left', after: 'right' };
}

export type Direction = Readonly<Record<'before' | 'after', 'left' | 'right'>>;

export const sidesOf = ({ left, right }: Sides<{ readonly side: ComparedSide }>): Sides<ComparedSide> => ({
  left: left.side,
  right: right.side,
});
