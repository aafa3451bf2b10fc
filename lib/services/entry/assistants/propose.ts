import 'server-only';
import { z } from 'zod';
import { aclEntry, hexId } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { JobRequest } from '@/lib/api/jobs';
import { reasonLengthMax } from '@/lib/api/reason';
import { valueBytesEager } from '@/lib/api/znodes';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { hiddenDigest } from '@/lib/protocol/acl';
import { currentActor } from '@/lib/services/core/access/actor';
import { requireAllowed, requirePermission } from '@/lib/services/core/access/decide';
import { oneLine } from '@/lib/services/core/access/one-line';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { readNode } from '@/lib/services/tree/browse/node';
import { planJob, stopJob } from '@/lib/services/bulk/jobs/jobs';
import { readJob } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';
import { withKeptSecrets } from './secrets';
import { clusterTool, awaitToolWork, pathInput, waitSecondsMax, type Tool } from './tool';

/** The only tool that deals with changes. It stores a plan, which no tool can run. */

const input = z.object({
  action: z
    .enum(['create', 'set', 'setAcl', 'delete'])
    .describe('"delete" includes all znodes below the path'),
  path: pathInput,
  value: z
    .string()
    .max(valueBytesEager)
    .optional()
    .describe(
      'The whole new value; it is stored as plain text, in the encoding of its path. With "set", leave a hidden secret as "…" to keep it',
    ),
  acl: z
    .array(aclEntry)
    .min(1)
    .max(100)
    .optional()
    .describe('For setAcl and create; without it, a new znode gets the ACL of a protected parent'),
  version: z.int().min(0).optional().describe('From "read": the version for set, the aversion for setAcl'),
  czxid: hexId.optional().describe('From "read"; refuses a znode that was deleted and created again since'),
  reason: z.string().trim().min(1).max(reasonLengthMax).describe('Why; the person reads it in the plan'),
});
type Proposal = z.output<typeof input>;

const unused = {
  create: ['version', 'czxid'],
  set: ['acl'],
  setAcl: ['value'],
  delete: ['value', 'acl', 'version'],
} as const;

async function requestOf(cluster: ClusterSettings, proposal: Proposal): Promise<JobRequest> {
  const { action, path, value, acl = null, version } = proposal;
  const extra = unused[action].find((name) => proposal[name] !== undefined);
  if (extra !== undefined) throw new ApiError('BAD_REQUEST', `"${action}" takes no "${extra}".`);
  if (hiddenDigest(acl ?? []) !== null)
    throw new ApiError(
      'BAD_REQUEST',
      'The ACL has a hidden digest (name:x), which would lock that user out.',
    );
  const dataOver = async (current: string | null): Promise<string | null> =>
    value === undefined ? null : (await withKeptSecrets(cluster, path, value, current)).toString('base64');
  if (action === 'delete') return { kind: 'deleteTree', paths: [path], czxid: proposal.czxid };
  if (action === 'create')
    return { kind: 'change', change: { op: 'create', path, data: await dataOver(null), acl } };
  if (value === undefined && acl === null)
    throw new ApiError('BAD_REQUEST', `"${action}" needs "${action === 'set' ? 'value' : 'acl'}".`);
  requirePermission(cluster, 'read', { at: [path] });
  const node = await readNode(cluster, { path, full: false, sync: true, reveal: false });
  const { stat, data: current } = node as Extract<typeof node, { stat: unknown }>;
  const { czxid = stat.czxid } = proposal;
  if (acl !== null)
    return { kind: 'change', change: { op: 'acl', path, acl, aversion: version ?? stat.aversion, czxid } };
  const data = await dataOver(current);
  // The kept secrets are those of the present version. They must not replace later ones.
  if (version !== undefined && version > stat.version)
    throw new ApiError('VERSION_CONFLICT', `The znode has version ${stat.version}, not ${version}.`);
  return { kind: 'change', change: { op: 'set', path, data, version: version ?? stat.version, czxid } };
}

/** The console keeps only the newest plans, so an assistant in a loop would evict those that users are reviewing. */
export const proposalsMax = 10;
const windowMinutes = 5;

const recentProposals = singleton('proposals', () => new Set<{ readonly at: number }>());

/** Takes a slot of the rate limit, and returns a function that releases it. */
function takeSlot(): () => void {
  const recent = recentProposals();
  for (const one of recent) if (Math.abs(clock.now() - one.at) > windowMinutes * 60_000) recent.delete(one);
  if (recent.size >= proposalsMax)
    throw new ApiError(
      'TOO_MANY',
      `Assistants may make ${proposalsMax} proposals in ${windowMinutes} minutes.`,
    );
  const slot = { at: clock.now() };
  recent.add(slot);
  return () => void recent.delete(slot);
}

export const proposeChange: Tool = clusterTool(
  {
    description:
      'Proposes a change and changes nothing. Returns the address of a plan, which a person reviews and runs in the console. Use it only if the person asked for the change.',
    input: input.shape,
    permission: 'read',
    purpose: 'job',
    proposes: true,
  },
  async (cluster, proposal, call) => {
    requireAllowed(cluster, 'prepare');
    const request = await requestOf(cluster, proposal);
    const actor = { ...currentActor(), reason: oneLine(proposal.reason) };
    const releaseSlot = takeSlot();
    const origin = { name: actor.name, at: clock.now(), note: actor.reason };
    const { id } = await planJob(cluster, request, origin).catch((error: unknown) => {
      releaseSlot();
      throw error;
    });
    const { state, ops, sample, left, ephemeralCount, needsApproval, access, exposed } = await awaitToolWork(
      call,
      () => readJob(cluster, id),
      () => void stopJob(cluster, id).catch(() => undefined),
    );
    if (state !== 'planned')
      throw new ApiError('TIMEOUT', `Planning was stopped; it may take ${waitSecondsMax} s.`);
    recordAuditEvent(
      {
        act: 'propose',
        cluster: cluster.id,
        paths: [proposal.path],
        details: { action: proposal.action, job: id },
      },
      actor,
    );
    const url = `${call.url}/c/${encodeURIComponent(cluster.id)}/jobs?opened=${id}`;
    return {
      data: { url, ops, first: sample.slice(0, 10), left, ephemeralCount, needsApproval, access, exposed },
      next: 'Nothing has changed. Give the url to the person, who reviews the plan and runs it.',
    };
  },
);
