import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { moreConditions } from './conditions';
import type { Condition } from './rounds';
import type { JobRecord } from '@/lib/services/bulk/jobs/job-store';
import { jobs } from '@/lib/services/bulk/jobs/registry';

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

function linkOf({ cluster }: JobRecord): string {
  const { publicUrl } = consoleHost().settings.access;
  return publicUrl === null ? '' : ` ${publicUrl}/c/${cluster}/changes?view=jobs`;
}

function conditionOf(job: JobRecord, now: number): Condition[] {
  const { approval } = job.facts;
  if (approval === null) return [];
  const { asked, decided } = approval;
  const common = { cluster: job.cluster, member: null, since: asked.at };
  const why = asked.note === null ? '' : ` Reason: ${asked.note}.`;
  const name = asked.name ?? 'Somebody';
  if (job.state === 'waiting') {
    const text = `${name} asks for approval: ${summaryOf(job)}.${why}${linkOf(job)}`;
    return [{ ...common, kind: `approval-${job.id.slice(0, 8)}`, tone: 'warn', text }];
  }
  if (decided?.how !== 'emergency' || now - decided.at > emergencyMs) return [];
  const text = `${name} changed without approval, as an emergency: ${summaryOf(job)}.${why}${linkOf(job)}`;
  return [{ ...common, kind: `emergency-${job.id.slice(0, 8)}`, tone: 'danger', text }];
}

export function startApprovalAlerts(): void {
  if (consoleHost().settings.access.approval.length === 0) return;
  moreConditions().set('approvals', ({ id }: ClusterSettings) =>
    jobs()
      .store.withApproval(id)
      .flatMap((job) => conditionOf(job, clock.now())),
  );
}
