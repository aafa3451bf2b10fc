import type { SearchView } from '@/lib/api/searches';
import type { Member } from '../support/member';
import { until } from '../support/wait';
import { median } from './median';
import { OfferedLoad } from './offered-load';
import { latency, prepare } from './throughput';
import { post, type TreeConsole } from './tree-tasks';

/**
 * Measures how a search that reads every value slows another client of a busy member. Windows with and without the
 * search alternate.
 */

const offeredPerSecond = 4_000;
const warmMs = 10_000;
/** The scan has this long to back off. */
const settleMs = 1_000;
const windowMs = 4_000;
const pairs = 5;

export interface ScanHarm {
  /** The median ratio of the p99 with a scan to the p99 without. */
  readonly ratio: number;
  readonly znodesPerSecond: number;
}

export async function scanHarm({ ask }: TreeConsole, member: Member): Promise<ScanHarm> {
  const target = { ports: [member.port], pids: [member.child.pid] };
  await prepare(target);
  const load = await OfferedLoad.start(target, 'mix', offeredPerSecond);
  const p99 = async () => (await latency(target, 'get', settleMs, windowMs)).p99Ms;
  await latency(target, 'get', warmMs, 1);
  const ratios: number[] = [];
  const rates: number[] = [];
  for (let pair = 0; pair < pairs; pair += 1) {
    const without = await p99();
    const { id } = await ask<SearchView>('searches', post({ path: '/', text: 'absent', places: ['value'] }));
    const withScan = await p99();
    const { read } = await ask<SearchView>(`searches/${id}`, { method: 'DELETE' });
    const hasStopped = async () => (await ask<SearchView>(`searches/${id}`)).state !== 'running' || undefined;
    await until('the search stops', hasStopped);
    console.error(`p99: ${without.toFixed(2)} ms without a scan, ${withScan.toFixed(2)} ms with one`);
    ratios.push(withScan / without);
    rates.push((read * 1_000) / (settleMs + windowMs));
  }
  load.answered();
  await load.stop();
  return { ratio: median(ratios), znodesPerSecond: median(rates) };
}
