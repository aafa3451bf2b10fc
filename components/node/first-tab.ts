import type { NodeResponse } from '@/lib/api/znodes';
import type { DraftPart } from '@/lib/queries/draft-store';
import type { NodeTab } from './tab-names';

/** Curator and Dubbo write the client's IP address into the parents that they create. Others write a placeholder. */
const placeholder =
  /^\s*(\d{1,3}(\.\d{1,3}){3}|([\da-f]{1,4}:){7}[\da-f]{1,4}|[\da-f:]*::[\da-f:]*|\{\}|null)?\s*$/i;
const placeholderBytesMax = 64;

function hasOwnValue({ stat, data }: NodeResponse): boolean {
  if (stat.dataLength === 0) return false;
  return data === null || stat.dataLength > placeholderBytesMax || !placeholder.test(atob(data));
}

/** Returns the tab of a draft, or the children of a znode that is only a folder. */
export function firstTab(node: NodeResponse, drafts: readonly DraftPart[]): NodeTab {
  const drafted = (['value', 'acl'] as const).find((part) => drafts.includes(part));
  return drafted ?? (node.stat.numChildren > 0 && !hasOwnValue(node) ? 'children' : 'value');
}
