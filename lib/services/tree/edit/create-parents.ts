import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError } from '@/lib/api/errors';
import { type CreateNodeRequest, type MissingParentsResponse } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Answered } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { type Acl, createdStat, type Stat } from '@/lib/protocol/data';
import type { MultiOp } from '@/lib/protocol/multi';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import { requirePath } from '@/lib/services/core/clusters/views';
import { requirePermission } from '@/lib/services/core/access/decide';
import { currentActor } from '@/lib/services/core/access/actor';
import { requireNoApprovalNeeded } from '@/lib/services/core/access/second-person';
import { imageOf, intendedOf, readParts } from '@/lib/services/core/journal/image';
import {
  journalFirst,
  journalOutcome,
  settlementOf,
  pendingChangeIds,
} from '@/lib/services/core/journal/journal';
import type { Settlement } from '@/lib/services/core/journal/entry-writer';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { asJournaled, type JournaledWrite } from '@/lib/services/core/clusters/journaled-writes';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import {
  observedNodeOf,
  observeChange,
  type ObservedNodeWithStat,
} from '@/lib/services/core/journal/observe';
import { LostReplyError, withOutcome } from '@/lib/services/core/journal/outcome';
import type { CreateContext, ObservedState, SentChange } from '@/lib/services/core/journal/outcome-of';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { parentsMax } from '@/lib/api/limits';

/**
 * Creates a znode and its missing parents in one transaction, so that a failure leaves none behind. The journal records
 * them as one job, which is undone as a whole.
 */

/** Returns the missing ancestors of the path, topmost first. */
async function missingAbove(client: ZooKeeperClient, path: string): Promise<string[]> {
  const missing: string[] = [];
  for (let at = parentPath(path); at !== '/'; at = parentPath(at)) {
    if ((await shownStat(client, at)) !== null) break;
    missing.unshift(at);
    if (missing.length > parentsMax) {
      throw new ApiError('TOO_MANY', `More than ${parentsMax} znodes above ${path} are missing.`, {
        path,
        limit: parentsMax,
      });
    }
  }
  return missing;
}

export function readMissingParents(cluster: ClusterSettings, path: string): Promise<MissingParentsResponse> {
  requirePath(path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => ({
    missing: await missingAbove(session.use(), path),
    masked: await new ValueGate(cluster).isMasked(path),
  }));
}

export interface CreatedWithParents {
  readonly path: string;
  readonly stat: Stat | null;
}

interface NewNode {
  readonly path: string;
  readonly mode: CreateNodeRequest['mode'];
  readonly data: Buffer | null;
  readonly acl: readonly Acl[];
  readonly ttlMs: number;
  readonly createContext: CreateContext;
}

function operationFor({ path, mode, data, acl, ttlMs }: NewNode): MultiOp {
  const fields = { path, data, acl: [...acl], flags: createFlags[mode] };
  if (mode === 'persistentWithTtl' || mode === 'persistentSequentialWithTtl') {
    return { op: 'createTTL', ...fields, ttl: BigInt(ttlMs) };
  }
  return { op: mode === 'container' ? 'createContainer' : 'create2', ...fields };
}

const initialStatOf = (stat: Stat): Stat => ({ ...stat, mzxid: stat.czxid, version: 0, aversion: 0 });

/**
 * Reconstructs each znode's initial Stat, which the reply to a multi lacks, by reading the znode and resetting its
 * versions. The Stat is null if the znode was deleted, replaced or cannot be read.
 */
function readInitialStats(
  client: ZooKeeperClient,
  paths: readonly string[],
  zxid: bigint,
): Promise<(Stat | null)[]> {
  return Promise.all(
    paths.map(async (path) => {
      const stat = (await client.exists(path).catch(() => null))?.value ?? null;
      return stat?.czxid === zxid ? initialStatOf(stat) : null;
    }),
  );
}

interface Made {
  readonly made: readonly string[];
  readonly births: readonly (Stat | null)[];
}

/**
 * Reads the znode after a lost reply.
 * It is the result of this request only if it has the same `czxid` as all the new parents.
 */
async function observeWithParents(
  client: ZooKeeperClient,
  sent: SentChange,
  parents: readonly string[],
): Promise<ObservedState<ObservedNodeWithStat> & { readonly parents: readonly ObservedNodeWithStat[] }> {
  const now = await observeChange(client, sent);
  if (now.nodes.length === 0) return { ...now, parents: [] };
  const parts = await Promise.all(parents.map((at) => readParts(client, at)));
  const found = parts.flatMap((one, index) => (one === null ? [] : [observedNodeOf(parents[index]!, one)]));
  const isTogether = ({ image }: ObservedNodeWithStat): boolean =>
    found.length === parents.length && found.every((parent) => parent.image.czxid === image.czxid);
  return {
    ...now,
    nodes: now.nodes.map((node) => ({ ...node, isAsRequested: isTogether(node) })),
    parents: found,
  };
}

async function parentsToMake(cluster: ClusterSettings, path: string, below: string): Promise<string[]> {
  const parents = await missingAbove(clusterSession(cluster).use(), path);
  requirePermission(cluster, 'edit', { at: parents });
  const other = parents.find((parent) => !isDescendant(parent, below));
  if (other !== undefined)
    throw new ApiError('NO_NODE', `There is no node ${other} to create ${path} in.`, { path: other });
  return parents;
}

function settleAll(ids: readonly number[], settlements: readonly Settlement[], sent: JournaledWrite): void {
  ids.forEach((id, index) => journalOutcome((store) => store.settle(id, { ...settlements[index]!, sent })));
}

export async function createNodeWithParents(
  cluster: ClusterSettings,
  wanted: NewNode,
  below = '/',
): Promise<Answered<CreatedWithParents> & { readonly change: number | null }> {
  const { path, createContext } = wanted;
  const session = clusterSession(cluster);
  const parents = await parentsToMake(cluster, path, below);
  const parent: Omit<NewNode, 'path'> = {
    mode: 'persistent',
    data: null,
    acl: wanted.acl,
    ttlMs: 0,
    createContext: { ...createContext, isSequential: false, owner: null },
  };
  const all: readonly NewNode[] = [...parents.map((at) => ({ ...parent, path: at })), wanted];
  for (const one of all) requireNoApprovalNeeded(cluster, one.path, currentActor());
  const intended = all.map((one) => intendedOf(one.data, one.acl, one.createContext));
  const job = randomUUID();
  const entry = {
    cluster: cluster.id,
    at: clock.now(),
    actor: currentActor(),
    job,
    before: null,
    after: null,
  };
  const ids = journalFirst((store) =>
    store.addAll([
      { ...entry, path, kind: 'createPath', isJobHead: true, items: all.length },
      ...all.map((one, index) => ({
        ...entry,
        path: one.path,
        kind: 'create' as const,
        intended: intended[index]!,
      })),
    ]),
  );
  const sent: JournaledWrite = { session: null, zxid: null };
  const settle = (settlements: readonly Settlement[]): void => settleAll(ids, settlements, sent);
  const settleMade = ({ zxid, value: { made, births } }: Answered<Made>): string => {
    const own = made.at(-1) ?? path;
    settle([
      { outcome: 'done', path: own },
      ...made.map((at, index): Settlement => {
        const { data, acl } = at === own ? wanted : parent;
        // It was created even if it could not be read afterwards.
        const stat = births[index] ?? createdStat(zxid, data?.byteLength ?? 0);
        return { outcome: 'done', path: at, after: imageOf({ stat, data, acl }) };
      }),
    ]);
    return own;
  };
  const change: SentChange = { kind: 'create', path, before: null, intended: intended.at(-1)! };
  let madeParents: readonly ObservedNodeWithStat[] = [];
  for (const id of ids) pendingChangeIds().add(id);
  try {
    const answer = await withOutcome<Answered<Made>>(
      session,
      change,
      async (client) => {
        const done = await asJournaled(sent, () => client.multi(all.map(operationFor)));
        const made = done.value.flatMap((result) => ('path' in result ? [result.path] : []));
        return { ...done, value: { made, births: await readInitialStats(client, made, done.zxid) } };
      },
      {
        async observe(client) {
          const { parents: found, ...now } = await observeWithParents(client, change, parents);
          madeParents = found;
          return now;
        },
      },
    );
    const value = { path: settleMade(answer), stat: answer.value.births.at(-1) ?? null };
    // Undoing only the znode's own entry would leave its parents behind.
    return { ...answer, value, change: parents.length === 0 ? ids.at(-1)! : null };
  } catch (error) {
    const head = settlementOf(error);
    const left = error instanceof LostReplyError ? error.left : null;
    if (left === null) settle([head, ...all.map(() => head)]);
    else {
      const made = [...madeParents, left].map(({ path: at, image }) => ({ ...head, path: at, after: image }));
      settle([{ ...head, after: null }, ...made]);
    }
    throw error;
  } finally {
    for (const id of ids) pendingChangeIds().delete(id);
  }
}
