import type { NodeResponse } from '@/lib/api/znodes';
import { isProvidersOfClass } from '@/lib/base/dubbo-keys';
import { isPlaceholderValue } from '@/lib/queries/folder-placeholder';
import type { DraftPart } from '@/lib/queries/draft-store';
import type { NodeTab } from './tab-names';

/** An interface of Go or Node.js can have any name. */
const providersInDubbo = /\/dubbo\/[^/]+\/providers$/;

/** Returns the tab of a draft, or the children of a znode that is only a folder. Dubbo's providers have an answer even if there are none. */
export function firstTab({ path, stat, data }: NodeResponse, drafts: readonly DraftPart[]): NodeTab {
  const drafted = (['value', 'acl'] as const).find((part) => drafts.includes(part));
  if (drafted !== undefined) return drafted;
  if (isProvidersOfClass(path) || providersInDubbo.test(path)) return 'children';
  const hasOwnValue = stat.dataLength > 0 && !isPlaceholderValue(path, data, stat.dataLength);
  return stat.numChildren > 0 && !hasOwnValue ? 'children' : 'value';
}
