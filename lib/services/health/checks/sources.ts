import { seesSources, type ReadSource, type Viewer } from '@/lib/access/viewer';
import { parseSameAs, rootOf } from '@/lib/api/check-grammar';
import type { Check } from '@/lib/api/checks';

/** Returns the subtree that a check reads in addition to its own. Pure. */
export function otherSources({ path, expect: { sameAs } }: Check): ReadSource[] {
  const other = sameAs === undefined ? null : parseSameAs(sameAs, path);
  return other === null ? [] : [{ cluster: other.cluster, path: rootOf(other.path) }];
}

/** A check's name, settings and findings may reveal any znode that it reads. */
export const seesCheck = (viewer: Viewer, check: Check): boolean =>
  viewer.reach.below('read', rootOf(check.path)) && seesSources(viewer, otherSources(check));
