import 'server-only';
import { jobPage } from '@/lib/api/problem-page';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { linkTo } from './links';
import type { Condition } from './notices';
import type { JobRecord } from '@/lib/services/bulk/jobs/store/job-store';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';

/** How long the alert for an emergency stays active. */
const emergencyMs = 10 * 60_000;
const listedMax = 5;

function summaryOf({ id, path }: JobRecord): string {
  const { store } = jobs();
  const first = store.items.sample(id, listedMax).map(({ op, path: at }) => `${op} ${at}`);
  const { items } = store.counts(id);
  const more = items > first.length ? ` and ${items - first.length} more` : '';
  return first.length === 0 ? path : `${first.join(', ')}${more}`;
}

const waitingKindOf = ({ id }: JobRecord): string => `approval-${id.slice(0, 8)}`;

function conditionOf(job: JobRecord, now: number): Condition[] {
  const { approval } = job.facts;
  if (approval === null) return [];
  const { asked, decided } = approval;
  const common = {
    cluster: job.cluster,
    member: null,
    since: asked.at,
    paths: [job.path],
    ...linkTo(jobPage(job.cluster, job.id)),
  };
  const why = asked.note === null ? '' : ` Reason: ${asked.note}.`;
  const name = asked.name ?? 'Somebody';
  if (job.state === 'waiting') {
    const text = `${name} requested approval: ${summaryOf(job)}.${why}`;
    return [{ ...common, kind: waitingKindOf(job), tone: 'warn', text }];
  }
  if (decided?.how !== 'emergency' || Math.abs(now - decided.at) > emergencyMs) return [];
  const text = `${name} changed without approval, as an emergency: ${summaryOf(job)}.${why}`;
  return [{ ...common, kind: `emergency-${job.id.slice(0, 8)}`, tone: 'danger', text }];
}

function outcomeOf(job: JobRecord | undefined): string {
  const approval = job?.facts.approval ?? null;
  if (job === undefined || approval === null) return 'A request for approval is no longer waiting.';
  const { asked, decided } = approval;
  const request = asked.name === null ? 'request' : `request from ${asked.name}`;
  const summary = summaryOf(job);
  if (decided === null) return `The ${request} ended without a decision: ${summary}.`;
  const verbs = { approved: 'approved', refused: 'rejected', emergency: 'ran, as an emergency,' };
  const note = decided.note === null ? '' : ` Note: ${decided.note}.`;
  return `${decided.name ?? 'Somebody'} ${verbs[decided.how]} the ${request}: ${summary}.${note}`;
}

/** A request that has ended reports how it ended. Other conditions keep their text. */
export function withApprovalOutcome(condition: Condition): Condition {
  const { cluster, kind } = condition;
  if (!kind.startsWith('approval-')) return condition;
  const job = jobs()
    .store.withApproval(cluster)
    .find((one) => waitingKindOf(one) === kind);
  return { ...condition, text: outcomeOf(job) };
}

export const isApprovalKind = (kind: string): boolean => /^(approval|emergency)-/.test(kind);

export function approvalConditions({ id }: ClusterSettings): Condition[] {
  if (consoleHost().settings.access.approval.length === 0) return [];
  return jobs()
    .store.withApproval(id)
    .flatMap((job) => conditionOf(job, clock.now()));
}
