/** Recognises the value that a library leaves in a folder that it creates. */

import { classNameAt } from '@/lib/base/dotted-names';
import { dubboFolders } from '@/lib/api/applications/registry-filter';

/** Curator and Dubbo write the client's IP address into the parents that they create. Others write a placeholder. */
const placeholder =
  /^\s*(\d{1,3}(\.\d{1,3}){3}|(([\da-f]{1,4}:){7}[\da-f]{1,4}|[\da-f:]*::[\da-f:]*)(%[\w.-]+)?|\{\}|null)?\s*$/i;
export const placeholderBytesMax = 64;
/** Dubbo reads nothing from the values of these folders, so a host's name or a masked value is a placeholder too. */
const serviceFolders = ['providers', 'consumers', 'configurators', 'routers'];

/** Whether the value means nothing if the znode is a folder. `data` is base64, or null if it was not read. */
export function isPlaceholderValue(path: string, data: string | null, bytes: number): boolean {
  if (bytes > placeholderBytesMax) return false;
  const text = data === null ? null : atob(data);
  if (serviceFolders.includes(path.split('/').at(-1)!) && /^[\w.:-]*$/.test(text ?? '')) return true;
  return text !== null && placeholder.test(text);
}

/** Dubbo's folders are known by their names also while they are empty. Any other leaf may hold an address on purpose. */
export function isFolder(path: string, children: number): boolean {
  if (children > 0) return true;
  const [name = '', parent] = path.split('/').reverse();
  if (serviceFolders.includes(name)) return true;
  return parent === 'dubbo' && (dubboFolders.includes(name) || classNameAt(name) > 0);
}
