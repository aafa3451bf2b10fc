import 'server-only';
import type { StatView } from '@/lib/api/common';
import { parentsMax } from '@/lib/api/limits';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Stat } from '@/lib/protocol/data';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { isTooLongList } from '../clusters/long-lists';
import { shownStat } from '../clusters/shown-stat';
import { statView } from '../clusters/views';
import { imageOf, readParts, type ImageParts } from './image';
import type { CreateContext, ObservedState, ObservedNode, SentChange } from './outcome-of';

/** Reads the input of `outcomeOf`: the parent's state before a create, and the znode's state after a lost reply. */

export interface ObservedNodeWithStat extends ObservedNode {
  readonly stat: StatView | null;
}

/** A parent with more children is not searched. */
const searchedChildrenMax = 20_000;
/** The number of newest children with a matching prefix that are checked. */
const candidatesMax = 20;

/** Returns the number of children ever created. `cversion` counts both creations and deletions. */
const childrenEverCreated = ({ cversion, numChildren }: Stat): number => (cversion + numChildren) / 2;

export async function readCreateContext(
  client: ZooKeeperClient,
  path: string,
  mode: { readonly isSequential?: boolean; readonly isEphemeral?: boolean } = {},
): Promise<CreateContext> {
  let at = parentPath(path);
  let stat = await shownStat(client, at);
  for (let level = 0; stat === null && at !== '/' && level < parentsMax; level += 1) {
    at = parentPath(at);
    stat = await shownStat(client, at);
  }
  const { sessionId } = client.status;
  return {
    isSequential: mode.isSequential === true,
    owner: mode.isEphemeral === true && sessionId !== null ? formatSessionId(sessionId) : null,
    since: formatZxid(client.lastZxid),
    above: stat === null || stat === 'hidden' ? null : { path: at, births: childrenEverCreated(stat) },
  };
}

export const observedNodeOf = (path: string, parts: ImageParts): ObservedNodeWithStat => ({
  path,
  image: imageOf(parts),
  stat: parts.stat && statView(parts.stat),
});

async function foundAt(client: ZooKeeperClient, path: string): Promise<ObservedNodeWithStat[]> {
  const parts = await readParts(client, path);
  return parts === null ? [] : [observedNodeOf(path, parts)];
}

async function searchedNames(client: ZooKeeperClient, parent: string): Promise<readonly string[]> {
  try {
    return (await client.getChildren(parent)).value.children;
  } catch (error) {
    if (isTooLongList(error)) return [];
    throw error;
  }
}

/** Returns the children that a sequential create may have created, newest first. */
async function newestByPrefix(
  client: ZooKeeperClient,
  { path, intended }: SentChange,
): Promise<ObservedNodeWithStat[]> {
  const parent = parentPath(path);
  const start = nodeName(path);
  const stat = await shownStat(client, parent);
  if (stat === null || (stat !== 'hidden' && stat.numChildren > searchedChildrenMax)) return [];
  const children = await searchedNames(client, parent);
  const numberOf = (name: string): number => Number(name.slice(start.length));
  const candidates = children
    .filter((name) => name.startsWith(start) && /^-?\d{10,}$/.test(name.slice(start.length)))
    .sort((one, other) => numberOf(other) - numberOf(one))
    .slice(0, candidatesMax);
  const since = parseZxid(intended.birthplace?.since ?? '') ?? 0n;
  const found: ObservedNodeWithStat[] = [];
  for (const name of candidates) {
    const at = joinPath(parent, name);
    const childStat = await shownStat(client, at);
    if (childStat !== null && (childStat === 'hidden' || childStat.czxid > since))
      found.push(...(await foundAt(client, at)));
  }
  return found;
}

export async function observeChange(
  client: ZooKeeperClient,
  change: SentChange,
): Promise<ObservedState<ObservedNodeWithStat>> {
  const { kind, path, intended } = change;
  if (kind === 'delete') {
    const stat = await shownStat(client, path);
    const parts = { stat: stat === 'hidden' ? null : stat, data: 'noAuth', acl: null } as const;
    return { nodes: stat === null ? [] : [observedNodeOf(path, parts)], births: null };
  }
  const isSequential = intended.birthplace?.isSequential === true;
  const nodes = isSequential ? await newestByPrefix(client, change) : await foundAt(client, path);
  const above = intended.birthplace?.above ?? null;
  if (above === null) return { nodes, births: null };
  const stat = await shownStat(client, above.path);
  return { nodes, births: stat === null || stat === 'hidden' ? null : childrenEverCreated(stat) };
}
