import * as audit from '@/app/api/audit/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { AuditLineView, AuditQuery } from '@/lib/api/audit';
import type { ChangeRow } from '@/lib/api/changes';
import { confirmOf } from '@/lib/api/job-risk';
import type { JobView } from '@/lib/api/jobs';
import { callRoute, type QueryOf } from './console-host';
import type { JobBody } from './import-jobs';
import { asUser } from './people';
import { until } from './wait';

type AuditParams = Partial<Record<keyof AuditQuery, string>>;

/** One user's jobs, and their view of the audit log and of Changes, through the console's routes. */
export function userOf(name: string, cluster: string) {
  const headers = asUser(name);
  const after = (id: string, state: string): Promise<JobView> =>
    until(
      `the job is no longer ${state}`,
      async () => {
        const { body } = await callRoute(job.GET, 'GET', cluster, { params: { id }, headers });
        return body.state === state ? undefined : (body as JobView);
      },
      150_000,
    );
  const plan = async (body: JobBody): Promise<JobView> => {
    const reply = await callRoute(jobs.POST, 'POST', cluster, { body, headers });
    if (reply.status !== 200) throw new Error(reply.body.error!.message);
    return after(reply.body.id, 'planning');
  };
  const run = async (planned: JobView, more: { without?: 'ask' } = {}): Promise<JobView> => {
    const body = { confirm: confirmOf(planned), ...more };
    const reply = await callRoute(job.POST, 'POST', cluster, { params: { id: planned.id }, body, headers });
    if (reply.status !== 200) throw new Error(reply.body.error!.message);
    return after(planned.id, 'running');
  };
  const auditReply = (query: AuditParams): Promise<Response> =>
    audit.GET(
      new Request(`http://127.0.0.1:3000/api/audit?${new URLSearchParams(query)}`, {
        headers: { host: '127.0.0.1:3000', ...headers },
      }),
      { params: Promise.resolve({}) },
    );
  return {
    name,
    headers,
    after,
    plan,
    run,
    auditReply,
    job: async (body: JobBody): Promise<JobView> => run(await plan(body)),
    stop: (id: string) => callRoute(job.DELETE, 'DELETE', cluster, { params: { id }, headers }),
    /** Oldest first. */
    async audit(query: AuditParams): Promise<AuditLineView[]> {
      const reply = await auditReply({ ...query, format: 'json' });
      return ((await reply.json()) as { lines: AuditLineView[] }).lines;
    },
    changesPage: async (query: QueryOf<typeof changes.GET>) =>
      (await callRoute(changes.GET, 'GET', cluster, { query, headers })).body,
    /** Reads all pages, newest first. */
    async changes(query: QueryOf<typeof changes.GET>): Promise<ChangeRow[]> {
      const rows: ChangeRow[] = [];
      for (let before: number | undefined; ;) {
        const page = await this.changesPage({ by: 'all', limit: 200, ...query, ...(before && { before }) });
        rows.push(...page.changes);
        if (!page.more) return rows;
        before = page.next!;
      }
    },
  };
}

export type User = ReturnType<typeof userOf>;
