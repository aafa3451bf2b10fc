/** In the `paths` of a sync, `/app/**` selects a znode with all its descendants, as it does in an ignore rule. */

const deepEnd = '/**';

export const subtreeSelector = (path: string): string => (path === '/' ? deepEnd : path + deepEnd);

/** Returns the root of the selected subtree, or null for a plain path. */
export const selectedSubtreeOf = (selector: string): string | null =>
  selector.endsWith(deepEnd) ? selector.slice(0, -deepEnd.length) || '/' : null;
