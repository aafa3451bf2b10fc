import type { Api } from './http';

/** The four steps of a job, as in docs/reference/api.md. */

interface Job {
  readonly id: string;
  readonly state: string;
  readonly path: string;
  readonly roots: number;
}

/** Without a step, the reply is not kept. */
export async function plan(api: Api, step: string | null, request: object): Promise<Job> {
  const reply = await api.finish<Job>('POST jobs', request, 'planning');
  if (step !== null) api.keep(step, 'POST jobs', request, reply);
  if (reply.status >= 300) throw new Error(`The plan was refused: ${JSON.stringify(reply.body)}`);
  return reply.body;
}

export const confirmationOf = ({ path, roots }: Job): { confirm: string } => ({
  confirm: roots > 1 ? String(roots) : path.slice(path.lastIndexOf('/') + 1),
});

export async function run(
  api: Api,
  step: string | null,
  job: Job,
  body: object = confirmationOf(job),
): Promise<void> {
  const reply = await api.finish(`POST jobs/${job.id}`, body);
  if (step !== null) api.keep(step, `POST jobs/${job.id}`, body, reply);
}

export async function undo(api: Api, step: string, job: Job): Promise<void> {
  const reverse = await plan(api, null, { kind: 'restore', job: job.id });
  await run(api, step, reverse);
}
