import { setTimeout as sleep } from 'node:timers/promises';
import type { JobView } from '@/lib/api/jobs';
import type { SearchView } from '@/lib/api/searches';
import { startMember, type Member } from '../support/member';
import { until } from '../support/wait';
import { LoadConnection } from './load-connection';
import { median } from './median';
import { OfferedLoad } from './offered-load';
import { untilIdle } from './proc';
import { getTemplate, multiTemplate, plainCreate } from './requests';
import { SteadyClient } from './steady-client';
import { chooser, prepare, sendAll } from './throughput';
import { post, TreeConsole } from './tree-tasks';

/** Measures how a search that reads every value, and a job, delay another client, and how that client slows them. */

const readsPerSecond = 600;
const offeredPerSecond = 4_000;
const warmMs = 10_000;
const windowMs = 4_000;
const pairs = 5;
const tree = { parents: 40, children: 1_000 };
const treeNodes = 1 + tree.parents * (1 + tree.children);
/** The console counts other clients as present for 3 s after their last request. */
const forgottenMs = 3_500;
const pollMs = 25;
const longMs = 600_000;

const allowedMs = (withoutMs: number): number => withoutMs + Math.max(5, withoutMs * 0.2);

/** Searches all values until the end, or for `forMs`. */
async function search({ ask }: TreeConsole, path: string, forMs = Infinity) {
  const began = performance.now();
  const { id } = await ask<SearchView>('searches', post({ path, text: 'absent', places: ['value'] }));
  const ended = async () => {
    const isOver = performance.now() - began > forMs;
    const view = await ask<SearchView>(`searches/${id}`, isOver ? { method: 'DELETE' } : {});
    return view.state === 'running' ? undefined : view;
  };
  const { read, error } = await until('the search ends', ended, longMs, pollMs);
  if (error !== null) throw new Error(error.message);
  return { read, ms: performance.now() - began };
}

/** Returns a table cell with the other client's p99 during the work, and its target. */
function p99Cells(withMs: readonly number[], withoutMs: readonly number[]): [string, string] {
  const beside = median(withMs);
  const alone = median(withoutMs);
  const mark = beside > allowedMs(alone) ? ' ✗' : '';
  return [
    `${beside.toFixed(1)} ms, and ${alone.toFixed(1)} ms without${mark}`,
    `${allowedMs(alone).toFixed(1)} ms`,
  ];
}

/** Scans a busy member. Windows with and without the scan alternate. */
export async function scanHarm(running: TreeConsole, member: Member) {
  const target = { ports: [member.port], pids: [member.child.pid] };
  await prepare(target);
  const load = await OfferedLoad.start(target, 'mix', offeredPerSecond);
  const other = await SteadyClient.start(member.port, chooser('get', 0)(0), readsPerSecond);
  await sleep(warmMs);
  const without: number[] = [];
  const beside: number[] = [];
  const rates: number[] = [];
  for (let pair = 0; pair < pairs; pair += 1) {
    without.push(await other.p99During(() => sleep(windowMs)));
    const scan = () => search(running, '/', windowMs).then(({ read, ms }) => rates.push((read * 1_000) / ms));
    beside.push(await other.p99During(scan));
    console.error(
      `p99: ${without[pair]!.toFixed(2)} ms without a scan, ${beside[pair]!.toFixed(2)} ms with one`,
    );
  }
  load.answered();
  await Promise.all([load.stop(), other.stop()]);
  return { p99: p99Cells(beside, without), znodesPerSecond: median(rates) };
}

async function plantTree(port: number): Promise<void> {
  const connection = await LoadConnection.open(port);
  await sendAll(connection, plainCreate('/m'), 1);
  for (let parent = 0; parent < tree.parents; parent += 1) {
    await sendAll(connection, plainCreate(`/m/p${parent}`), 1);
    await sendAll(
      connection,
      multiTemplate('create', `/m/p${parent}/n`, tree.children, Buffer.alloc(100, 'v')),
      1,
    );
  }
  connection.close();
}

async function searchMs(running: TreeConsole): Promise<number> {
  const { read, ms } = await search(running, '/m');
  if (read !== treeNodes) throw new Error(`the search read ${read} of ${treeNodes} znodes`);
  return ms;
}

/** Includes the plan. */
async function copyMs({ ask }: TreeConsole, to: string): Promise<number> {
  const began = performance.now();
  const from = { cluster: 'bench', paths: ['/m'] };
  const { id } = await ask<JobView>('jobs', post({ kind: 'copyTree', from, to }));
  const after = (state: JobView['state']) => async () => {
    const view = await ask<JobView>(`jobs/${id}`);
    return view.state === state ? undefined : view;
  };
  await until('the plan ends', after('planning'), longMs, pollMs);
  await ask<JobView>(`jobs/${id}`, post({}));
  const { state, done } = await until('the job ends', after('running'), longMs, pollMs);
  if (done !== treeNodes) throw new Error(`the copy is ${state} after ${done} of ${treeNodes} znodes`);
  return performance.now() - began;
}

/** Runs the work without and then with the other client, in each round. */
async function besideClient(member: Member, rounds: number, work: () => Promise<number>) {
  const all = { idleMs: [] as number[], ms: [] as number[], without: [] as number[], beside: [] as number[] };
  for (let round = 0; round < rounds; round += 1) {
    await sleep(forgottenMs);
    all.idleMs.push(await work());
    const other = await SteadyClient.start(
      member.port,
      getTemplate('/m/p0/n', tree.children),
      readsPerSecond,
    );
    all.without.push(await other.p99During(() => sleep(windowMs)));
    all.beside.push(await other.p99During(async () => all.ms.push(await work())));
    await other.stop();
    console.error(
      Object.entries(all)
        .map(([name, values]) => `${name} ${values[round]!.toFixed(1)}`)
        .join(', '),
    );
  }
  const ms = median(all.ms);
  const idleMs = median(all.idleMs);
  const times = `${(ms / 1_000).toFixed(1)} s, ${(ms / idleMs).toFixed(1)} times the ${(idleMs / 1_000).toFixed(1)} s on an idle member`;
  return { times, ratio: ms / idleMs, p99: p99Cells(all.beside, all.without) };
}

export async function benchPace({ rounds }: { readonly rounds: number }): Promise<string> {
  const member = await startMember('apache 3.8.0', { heapMb: 2_000 });
  let running: TreeConsole | null = null;
  try {
    await plantTree(member.port);
    const started = (running = await TreeConsole.start(member, 'members'));
    // The member and the console compile their code in the first runs.
    for (let run = 0; run < 2; run += 1) await searchMs(started);
    await untilIdle([member.child.pid, started.running.child.pid]);
    const searched = await besideClient(member, rounds, () => searchMs(started));
    let copies = 0;
    const copied = await besideClient(member, rounds, () => copyMs(started, `/copy${(copies += 1)}`));
    return [
      [`40,000 znodes, beside a client with ${readsPerSecond} reads a second`, 'measured', 'target'],
      ['---', '---:', '---:'],
      ['search by value', `${searched.times}${searched.ratio > 3 ? ' ✗' : ''}`, '3 times'],
      ["the client's p99 during the search", ...searched.p99],
      ['copy, with its plan', copied.times, ''],
      ["the client's p99 during the copy", ...copied.p99],
    ]
      .map((cells) => `| ${cells.join(' | ')} |`)
      .join('\n');
  } finally {
    await running?.running.stop();
    await member.stop();
  }
}
