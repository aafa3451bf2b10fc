import type { NodeResponse } from '@/lib/api/znodes';
import { isProvidersOfClass } from '@/lib/api/applications/dubbo-keys';
import { isPlaceholderValue } from '@/lib/queries/folder-placeholder';
import type { DraftPart } from '@/lib/queries/draft-store';
import type { NodeTab } from './tab-names';

/** Matches by position, because a Dubbo interface of Go or Node.js need not be named like a Java class. */
const providersInDubbo = /\/dubbo\/[^/]+\/providers$/;

/**
 * Returns the tab to open first: one that has a draft, or Children for a znode that is only a folder. Dubbo's `providers`
 * opens on Children even if it is empty, because that tab explains why there is no provider.
 */
export function firstTab({ path, stat, data }: NodeResponse, drafts: readonly DraftPart[]): NodeTab {
  const drafted = (['value', 'acl'] as const).find((part) => drafts.includes(part));
  if (drafted !== undefined) return drafted;
  if (isProvidersOfClass(path) || providersInDubbo.test(path)) return 'children';
  const hasOwnValue = stat.dataLength > 0 && !isPlaceholderValue(path, data, stat.dataLength);
  return stat.numChildren > 0 && !hasOwnValue ? 'children' : 'value';
}
