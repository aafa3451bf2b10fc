import 'server-only';
import pMap from 'p-map';
import { isApiError } from '@/lib/api/errors';
import type { Instance } from '@/lib/api/instances';
import { instanceBytesMax, listedValueBytesMax } from '@/lib/api/limits';
import type {
  AncestorOnlyResponse,
  ChildRow,
  ChildrenResponse,
  ChildSummary,
  NodeResponse,
  StatsResponse,
} from '@/lib/api/znodes';
import type { ClusterSettings } from '@/lib/config/settings';
import { instanceOfValue, isInstanceName } from '@/lib/lenses/value-instance';
import { joinPath, nodeName, pathError } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import type { ChildrenOptions } from './children';
import type { NodeOptions } from './node';

/** Reads the tree for the caller, now or at a point in time. Each read applies roles and masks. */
export interface TreeReader {
  readonly cluster: ClusterSettings;
  readonly isPast: boolean;
  readonly children: (options: ChildrenOptions) => Promise<ChildrenResponse>;
  readonly stats: (path: string, names: readonly string[]) => Promise<StatsResponse>;
  readonly node: (options: NodeOptions) => Promise<NodeResponse | AncestorOnlyResponse>;
}

/** Each znode has two requests in flight. */
const concurrency = 16;

/** These errors concern one znode. Any other fails the whole request. */
const znodeErrors = ['NO_NODE', 'NO_AUTH', 'FORBIDDEN', 'MOMENT_UNKNOWN', 'TOO_LARGE'] as const;

/** Returns null instead of an error that concerns only the znode that is read. */
export function ifReadable<T>(read: () => Promise<T>): Promise<T | null> {
  return Promise.resolve()
    .then(read)
    .catch((error: unknown) => {
      if (znodeErrors.some((code) => isApiError(error, code))) return null;
      throw error;
    });
}

export async function readUpTo(
  tree: TreeReader,
  path: string,
  bytesMax: number,
): Promise<NodeResponse | null> {
  if (pathError(path) !== null) return null;
  const node = await ifReadable(() => tree.node({ path, full: false, sync: false, reveal: false, bytesMax }));
  return node === null || 'isWay' in node ? null : node;
}

export const valueTextOf = (node: NodeResponse | null): string | null =>
  node?.dataOmitted === null ? Buffer.from(node.data ?? '', 'base64').toString() : null;

/** An instance with much metadata is longer than a short value, so a likely one is read again. */
async function instanceOf(tree: TreeReader, node: NodeResponse): Promise<Instance | null> {
  const { path, stat, dataOmitted } = node;
  const isLikely = stat.ephemeralOwner !== '0x0' || isInstanceName(nodeName(path));
  const readsAgain = dataOmitted === 'tooLarge' && isLikely && stat.dataLength <= instanceBytesMax;
  const text = valueTextOf(readsAgain ? await readUpTo(tree, path, instanceBytesMax) : node);
  return text === null ? null : instanceOfValue(fromChroot(tree.cluster, path), text);
}

function summaryOf(name: string, { path, stat, system, aclFault }: NodeResponse): ChildSummary {
  const fault = aclFault && { code: aclFault.code, message: `READ is missing on ${path}.` };
  return { name, stat, fault, system };
}

/** Returns the Stats of the named children, with their short values and the instances that these describe. */
export async function readRows(
  tree: TreeReader,
  parent: string,
  names: readonly string[],
): Promise<ChildRow[]> {
  const read = (name: string) => readUpTo(tree, joinPath(parent, name), listedValueBytesMax);
  const nodes = await pMap(names, read, { concurrency });
  // A live znode's Stat came with its value.
  // Unreadable znodes need a summary for their error, and past ones for their certainty.
  const rest = names.filter((_, index) => tree.isPast || nodes[index] === null);
  const summaries = new Map((await tree.stats(parent, rest)).children.map((one) => [one.name, one]));
  const rowOf = async (name: string, index: number): Promise<ChildRow> => {
    const node = nodes[index] ?? null;
    const instance = node && (await instanceOf(tree, node));
    return { ...(summaries.get(name) ?? summaryOf(name, node!)), node, instance };
  };
  return pMap(names, rowOf, { concurrency });
}
