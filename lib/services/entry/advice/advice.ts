import 'server-only';
import type { Advice, IntendedWrite } from '@/lib/api/advice';
import { noAdvice } from '@/lib/api/advice-rules';
import type { ClusterSettings } from '@/lib/config/settings';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { membersSource } from '@/lib/data/subtree/source';
import type { Locale } from '@/lib/i18n/locale';
import { AccessCheck } from '@/lib/services/bulk/jobs/checks/access-check';
import { ItemChecks } from '@/lib/services/bulk/jobs/checks/item-checks';
import { summarizePlan } from '@/lib/services/bulk/jobs/review/plan-summary';
import { readingsOf } from '@/lib/services/bulk/jobs/review/readings';
import { findJob, jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { findCluster } from '@/lib/services/core/clusters/find';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { lensWarningsOf, type PathWrite } from '@/lib/services/health/lenses/warnings';
import { readLockout } from '@/lib/services/tree/edit/acl';

/** The advice for every review. Direct writes pass the same checks as the items of a plan. */

/** How long a review waits for the first scan for applications. */
const lensesMs = 5_000;

async function applicationsOf(
  cluster: ClusterSettings,
  writes: Iterable<PathWrite>,
  locale: Locale,
  signal?: AbortSignal,
) {
  const isIncomplete = !(await clusterLenses(cluster).ready(lensesMs));
  return { applications: (await lensWarningsOf(cluster, writes, locale, signal)).warnings, isIncomplete };
}

async function checkWrites(cluster: ClusterSettings, writes: readonly IntendedWrite[], signal: AbortSignal) {
  // A save must not wait behind a scan.
  const reader = { ...treeReader(cluster, () => signal.aborted), reads: pacesOf(cluster).reads };
  const checks = await ItemChecks.of(cluster, membersSource(reader));
  const nodes = await readZnodes(
    checks.tree,
    writes.map(({ path }) => path),
    { acl: true },
  );
  const asWritten = new AccessCheck();
  const withParent = new AccessCheck({ parentAcl: true });
  const found: Pick<Advice, 'lost' | 'lockout' | 'parentAcl' | 'refused'> = { lost: [], lockout: [] };
  for (const [index, { op, path, acl }] of writes.entries()) {
    const item = { cluster: cluster.id, op, path, args: { acl } };
    const now = nodes[index] ?? null;
    // The write itself reports that the znode exists or is gone.
    if ((op === 'create') !== (now === null)) continue;
    if (op === 'acl' && !currentPermissions(cluster.id).at('acl', path)) continue;
    if (op === 'acl') asWritten.setAcl(item, now!, 0, checks);
    const isCreate = op === 'create' && acl !== undefined;
    if (isCreate) await asWritten.create(item, checks);
    const safer = isCreate ? await withParent.create(item, checks) : null;
    if (safer !== null && safer !== acl && writes.length === 1) found.parentAcl = [...safer];
    if (op === 'acl' && acl && found.lockout.length === 0)
      found.lockout = await readLockout(cluster, { path, acl });
    const { loss, isDenied } = await checks.check(item, now, { stage: 0, isMove: false });
    if (isDenied) (found.refused ??= []).push(path);
    else if (loss !== null && loss !== 'lockout') found.lost.push({ path, why: loss });
  }
  const { access, exposed } = asWritten.facts();
  return { ...found, access, exposed };
}

export async function adviseOnWrites(
  cluster: ClusterSettings,
  writes: readonly IntendedWrite[],
  locale: Locale,
  signal: AbortSignal,
): Promise<Advice> {
  for (const { path } of writes) requirePath(path);
  const checked = await withApiErrors(clusterSession(cluster), writes[0]?.path ?? '/', () =>
    checkWrites(cluster, writes, signal),
  );
  return { ...noAdvice, ...checked, ...(await applicationsOf(cluster, writes, locale)) };
}

export async function adviseOnPlan(
  cluster: ClusterSettings,
  id: string,
  locale: Locale,
  signal: AbortSignal,
): Promise<Advice> {
  const job = findJob(cluster, id);
  const { exposed, inheritance, access, lost, lockout } = job.facts;
  const { items } = jobs().store;
  const summary = await withApiErrors(clusterSession(cluster), job.path, () => summarizePlan(job, signal));
  const found = await Promise.all(
    items
      .clustersOf(id)
      .map((one) => applicationsOf(findCluster(one), items.pending(id, true), locale, signal)),
  );
  const applications = found.flatMap((one) => one.applications);
  return {
    ...summary,
    ...(await withApiErrors(clusterSession(cluster), job.path, () => readingsOf(job))),
    exposed,
    inheritance,
    access,
    lost,
    lockout,
    applications,
    isIncomplete: found.some((one) => one.isIncomplete),
  };
}
