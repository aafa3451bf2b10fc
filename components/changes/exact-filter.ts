import { pathError } from '@/lib/protocol/path';

export interface ExactFilter {
  readonly key: 'path' | 'session' | 'client' | 'zxid';
  readonly value: string;
}

const hexId = /^0x[0-9a-f]{1,16}$/i;
/** Session ids are longer: their upper bytes hold the server id or the time, while a zxid has a small epoch there. */
const zxidDigitsMax = 12;
const ip4 = /^\d{1,3}(\.\d{1,3}){3}(:\d+)?$/;
const ip6 = /^\[?[0-9a-f:.]+(%\w+)?(\]:\d+|\])?$/i;
/** A time of day also has colons, so the pattern alone is not enough. */
const isIp6 = (text: string): boolean => ip6.test(text) && /::|(:[^:]*){7}/.test(text);

/** Returns the filter that the page offers for a searched text. The same text can also be in a name or a value. */
export function exactFilterOf(searched: string): ExactFilter | null {
  const path = searched.trimStart();
  if (path.startsWith('/')) return pathError(path) === null ? { key: 'path', value: path } : null;
  const text = searched.trim();
  if (hexId.test(text))
    return { key: text.length - 2 > zxidDigitsMax ? 'session' : 'zxid', value: text.toLowerCase() };
  return ip4.test(text) || isIp6(text) ? { key: 'client', value: text } : null;
}
