import 'server-only';
import { randomUUID } from 'node:crypto';
import { ApiError } from '@/lib/api/errors';
import type { RestartOptions, RestartPreview } from '@/lib/api/restarts';
import { memberName } from '@/lib/base/connection-string';
import { shellLine } from '@/lib/base/shell-line';
import { inLanguage } from '@/lib/base/localized-text';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { explanation, localize } from '@/lib/i18n/localize';
import { currentActor } from '@/lib/services/core/access/actor';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { fillPlaceholders } from './command';
import { takeEnsembleSnapshot, type Targets, targetsOf } from './ensemble-snapshot';
import { openStep, type Plan, type RestartStep } from './plan';
import { isNewProcess, markOf } from './process-mark';
import { type EnsembleSnapshot, serves, whyImpossible } from './readiness';
import { reason, type Reason } from './reasons';
import { newSteps } from './rolling';
import { clusterRestarts } from './runs';
import { notesOf } from './views';

/** Nothing is awaited between checking and starting a plan, so concurrent requests start only one. */

function refuse(why: Reason | null): void {
  if (why !== null) throw new ApiError('RESTART_REFUSED', explanation(why).en, { cause: why.cause });
}

/** Returns why this plan cannot be closed and blocks other plans, or null. */
function unfinished(plan: Plan, { readings, now }: EnsembleSnapshot): Reason | null {
  if (plan.state === 'running') return reason('running');
  const step = plan.isClosed ? undefined : openStep(plan);
  const reading = step && readings.get(step.member);
  if (step === undefined || reading === undefined) return null;
  if (!serves(reading)) return reason('missing', { member: step.member });
  const { before, wasGone, actsUntil } = step.attempt;
  if (now >= actsUntil || isNewProcess(before, markOf(reading), wasGone) !== false) return null;
  return reason('mayRestart', { member: step.member, seconds: Math.ceil((actsUntil - now) / 1000) });
}

/** A new plan could make the member with wrong data the leader, so a user must continue or end this plan first. */
const withWrongData = ({ isClosed, reason: why }: Plan): Reason | null =>
  !isClosed && why?.cause === 'data' ? why : null;

/** Several configured clusters may point to the same ensemble. */
function refusalOf(snapshot: EnsembleSnapshot, continued: Plan | null): Reason | null {
  const [busy] = consoleHost()
    .settings.clusters.filter(({ members }) =>
      members.some((member) => snapshot.readings.has(memberName(member))),
    )
    .flatMap((cluster) => clusterRestarts(cluster).plans.slice(0, 1))
    .flatMap((plan) => (plan === continued ? [] : (unfinished(plan, snapshot) ?? withWrongData(plan) ?? [])))
    // A continued plan waits for a missing member.
    .filter(({ cause }) => continued === null || cause !== 'missing');
  return busy ?? whyImpossible(snapshot);
}

/** Sets the commands of the remaining steps. Returns the reason for the first unknown placeholder, or null. */
function fillIn(
  { restart }: ClusterSettings,
  steps: readonly RestartStep[],
  targets: Targets,
): Reason | null {
  const run = 'run' in restart ? restart.run : 'url' in restart ? [restart.url.reveal()] : [];
  let fault: Reason | null = null;
  for (const step of steps.filter(({ doneAt }) => doneAt === null)) {
    const { words, unknown } = fillPlaceholders(run, targets.get(step.member)!.values);
    step.command = 'run' in restart ? shellLine(words) : null;
    if (unknown[0] !== undefined) fault ??= reason('placeholder', { name: unknown[0], member: step.member });
  }
  return fault;
}

export async function previewRestart(cluster: ClusterSettings, locale: string): Promise<RestartPreview> {
  const snapshot = await takeEnsembleSnapshot(cluster);
  const targets = await targetsOf(cluster, snapshot);
  const steps = newSteps(snapshot);
  const unknown = fillIn(cluster, steps, targets);
  const refusal = refusalOf(snapshot, null) ?? unknown;
  return {
    way: cluster.restart.way,
    returnSeconds: cluster.restart.returnSeconds,
    steps,
    refusal: refusal && inLanguage(explanation(refusal), locale),
    notes: notesOf(snapshot, targets).map((note) => inLanguage(note, locale)),
  };
}

type Draft = Pick<Plan, 'id' | 'by' | 'startedAt' | 'options' | 'steps'>;

function launch(cluster: ClusterSettings, draft: Draft, snapshot: EnsembleSnapshot, targets: Targets): Plan {
  if (!journalIsDurable())
    throw new ApiError(
      'NOT_KEPT',
      'Nothing was restarted, because the console cannot save the plan to its disk.',
    );
  const unknown = fillIn(cluster, draft.steps, targets);
  const plan: Plan = {
    ...draft,
    way: cluster.restart.way,
    state: unknown === null ? 'running' : 'stopped',
    isClosed: false,
    endedAt: unknown && snapshot.now,
    reason: unknown ?? reason('looking'),
  };
  const restarts = clusterRestarts(cluster);
  restarts.save(plan);
  recordAuditEvent({
    act: 'rollingRestart',
    result: unknown === null ? 'started' : 'failed',
    cluster: cluster.id,
    details: { plan: plan.id, ...plan.options },
  });
  if (unknown === null) restarts.run(plan, snapshot, targets);
  return plan;
}

export async function startRestart(cluster: ClusterSettings, asked: RestartOptions): Promise<Plan> {
  const snapshot = await takeEnsembleSnapshot(cluster);
  const targets = await targetsOf(cluster, snapshot);
  refuse(refusalOf(snapshot, null));
  const options = {
    version: null,
    newSettings: false,
    returnSeconds: cluster.restart.returnSeconds,
    ...asked,
  };
  const draft = {
    id: randomUUID(),
    by: currentActor().name,
    startedAt: snapshot.now,
    options,
    steps: newSteps(snapshot),
  };
  return launch(cluster, draft, snapshot, targets);
}

export function findRestart(cluster: ClusterSettings, id: string): Plan {
  const plan = clusterRestarts(cluster).plans.find((one) => one.id === id);
  if (plan !== undefined) return plan;
  throw new ApiError(
    'UNKNOWN_JOB',
    `The cluster ${cluster.id} has no rolling restart "${id.slice(0, 100)}".`,
  );
}

function stoppedPlan(cluster: ClusterSettings, id: string): Plan {
  const plan = findRestart(cluster, id);
  if (plan.state === 'stopped' && !plan.isClosed && plan === clusterRestarts(cluster).plans[0]) return plan;
  throw new ApiError(
    'RESTART_REFUSED',
    `This rolling restart ${plan.state === 'running' ? 'is running' : 'has ended'}.`,
  );
}

export async function continueRestart(
  cluster: ClusterSettings,
  id: string,
  asked: RestartOptions,
): Promise<Plan> {
  stoppedPlan(cluster, id);
  const snapshot = await takeEnsembleSnapshot(cluster);
  const targets = await targetsOf(cluster, snapshot);
  const plan = stoppedPlan(cluster, id);
  const isSame = plan.steps.length === targets.size && plan.steps.every(({ member }) => targets.has(member));
  refuse(isSame ? refusalOf(snapshot, plan) : reason('membersChanged'));
  // Copy the plan: the stopped run may still be waiting for a snapshot, and must then see its own plan as stopped.
  return launch(
    cluster,
    { ...structuredClone(plan), options: { ...plan.options, ...asked } },
    snapshot,
    targets,
  );
}

/** Does nothing if the plan is not running. */
export function stopRestart(cluster: ClusterSettings, id: string): Plan {
  const plan = findRestart(cluster, id);
  if (plan.state !== 'running') return plan;
  clusterRestarts(cluster).stop(
    reason('asked', { name: currentActor().name ?? localize('restarts.somebody') }),
  );
  recordAuditEvent({ act: 'stopRestart', cluster: cluster.id, details: { plan: plan.id } });
  return plan;
}

/** Abandons a stopped plan, unless a member has not returned. */
export async function closeRestart(cluster: ClusterSettings, id: string): Promise<Plan> {
  stoppedPlan(cluster, id);
  const snapshot = await takeEnsembleSnapshot(cluster);
  const plan = stoppedPlan(cluster, id);
  refuse(unfinished(plan, snapshot));
  const closed = { ...plan, isClosed: true };
  clusterRestarts(cluster).save(closed);
  recordAuditEvent({ act: 'closeRestart', cluster: cluster.id, details: { plan: plan.id } });
  return closed;
}
