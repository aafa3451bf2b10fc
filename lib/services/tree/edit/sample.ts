import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { samplePath, type SampleResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { pause } from '@/lib/client/run-after';
import type { ClusterSettings } from '@/lib/config/settings';
import { isKeeperError } from '@/lib/protocol/errors';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readSmallTree } from '@/lib/services/core/clusters/walk';
import { intendedOf } from '@/lib/services/core/journal/image';
import { readCreateContext } from '@/lib/services/core/journal/observe';
import { withOutcome } from '@/lib/services/core/journal/outcome';
import { isSampleMarker, sampleNodes, type SampleNode } from './sample-tree';

const chunkNodes = 50;
/** A sample tree that has grown larger must be deleted like any other subtree. */
const sampleNodesMax = 20_000;

async function createChunk(client: ZooKeeperClient, nodes: readonly SampleNode[]): Promise<void> {
  const operations = nodes.map(({ path, data, acl, flags }) => ({
    op: 'create' as const,
    path,
    data,
    acl: [...acl],
    flags,
  }));
  await client.multi(operations);
}

/** Creates the marked root first, so that a partly created tree can also be removed. */
export function loadSample(cluster: ClusterSettings): Promise<SampleResponse> {
  const change = { kind: 'import', path: samplePath, before: null } as const;
  return withJournalEntry(cluster, change, () => createSample(cluster), itemsOf);
}

/** Does nothing if the marked root exists, even if parts of the tree were deleted. */
export async function loadSampleIfMissing(cluster: ClusterSettings): Promise<void> {
  const session = clusterSession(cluster);
  const isThere = await withApiErrors(session, samplePath, async () => {
    const client = session.use();
    if ((await client.exists(samplePath)).value === null) return false;
    await requireMark(client);
    return true;
  });
  if (!isThere) await loadSample(cluster);
}

function itemsOf({ nodes }: SampleResponse) {
  return { items: nodes, after: null };
}

function createSample(cluster: ClusterSettings): Promise<SampleResponse> {
  const session = clusterSession(cluster);
  return withApiErrors(session, samplePath, async () => {
    const nodes = sampleNodes();
    for (let at = 0; at < nodes.length; at += chunkNodes) {
      const chunk = nodes.slice(at, at + chunkNodes);
      const { path, data, acl } = chunk[0]!;
      const intended = intendedOf(data, acl, await readCreateContext(session.use(), path));
      // Each chunk is one transaction, so its first znode shows the outcome.
      const change = { kind: 'create', path, before: null, intended } as const;
      await withOutcome(session, change, (client) => createChunk(client, chunk), { about: samplePath });
    }
    return { path: samplePath, nodes: nodes.length };
  });
}

/** Removes the tree, including anything added to it, if its root has the marker. */
export function removeSample(cluster: ClusterSettings): Promise<SampleResponse> {
  const change = { kind: 'deleteTree', path: samplePath, before: null } as const;
  return withJournalEntry(cluster, change, () => deleteSample(cluster), itemsOf);
}

function deleteSample(cluster: ClusterSettings): Promise<SampleResponse> {
  const session = clusterSession(cluster);
  return withApiErrors(session, samplePath, async () => {
    const client = session.use();
    await requireMark(client);
    return { path: samplePath, nodes: await removeAll(cluster, client) };
  });
}

async function requireMark(client: ZooKeeperClient): Promise<void> {
  const { value } = await client.getData(samplePath);
  if (isSampleMarker(value.data)) return;
  const message = `${samplePath} is not marked as the sample tree, so it is left alone.`;
  throw new ApiError('BAD_REQUEST', message, { path: samplePath });
}

/** Removal is retried this often, because sessions may expire and clients may write while it runs. */
const passesMax = 10;
const passEveryMs = 500;
const concurrentChangeCodes = ['NONODE', 'NOTEMPTY', 'BADVERSION'] as const;

async function removeAll(cluster: ClusterSettings, client: ZooKeeperClient): Promise<number> {
  let removed = 0;
  for (let pass = 1; ; pass += 1) {
    try {
      await removePass(cluster, client, (count) => (removed += count));
      return removed;
    } catch (error) {
      if (!isKeeperError(error)) throw error;
      if (removed > 0 && (await client.exists(samplePath)).value === null) return removed;
      if (pass === passesMax || !concurrentChangeCodes.some((code) => code === error.code)) {
        const { path = samplePath } = error.context;
        throw new ApiError('NOT_EMPTY', `${path} could not be removed: ${error.code}.`, { path });
      }
      await pause(passEveryMs);
    }
  }
}

/** Deletes from the leaves up. Some members hide the Stat of the digest-only znode, so version 0 is assumed. */
async function removePass(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  onRemoved: (count: number) => void,
): Promise<void> {
  const found = await readSmallTree(cluster, samplePath, sampleNodesMax, {});
  const operations = found
    .reverse()
    .map(({ path, stat }) => ({ op: 'delete' as const, path, version: stat?.version ?? 0 }));
  for (let at = 0; at < operations.length; at += chunkNodes) {
    const chunk = operations.slice(at, at + chunkNodes);
    await client.multi(chunk);
    onRemoved(chunk.length);
  }
}
