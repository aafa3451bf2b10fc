import { expect } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import { nodeName } from '@/lib/protocol/path';
import { plan, run, type JobBody } from '../../support/import-jobs';
import { apiOf } from '../../support/terminal';
import type { Scene } from './scene';

/** The browser's typed client for the cluster of a scene. It throws the console's errors. */
export const api = apiOf('c');

export type Task = (scene: Scene) => Promise<void>;

export async function completeJob(request: JobBody): Promise<JobView> {
  const planned = await plan(request);
  const job = await run(planned, nodeName(planned.path));
  expect(job).toMatchObject({ state: 'done', faults: [] });
  return job;
}

/** Lets kazoo create a subtree, waits until every member has it, and returns its values by path. */
export async function plantTree({ kazoo, ensemble }: Scene, top: string): Promise<Record<string, string>> {
  const values = { [top]: 'top', [`${top}/a`]: 'one', [`${top}/a/leaf`]: 'two', [`${top}/b`]: 'three' };
  for (const [path, value] of Object.entries(values)) await kazoo.call('create', path, value);
  await ensemble.settled();
  return values;
}
