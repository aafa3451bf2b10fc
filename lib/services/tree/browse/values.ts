import 'server-only';
import pMap from 'p-map';
import { isApiError, type ApiErrorCode } from '@/lib/api/errors';
import { listedValueBytesMax } from '@/lib/api/limits';
import type { AncestorOnlyResponse, ListedValue, NodeResponse } from '@/lib/api/znodes';
import type { NodeOptions } from './node';

/** Each znode has two requests in flight. */
const concurrency = 8;

/** These errors concern one znode. Any other fails the whole request. */
const znodeErrors: readonly ApiErrorCode[] = ['NO_NODE', 'NO_AUTH', 'MOMENT_UNKNOWN', 'TOO_LARGE'];

/** Reads znodes for a table. A value whose Stat shows that it is long is not requested from the member. */
export function readValues(
  paths: readonly string[],
  read: (options: NodeOptions) => Promise<NodeResponse | AncestorOnlyResponse>,
): Promise<ListedValue[]> {
  const readOne = async (path: string): Promise<ListedValue> => {
    try {
      const node = await read({
        path,
        full: false,
        sync: false,
        reveal: false,
        bytesMax: listedValueBytesMax,
      });
      return { path, node: 'isWay' in node ? null : node, fault: null };
    } catch (error) {
      if (!isApiError(error) || !znodeErrors.includes(error.code)) throw error;
      return { path, node: null, fault: { code: error.code, message: error.message } };
    }
  };
  return pMap(paths, readOne, { concurrency });
}
