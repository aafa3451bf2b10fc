import { hash } from 'node:crypto';
import { z } from 'zod';
import { hexId, znodePath } from '@/lib/api/common';
import type { Member } from '@/lib/base/connection-string';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { isKeeperError } from '@/lib/protocol/errors';
import { isSystem, isWithin, joinPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';

/**
 * An ensemble has no name, and its addresses change. So a backup and a plan name top-level znodes, which last long, and
 * which only that ensemble, and any copy of its data folder, has with their zxid and time.
 */

export const anchor = z.object({ path: znodePath, czxid: hexId, ctime: z.number() });
export type Anchor = z.infer<typeof anchor>;

const fingerprintsMax = 4;
/** A longer list of children is not worth reading for this. */
const listedMax = 1_000;

/** Returns those of the znodes that exist, and can identify an ensemble. */
export async function anchorsAt(tree: TreeSource, paths: readonly string[]): Promise<Anchor[]> {
  return (await readZnodeStats(tree, paths)).flatMap((stat, index) =>
    stat === null || stat === 'hidden' || stat.czxid === 0n || stat.ephemeralOwner !== 0n
      ? []
      : [{ path: paths[index]!, czxid: formatZxid(stat.czxid), ctime: Number(stat.ctime) }],
  );
}

async function topLevelPaths(tree: TreeSource): Promise<string[]> {
  const [root] = await readZnodeStats(tree, ['/']);
  if (!root || root === 'hidden' || root.numChildren > listedMax) return [];
  const names = await tree.children('/').catch((error: unknown) => {
    if (isKeeperError(error, 'NOAUTH')) return null;
    throw error;
  });
  return (names ?? []).map((name) => joinPath('/', name));
}

/** Returns the top-level znode that holds `root`, and then the others, oldest first. An empty ensemble has none. */
export async function readAnchors(tree: TreeSource, root: string): Promise<Anchor[]> {
  const own = root === '/' ? [] : [root.split('/', 2).join('/')];
  const others = (await topLevelPaths(tree)).filter((path) => !isSystem(path) && !isWithin(root, path));
  const found = await anchorsAt(tree, [...own, ...others]);
  const holders = found.filter(({ path }) => isWithin(root, path));
  return [...holders, ...found.slice(holders.length).sort((one, other) => one.ctime - other.ctime)];
}

/** The reader of a backup may have no permission for the rest of the tree, so it gets neither names nor Stats. */
const fingerprint = (...parts: readonly (string | number)[]): string =>
  hash('sha256', parts.join('\n')).slice(0, 16);

export const fingerprintOf = ({ path, czxid, ctime }: Anchor): string => fingerprint(path, czxid, ctime);

export const addressFingerprintOf = ({ host, port }: Member): string => fingerprint(host.toLowerCase(), port);

/** The fields of a backup's first line by which a restore recognizes the ensemble. */
export interface Fingerprints {
  readonly anchors: readonly string[];
  readonly members: readonly string[];
}

export async function readFingerprints(
  tree: TreeSource,
  root: string,
  members: readonly Member[],
): Promise<Fingerprints> {
  const anchors = (await readAnchors(tree, root)).slice(0, fingerprintsMax);
  return { anchors: anchors.map(fingerprintOf), members: members.map(addressFingerprintOf) };
}
