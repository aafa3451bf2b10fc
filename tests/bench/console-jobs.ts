import type { JobView } from '@/lib/api/jobs';
import type { RunningConsole } from '../support/console';
import type { Member } from '../support/member';
import { until } from '../support/wait';
import type { Line } from './console-line';
import { LoadConnection } from './load-connection';
import { residentMb } from './proc';
import { createTemplate, plainCreate } from './requests';

/** Measures a job over all children of one znode: planning time, run time, memory, and the delay for other requests. */

const memoryMaxMb = 600;
/** A list of a million children is read at once. */
const answerMaxMs = 1_500;

async function makeFlat(port: number, nodes: number): Promise<void> {
  const connection = await LoadConnection.open(port);
  for (const [template, count] of [
    [plainCreate('/flat'), 1],
    [createTemplate('/flat/n', Buffer.from('x')), nodes],
  ] as const) {
    connection.start(() => template, 256, 0, count);
    await until('created', () => (connection.position >= count ? true : undefined), 600_000, 5);
    await connection.stop();
  }
  connection.close();
}

export async function benchJobs(
  running: RunningConsole,
  cluster: string,
  member: Member,
  nodes: number,
): Promise<Line[]> {
  await makeFlat(member.port, nodes);
  const before = residentMb(running.child.pid);
  let peak = before;
  let slowest = 0;
  const ask = async (path: string, method: string, body?: object): Promise<JobView> => {
    const began = performance.now();
    const response = await fetch(`${running.url}/api/clusters/${cluster}/${path}`, {
      method,
      headers: { 'content-type': 'application/json', origin: running.url },
      ...(body && { body: JSON.stringify(body) }),
    });
    const view = (await response.json()) as JobView;
    if (!response.ok) throw new Error(`${method} ${path}: ${JSON.stringify(view)}`);
    if (method === 'GET') slowest = Math.max(slowest, performance.now() - began);
    peak = Math.max(peak, residentMb(running.child.pid));
    return view;
  };
  /** Waits until the job leaves that state, and returns the seconds it took. */
  const follow = async (id: string, state: JobView['state']): Promise<{ view: JobView; seconds: number }> => {
    const began = performance.now();
    const ended = async () => {
      const view = await ask(`jobs/${id}`, 'GET');
      return view.state === state ? undefined : view;
    };
    const view = await until(`no longer ${state}`, ended, 3_600_000, 100);
    const seconds = (performance.now() - began) / 1_000;
    process.stderr.write(`${state}: ${seconds.toFixed(0)} s, ${peak.toFixed(0)} MiB\n`);
    return { view, seconds };
  };
  // The first request to a route includes the time to load its code.
  await ask('jobs/none', 'GET').catch(() => undefined);
  slowest = 0;
  const { id } = await ask('jobs', 'POST', { kind: 'deleteTree', paths: ['/flat'] });
  const planned = await follow(id, 'planning');
  await ask(`jobs/${id}`, 'POST', { confirm: 'flat' });
  const ran = await follow(id, 'running');
  const label = `deleting ${nodes.toLocaleString('en')} children of one znode`;
  const isDone = ran.view.state === 'done' && ran.view.done === nodes + 1;
  return [
    {
      what: `${label}: plan, run`,
      value: `${planned.seconds.toFixed(0)} s, ${ran.seconds.toFixed(0)} s`,
      limit: 'all are gone',
      good: isDone,
    },
    {
      what: 'memory of the console before, and at most meanwhile',
      value: `${before.toFixed(0)} MiB, ${peak.toFixed(0)} MiB`,
      limit: `${memoryMaxMb} MiB`,
      good: peak <= memoryMaxMb,
    },
    {
      what: 'longest answer to how far it is',
      value: `${slowest.toFixed(0)} ms`,
      limit: `${answerMaxMs} ms`,
      good: slowest <= answerMaxMs,
    },
  ];
}
