import * as approvalRoute from '@/app/api/clusters/[cluster]/jobs/[id]/approval/route';
import * as jobRoute from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobsRoute from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobRunRequest, JobView } from '@/lib/api/jobs';
import { confirmOf } from '@/lib/api/job-risk';
import type { AccessSettings } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { callRoute, type BodyOf } from './console-host';
import { holdTransaction } from './held-work';
import { until } from './wait';

/** Plans, runs and approves jobs through the routes, as the user with these headers. */
export class JobUser {
  constructor(
    readonly headers: Readonly<Record<string, string>> = {},
    private readonly cluster = 'a',
  ) {}

  private to({ id }: Pick<JobView, 'id'>) {
    return { params: { id }, headers: this.headers };
  }

  /** Waits until the job neither plans nor runs. */
  settled(job: Pick<JobView, 'id'>): Promise<JobView> {
    return until('the job rests', async () => {
      const { body } = await callRoute(jobRoute.GET, 'GET', this.cluster, this.to(job));
      return ['planning', 'running'].includes(body.state) ? undefined : (body as JobView);
    });
  }

  async plan(body: BodyOf<typeof jobsRoute.POST>): Promise<JobView> {
    const reply = await callRoute(jobsRoute.POST, 'POST', this.cluster, { body, headers: this.headers });
    if (reply.status !== 200) throw new Error(reply.body.error!.message);
    return this.settled(reply.body);
  }

  start(job: JobView, more: JobRunRequest = {}) {
    const body = { confirm: confirmOf(job), ...more };
    return callRoute(jobRoute.POST, 'POST', this.cluster, { ...this.to(job), body });
  }

  /** Throws if the job does not start. */
  async run(job: JobView, more: JobRunRequest = {}): Promise<JobView> {
    const reply = await this.start(job, more);
    if (reply.status !== 200) throw new Error(reply.body.error!.message);
    return this.settled(job);
  }

  /** Calls `change` while the job's first transaction is on its way. */
  async startAnd(job: JobView, change: () => unknown, more: JobRunRequest = {}): Promise<void> {
    const release = await holdTransaction(this.cluster, 0, () => this.start(job, more));
    await change();
    release();
  }

  decide(job: JobView, body: BodyOf<typeof approvalRoute.POST> = { decision: 'approve' }) {
    return callRoute(approvalRoute.POST, 'POST', this.cluster, { ...this.to(job), body });
  }
}

/** Replaces access rules of the running console, as a reload does. */
export function reloadAccess(change: Partial<AccessSettings>): void {
  const { settings } = consoleHost();
  Object.assign(settings, { access: { ...settings.access, ...change } });
}

/** More children than one transaction changes. */
export const wideTree = (root: string, count = 1_500): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`${root}/n${at}`, `value ${at}`]));
