import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as differences from '@/app/api/clusters/[cluster]/comparisons/[id]/differences/route';
import * as comparison from '@/app/api/clusters/[cluster]/comparisons/[id]/route';
import * as comparisons from '@/app/api/clusters/[cluster]/comparisons/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import type { Certainty } from '@/lib/api/certainty';
import type { ChangeRow } from '@/lib/api/changes';
import type { DifferenceRow } from '@/lib/api/comparisons';
import type { JobView } from '@/lib/api/jobs';
import { nodeName } from '@/lib/protocol/path';
import {
  callRoute,
  type RouteReply,
  type BodyOf,
  type CallOptions,
  type RunRoute,
} from '../../../../../support/console-host';
import { until } from '../../../../../support/wait';

/** Calls the console's routes. Null means that a request was rejected because the history lacks the data. */
export class ApiCaller {
  constructor(private readonly cluster: string) {}

  node = (path: string, at: number) => callRoute(node.GET, 'GET', this.cluster, { query: { path, at } });
  children = (path: string, at: number) =>
    callRoute(children.GET, 'GET', this.cluster, { query: { path, at } });
  stats = (path: string, names: string[], at: number) =>
    callRoute(stats.POST, 'POST', this.cluster, { body: { path, names, at } });
  change = (id: number) => callRoute(change.GET, 'GET', this.cluster, { params: { id: String(id) } });
  undo = (id: number) => callRoute(undo.POST, 'POST', this.cluster, { params: { id: String(id) } });

  /** Oldest first. */
  async list(query: Record<string, string>): Promise<{ rows: ChangeRow[]; certainty: Certainty }> {
    const rows: ChangeRow[] = [];
    for (let page = {}; ;) {
      const options = { query: { by: 'all', below: '1', limit: 200, ...query, ...page } } as const;
      const { body } = await callRoute(changes.GET, 'GET', this.cluster, options);
      rows.push(...body.changes);
      if (!body.more) return { rows: rows.reverse(), certainty: body.certainty! };
      page = { before: body.next };
    }
  }

  private async ended<Route extends RunRoute>(route: Route, first: RouteReply<RunRoute>) {
    if (first.status === 410) return null;
    if (first.status !== 200) throw new Error(JSON.stringify(first.body));
    const params: CallOptions['params'] = { id: first.body.id };
    const look = async () => {
      const { body } = await callRoute(route, 'GET', this.cluster, { params });
      return body.state === 'planning' || body.state === 'running' ? undefined : body;
    };
    return until('it ends', look, undefined, 1);
  }

  async compare(path: string, leftAt: number, rightAt: number | undefined) {
    const tree = { kind: 'tree', cluster: this.cluster, path } as const;
    const first = await callRoute(comparisons.POST, 'POST', this.cluster, {
      body: { left: { ...tree, at: leftAt }, right: { ...tree, at: rightAt }, all: true, includeAcls: true },
    });
    const view = await this.ended(comparison.GET, first);
    if (view === null) return null;
    const options = { params: { id: view.id }, query: { limit: 200 } };
    const { body } = await callRoute(differences.GET, 'GET', this.cluster, options);
    return { view, rows: body.differences as DifferenceRow[] };
  }

  /** Plans a job and runs it. */
  async run(request: BodyOf<typeof jobs.POST>): Promise<JobView | null> {
    const plan = await this.ended(
      job.GET,
      await callRoute(jobs.POST, 'POST', this.cluster, { body: request }),
    );
    if (plan?.error) throw new Error(plan.error.message);
    if (plan === null || plan.items === 0) return plan;
    const options = { params: { id: plan.id }, body: { confirm: nodeName(plan.path) } };
    return this.ended(job.GET, await callRoute(job.POST, 'POST', this.cluster, options));
  }
}
