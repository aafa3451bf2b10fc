import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { NodeImage } from '@/lib/api/changes';
import type { QuotaLimits, QuotaResponse, SetQuotaRequest, SetQuotaResponse } from '@/lib/api/quotas';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import type { MultiOp } from '@/lib/protocol/multi';
import { parentPath } from '@/lib/protocol/path';
import { limitsPath, limitsText, parseLimits, statsPath, unusedText } from '@/lib/protocol/quota';
import { formatZxid } from '@/lib/protocol/zxid';
import { requirePermission } from '@/lib/services/core/access/decide';
import { provenanceOf } from '@/lib/services/core/clusters/views';
import { imageOf, intendedOf, type ImageParts } from '@/lib/services/core/journal/image';
import { withJournalEntry } from '@/lib/services/core/journal/journal';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readCreateContext } from '@/lib/services/core/journal/observe';
import { withOutcome } from '@/lib/services/core/journal/outcome';
import type { SentChange } from '@/lib/services/core/journal/outcome-of';
import { settingInForce } from '@/lib/services/ensemble/members/line-in-force';
import { withTree } from '@/lib/services/core/trees/source';
import { isRecreated, lostRaceError, writeResult } from '@/lib/services/core/journal/recreated';
import { readLatest } from '../edit/conflicts';
import {
  limitsOf,
  limitsView,
  missingParents,
  quotaAbove,
  quotasBelow,
  requireQuotaPath,
  trimParents,
} from './tree';

/**
 * Reads, sets and deletes a path's quota. It writes the same znodes and bytes as Apache's shell, so the two are
 * compatible. A new quota is created in one transaction.
 */

const enforceQuota = 'enforceQuota=true';

async function textAt(client: ZooKeeperClient, path: string): Promise<{ text: string; stat: Stat } | null> {
  try {
    const { data, stat } = (await client.getData(path)).value;
    return { text: data?.toString('utf8') ?? '', stat };
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

export function readQuota(cluster: ClusterSettings, path: string): Promise<QuotaResponse> {
  requireQuotaPath(cluster, path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    const there = await client.exists(path);
    if (there.value === null) throw new KeeperError('NONODE', { path });
    const [limits, stats, above, below, enforced] = await Promise.all([
      textAt(client, limitsPath(path)),
      textAt(client, statsPath(path)),
      quotaAbove(client, path),
      nestedQuotas(cluster, path),
      settingInForce(cluster, 'enforceQuota'),
    ]);
    const used = stats === null || limits === null ? null : parseLimits(stats.text);
    return {
      path,
      limits: limits === null ? null : limitsView(parseLimits(limits.text)),
      version: limits?.stat.version ?? null,
      czxid: limits && formatZxid(limits.stat.czxid),
      used: used === null ? null : { count: Math.max(used.count, 0), bytes: Math.max(used.bytes, 0) },
      above,
      below,
      enforced,
      enforceWith: enforceQuota,
      provenance: provenanceOf(there),
    };
  });
}

/** Rejects nested quotas as Apache's shell does, because the inner one would take znodes out of the outer count. */
async function requireNotNested(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  path: string,
): Promise<void> {
  const [above, below] = await Promise.all([quotaAbove(client, path), nestedQuotas(cluster, path)]);
  if (above === null && below.length === 0) return;
  const where = above === null ? `${below[0]} below it has` : `${above} above it has`;
  throw new ApiError('NESTED_QUOTA', `${path} cannot have a quota, because ${where} one.`, {
    path,
    above,
    below,
  });
}

function changedSince(path: string, what = 'changed'): ApiError {
  return new ApiError('VERSION_CONFLICT', `The quota of ${path} was ${what} since it was read.`, { path });
}

/** Creates the parents, the limits and the usage znode, which the member fills in when it is created. */
async function createQuota(client: ZooKeeperClient, path: string, limits: Buffer): Promise<Stat | null> {
  const parents = await missingParents(client, path);
  const create = (at: string, data: Buffer | null): MultiOp => ({
    op: 'create',
    path: at,
    data,
    acl: [...openAcl],
    flags: 0,
  });
  const stats = (await client.exists(statsPath(path))).value;
  const { zxid } = await client.multi([
    ...parents.map((at) => create(at, null)),
    create(limitsPath(path), limits),
    ...(stats === null ? [create(statsPath(path), Buffer.from(unusedText))] : []),
  ]);
  return statOf(client, limitsPath(path), zxid);
}

/** The reply to a multi has no Stats. Returns null if the znode was changed since, or cannot be read. */
async function statOf(client: ZooKeeperClient, path: string, mzxid: bigint): Promise<Stat | null> {
  const stat = await client.exists(path).then(
    ({ value }) => value,
    () => null,
  );
  return stat?.mzxid === mzxid ? stat : null;
}

/** Returns the Stat of the limits znode after the write, or null if it was deleted or is unknown. */
async function write(client: ZooKeeperClient, request: SetQuotaRequest): Promise<Stat | null> {
  const { path, limits, version } = request;
  if (limits === null) {
    const stats = (await client.exists(statsPath(path))).value;
    await client.multi([
      { op: 'delete', path: limitsPath(path), version: version ?? 0 },
      ...(stats === null ? [] : [{ op: 'delete' as const, path: statsPath(path), version: -1 }]),
    ]);
    return null;
  }
  const data = Buffer.from(limitsText(limitsOf(limits)));
  if (version === null) return createQuota(client, path, data);
  return (await client.setData(limitsPath(path), data, version)).value;
}

/** The limits are stored in their own znode, which the change creates, sets or deletes. */
async function sentOf(
  client: ZooKeeperClient,
  { path, limits, version }: SetQuotaRequest,
  before: NodeImage | null,
): Promise<SentChange> {
  const at = limitsPath(path);
  const data = limits === null ? null : Buffer.from(limitsText(limitsOf(limits)));
  const createContext = version === null ? await readCreateContext(client, at) : undefined;
  const kind = version === null ? 'create' : limits === null ? 'delete' : 'set';
  return { kind, path: at, before, intended: intendedOf(data, null, createContext) };
}

function validateLimits(limits: QuotaLimits | null, version: number | null): void {
  if (limits === null ? version !== null : Object.values(limits).some((limit) => limit !== null)) return;
  throw new ApiError(
    'BAD_REQUEST',
    'A quota needs at least one limit. To remove all limits, delete the quota.',
  );
}

/** Sets or deletes a quota if its version is unchanged. `undoes` is the id of the journal entry being undone. */
export function writeQuota(
  cluster: ClusterSettings,
  request: SetQuotaRequest,
  undoes?: number,
): Promise<SetQuotaResponse> {
  const { path, limits, version } = request;
  requireQuotaPath(cluster, path);
  // Require the permission on the parent, so that users cannot lift the quota on their own subtree.
  requirePermission(cluster, 'edit', { at: [parentPath(path)] });
  validateLimits(limits, version);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    if (limits !== null) {
      if ((await client.exists(path)).value === null) throw new KeeperError('NONODE', { path });
      await requireNotNested(cluster, client, path);
    }
    const parts = await readLatest(session, limitsPath(path));
    if (isRecreated(request.czxid, parts?.stat ?? null))
      throw changedSince(path, 'deleted and created again');
    if ((parts?.stat?.version ?? null) !== version) throw changedSince(path);
    const before = parts && imageOf(parts);
    const sent = await sentOf(client, request, before);
    const written = await withJournalEntry(
      cluster,
      { kind: 'quota', path, before, undoes, intended: sent.intended },
      async (change) => ({
        change,
        stat: await withOutcome(session, sent, (current) => write(current, request), { about: path }),
      }),
      ({ stat }) => (limits === null ? { after: null } : writeResult(parts, writtenParts(stat, limits))),
    ).catch((error: unknown) => {
      throw isKeeperError(error) && ['BADVERSION', 'NODEEXISTS'].includes(error.code)
        ? changedSince(path)
        : error;
    });
    if (version !== null && isRecreated(request.czxid, written.stat))
      throw lostRaceError(limitsPath(path), null);
    // Ignore a failure: the quota is gone, and leftover empty znodes are harmless.
    if (limits === null) await trimParents(session.use(), path).catch(() => undefined);
    return { path, limits, change: written.change };
  });
}

function writtenParts(stat: Stat | null, limits: QuotaLimits): ImageParts {
  return { stat, data: Buffer.from(limitsText(limitsOf(limits))), acl: openAcl };
}

function nestedQuotas(cluster: ClusterSettings, path: string): Promise<string[]> {
  return withTree(
    cluster,
    () => false,
    (tree) => quotasBelow(tree, path),
  );
}
