import type { NodeResponse } from '@/lib/api/znodes';
import { nodeName } from '@/lib/protocol/path';
import type { DraftPart } from '@/lib/queries/draft-store';
import type { NodeTab } from './tab-names';

/** Curator and Dubbo write the client's IP address into the parents that they create. Others write a placeholder. */
const placeholder =
  /^\s*(\d{1,3}(\.\d{1,3}){3}|(([\da-f]{1,4}:){7}[\da-f]{1,4}|[\da-f:]*::[\da-f:]*)(%[\w.-]+)?|\{\}|null)?\s*$/i;
export const placeholderBytesMax = 64;
/** Dubbo reads nothing from the values of these folders, so a host's name or a masked value is a placeholder too. */
const dubboFolders = ['providers', 'consumers', 'configurators', 'routers'];

function hasOwnValue({ path, stat, data }: NodeResponse): boolean {
  if (stat.dataLength === 0) return false;
  if (stat.dataLength > placeholderBytesMax) return true;
  const text = data === null ? null : atob(data);
  if (dubboFolders.includes(nodeName(path)) && /^[\w.:-]*$/.test(text ?? '')) return false;
  return text === null || !placeholder.test(text);
}

/** Returns the tab of a draft, or the children of a znode that is only a folder. */
export function firstTab(node: NodeResponse, drafts: readonly DraftPart[]): NodeTab {
  const drafted = (['value', 'acl'] as const).find((part) => drafts.includes(part));
  return drafted ?? (node.stat.numChildren > 0 && !hasOwnValue(node) ? 'children' : 'value');
}
