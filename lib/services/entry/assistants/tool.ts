import 'server-only';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import type { RolePermission } from '@/lib/access/permissions';
import type { PartError } from '@/lib/api/common';
import type { Purpose } from '@/lib/api/console';
import { ApiError, type ApiErrorCode } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { requirePermission } from '@/lib/services/core/access/decide';
import { currentAuditContext, pathsIn } from '@/lib/services/core/audit/context';
import { findCluster, knownClusters } from '@/lib/services/core/clusters/find';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { ToolAnswer } from './answer';
import { storedPath } from './secrets';

/** Shared code for assistant tools. They call the same services as the pages, which filter and mask for the caller. */

export interface Call {
  /** The console's public URL, without a trailing slash. */
  readonly url: string;
  readonly signal: AbortSignal;
}

export interface Tool {
  readonly description: string;
  readonly input: z.ZodObject;
  /** It stores a plan. No tool changes a cluster. */
  readonly proposes?: true;
  run(input: unknown, call: Call): Promise<ToolAnswer>;
}

export const pathInput = z.string().min(1).max(10_000).describe('Absolute path of a znode');
export const limitInput = z.int().min(1).max(200).default(50);
const clusterInput = z
  .string()
  .max(100)
  .optional()
  .describe('An id from "clusters"; optional if there is only one');

function onlyCluster(): string {
  const known = knownClusters();
  if (known.length === 1) return known[0]!.id;
  throw new ApiError('UNKNOWN_CLUSTER', `"cluster" is missing, and you see ${known.length} clusters.`);
}

interface ClusterTool<Shape> extends Pick<Tool, 'description' | 'proposes'> {
  readonly input: Shape;
  /** The caller needs this permission somewhere in the cluster. */
  readonly permission: RolePermission;
  readonly purpose: Purpose;
}

export function clusterTool<Shape extends z.ZodRawShape>(
  { input, permission, purpose, ...described }: ClusterTool<Shape>,
  work: (cluster: ClusterSettings, input: z.output<z.ZodObject<Shape>>, call: Call) => Promise<ToolAnswer>,
): Tool {
  return {
    ...described,
    input: z.strictObject({ cluster: clusterInput, ...input }),
    run(checked, call) {
      const given = checked as z.output<z.ZodObject<Shape>> & {
        readonly cluster?: string;
        readonly path?: string;
      };
      const id = given.cluster ?? onlyCluster();
      const act = described.proposes ? 'propose' : permission;
      Object.assign(currentAuditContext(), { act, cluster: id, paths: pathsIn(given) });
      const cluster = findCluster(id);
      requirePermission(cluster, permission, 'somewhere');
      return asPurpose(id, purpose, async () => {
        const path = given.path === undefined ? {} : { path: await storedPath(cluster, given.path) };
        return work(cluster, { ...given, ...path }, call);
      });
    },
  };
}

/** Clients give up after a minute. */
export const waitSecondsMax = 30;

/** Polls background work until it ends. After a timeout or an abort, stops it and returns the unfinished view. */
export async function awaitToolWork<
  View extends { readonly state: string; readonly error: PartError | null },
>({ signal }: Call, read: () => View, stop: () => unknown): Promise<View> {
  const end = performance.now() + waitSecondsMax * 1_000;
  for (;;) {
    const view = read();
    if (view.error !== null) throw new ApiError(view.error.code as ApiErrorCode, view.error.message);
    if (view.state !== 'running' && view.state !== 'planning') return view;
    if (signal.aborted || performance.now() > end) {
      stop();
      return view;
    }
    await pause(50);
  }
}
