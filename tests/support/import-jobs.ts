import * as exportRoute from '@/app/api/clusters/[cluster]/export/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as uploads from '@/app/api/clusters/[cluster]/uploads/route';
import type { JobView } from '@/lib/api/jobs';
import type { UploadView } from '@/lib/api/transfer';
import { callRoute, type BodyOf } from './console-host';
import { until } from './wait';

/** Runs jobs on a cluster (`c` by default) through the console's routes, and polls each until it finishes. */

export type JobBody = BodyOf<typeof jobs.POST>;

/** A job with many znodes takes a long time. */
const waitMs = 150_000;

async function over(id: string, moving: string, cluster: string): Promise<JobView> {
  const ended = async () => {
    const view = (await callRoute(job.GET, 'GET', cluster, { params: { id } })).body as JobView;
    return view.state === moving ? undefined : view;
  };
  return until(`no longer ${moving}`, ended, waitMs);
}

export async function plan(body: JobBody, cluster = 'c'): Promise<JobView> {
  const reply = await callRoute(jobs.POST, 'POST', cluster, { body });
  if (reply.status !== 200) throw new Error(reply.body.error!.message);
  return over(reply.body.id, 'planning', cluster);
}

export async function run(
  { id, cluster }: JobView,
  confirm?: string,
  allowLockout = false,
): Promise<JobView> {
  await callRoute(job.POST, 'POST', cluster, { params: { id }, body: { confirm, allowLockout } });
  return over(id, 'running', cluster);
}

const request = (query: string, init: RequestInit = {}) =>
  new Request(`http://127.0.0.1:3000/api${query}`, {
    ...init,
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/octet-stream' },
  });
const contextOf = (cluster: string) => ({ params: Promise.resolve({ cluster }) });

export async function upload(file: Buffer, cluster = 'c'): Promise<UploadView> {
  const sent = request('', { method: 'POST', body: new Uint8Array(file) });
  const response = await uploads.POST(sent, contextOf(cluster));
  return (await response.json()) as UploadView;
}

export async function exported(path: string, format: string, cluster = 'c'): Promise<Buffer> {
  const response = await exportRoute.GET(request(`?path=${path}&format=${format}`), contextOf(cluster));
  return Buffer.from(await response.arrayBuffer());
}
