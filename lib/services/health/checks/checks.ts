import 'server-only';
import { randomUUID } from 'node:crypto';
import {
  type Check,
  type CheckResult,
  checksMax,
  type ChecksResponse,
  type CheckView,
} from '@/lib/api/checks';
import { ApiError } from '@/lib/api/errors';
import { inLanguage } from '@/lib/base/localized-text';
import { rootOf } from '@/lib/api/check-grammar';
import { isConnectionFault } from '@/lib/client/faults';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { noFailures } from '@/lib/data/checks/failure-starts';
import { requirePermission } from '@/lib/services/core/access/decide';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { findCluster } from '@/lib/services/core/clusters/find';
import { journalFirst } from '@/lib/services/core/journal/journal';
import { trackedSince } from '../periods/tracked-periods';
import { dropCheck, putCheck } from './check-store';
import { clusterChecks, type KnownCheck, type CheckRun, runCheck } from './rounds';
import { otherSources, seesCheck } from './sources';

/** Lists, previews, saves and removes checks. Users see a check if they may read everything that it reads. */

export const checkScopeOf = ({ path }: Check): { below: string[] } => ({ below: [rootOf(path)] });

function resultOf({ at, total, wrong, unread, findings, reads }: CheckRun, locale: string): CheckResult {
  return {
    state: wrong > 0 ? 'failing' : unread > 0 ? 'unread' : 'passing',
    at,
    total,
    wrong,
    unread,
    findings: findings.map(({ path, is }) => ({ path, text: inLanguage(is, locale) })),
    reads,
  };
}

/** Its problems may have begun before the console started. */
function sinceOf({ id }: ClusterSettings, { check, since, starts }: KnownCheck): number | null {
  if (since === null) return null;
  const whole = { kind: 'check', member: null, check: check.name, since } as const;
  const znodes = [...starts.znodes].map(([target, began]) => ({ ...whole, target, since: began }));
  return Math.min(since, ...[whole, ...znodes].map((problem) => trackedSince(id, problem)));
}

function viewOf(cluster: ClusterSettings, known: KnownCheck, locale: string): CheckView {
  const { id, check, isConfigured, last } = known;
  return {
    id,
    check,
    isConfigured,
    since: sinceOf(cluster, known),
    result: last && resultOf(last, locale),
  };
}

function visibleChecks(cluster: ClusterSettings): KnownCheck[] {
  const viewer = currentViewer(cluster.id);
  return clusterChecks(cluster).checks.filter(({ check }) => seesCheck(viewer, check));
}

export function listChecks(cluster: ClusterSettings, locale: string): ChecksResponse {
  const { everyMs, isStale } = clusterChecks(cluster);
  const ordered = visibleChecks(cluster).sort(
    (left, right) =>
      Number(left.since === null) - Number(right.since === null) ||
      left.check.name.localeCompare(right.check.name, locale),
  );
  const sendsAlerts = consoleHost().settings.alerts.some(
    ({ clusters }) => clusters?.includes(cluster.id) ?? true,
  );
  return { checks: ordered.map((known) => viewOf(cluster, known, locale)), everyMs, isStale, sendsAlerts };
}

function requireOtherSide(check: Check): void {
  for (const { cluster, path } of otherSources(check))
    requirePermission(findCluster(cluster), 'read', { below: [path ?? '/'] });
}

export async function previewCheck(
  cluster: ClusterSettings,
  check: Check,
  locale: string,
): Promise<CheckResult> {
  requireOtherSide(check);
  try {
    return resultOf(await runCheck(cluster, check), locale);
  } catch (cause) {
    throw isConnectionFault(cause) ? new ApiError('DISCONNECTED', cause.message, {}, { cause }) : cause;
  }
}

function editableCheck(cluster: ClusterSettings, id: string): KnownCheck {
  const known = visibleChecks(cluster).find((one) => one.id === id);
  if (known === undefined)
    throw new ApiError('UNKNOWN_CHECK', `The cluster ${cluster.id} has no such check.`);
  requirePermission(cluster, 'edit', checkScopeOf(known.check));
  if (!known.isConfigured) return known;
  throw new ApiError(
    'BAD_REQUEST',
    `The check "${known.check.name}" is in the configuration file. Change it there.`,
  );
}

function audit(act: 'saveCheck' | 'removeCheck', cluster: ClusterSettings, check: Check): void {
  const [other] = otherSources(check);
  const details = { name: check.name, ...(other && { otherCluster: other.cluster, otherPath: other.path }) };
  recordAuditEvent({ act, cluster: cluster.id, paths: [rootOf(check.path)], details });
}

/** Creates a new check if `id` is undefined. */
export async function saveCheck(
  cluster: ClusterSettings,
  id: string | undefined,
  check: Check,
  locale: string,
): Promise<CheckView> {
  const before = id === undefined ? null : editableCheck(cluster, id);
  requireOtherSide(check);
  const all = clusterChecks(cluster);
  const others = all.checks.filter((one) => one !== before);
  if (others.some((one) => one.check.name === check.name))
    throw new ApiError('BAD_REQUEST', `The cluster ${cluster.id} already has a check named "${check.name}".`);
  if (others.filter(({ isConfigured }) => !isConfigured).length >= checksMax)
    throw new ApiError('TOO_MANY', `The cluster ${cluster.id} has ${checksMax} checks, which is the limit.`);
  const known = {
    id: id ?? randomUUID(),
    check,
    isConfigured: false,
    last: null,
    since: before?.since ?? null,
    starts: before?.starts ?? noFailures,
  };
  journalFirst(() => putCheck(cluster.id, known.id, check));
  all.checks = [...others, known];
  audit('saveCheck', cluster, check);
  await all.run(known);
  return viewOf(cluster, known, locale);
}

export function removeCheck(cluster: ClusterSettings, id: string, locale: string): CheckView {
  const known = editableCheck(cluster, id);
  journalFirst(() => dropCheck(cluster.id, known.id));
  const all = clusterChecks(cluster);
  all.checks = all.checks.filter((one) => one !== known);
  audit('removeCheck', cluster, known.check);
  return viewOf(cluster, known, locale);
}
