import type { Documents, Field } from './field';

/** The root of a tree of fields, and the limits of its size. Pure. */

/** Longer texts take too long to read, and are compared byte by byte. */
export const slowCharsMax = 131_072;
export const jsonCharsMax = 4_000_000;
/** Keeps the recursive functions over fields within the stack. */
const depthMax = 200;

const isWithin = (depth: number, { children }: Field): boolean =>
  depth > 0 && children.every((child) => isWithin(depth - 1, child));

/** The list of documents. Null if they are nested too deeply. */
export function rootOf({ documents: children }: Documents): Field | null {
  const root: Field = {
    name: '',
    id: '',
    kind: 'list',
    meaning: '',
    text: '',
    children,
    entry: null,
    value: null,
  };
  return isWithin(depthMax, root) ? root : null;
}
