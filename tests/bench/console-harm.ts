import { execFileSync } from 'node:child_process';
import { cpus } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import type { ConsoleResponse } from '@/lib/api/console';
import { apiUrl } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser, openPage } from '../support/browser';
import { startChild } from '../support/child';
import { startConsole, type RunningConsole } from '../support/console';
import { startApacheEnsemble, type Ensemble } from '../support/ensemble';
import { root } from '../support/member';
import { until } from '../support/wait';
import type { Line } from './console-line';
import { bootstrapMean, type Interval } from './median';
import { OfferedLoad } from './offered-load';
import { cpuOf, mixWritten, prepare, throughput, type Target } from './throughput';

/**
 * Measures how much 200 browsers on one console cost three Apache members under load. The members share one core, and
 * everything else runs on the other cores. Each window with the console is paired with one without it (SIGSTOP), in
 * alternating order.
 *
 * Members that need their whole core lose the same share of throughput as the console takes of that core's time. So
 * this benchmark measures that share: the members' extra CPU time under a fixed load well below their limit, and with
 * no other load, where the result is exact. Only the members' own CPU time counts, so other work on the machine or a
 * slow load generator has no effect. Peak throughput would be a worse measure, because it varies by tens of percent
 * between windows. Three members on one core is the worst case: with one core each, a member loses only its part of the
 * total.
 */

const cluster = 'harm';
const lossMax = 0.02;
const realBrowsers = 2;
/** A multiple of both the console's polling interval (while browsers are open) and its sampling interval. */
const windowMs = 10_000;
/** After it resumes, the console sends all overdue requests at once. They must not count twice. */
const settleMs = 2_000;
const warmMs = 60_000;
/** The period over which the console computes its rates. */
const countedMs = 60_000;
/** Low enough that the noise between windows does not hide the measured effect. */
const offeredPerSecond = 500;
/** Idle members differ little from window to window. */
const idlePairs = 8;
/** At this load a snapshot is due every few minutes and costs more than the measured effect, so snapshots are turned off. */
const memberOptions = { heapMb: 256, flags: ['-XX:+UseSerialGC', '-Dzookeeper.snapCount=100000000'] };

/** This process and all that it starts from now on run on these cores. */
function runOn(cores: string): void {
  execFileSync('taskset', ['-acp', cores, String(process.pid)], { stdio: 'ignore' });
}

export interface HarmOptions {
  /** The number of window pairs (with and without the console) under load. */
  readonly pairs: number;
  readonly browsers: number;
}

export async function benchHarm(options: HarmOptions): Promise<Line[]> {
  const last = cpus().length - 1;
  if (last < 1) throw new Error('the harm of a console is measured with two cores or more');
  runOn('0');
  const ensemble = await startApacheEnsemble(3, memberOptions);
  runOn(`1-${last}`);
  try {
    const target: Target = {
      ports: ensemble.members.map(({ port }) => port),
      pids: ensemble.members.map(({ child }) => child.pid),
    };
    await prepare(target);
    return await withConsole(ensemble, options.browsers, async (console, hold) => {
      const measured = (held: boolean) => {
        hold(held);
        return cpuPerSecond(target);
      };
      await throughput(target, 'mix', settleMs, warmMs);
      const idle = await pairsOf(idlePairs, measured);
      const offered = await OfferedLoad.start(target, 'mix', offeredPerSecond);
      await sleep(windowMs);
      const before = { at: performance.now(), done: offered.answered() };
      const loaded = await pairsOf(options.pairs, measured);
      const rate = ((offered.answered() - before.done) * 1000) / (performance.now() - before.at);
      hold(false);
      await sleep(countedMs);
      const asked = await requestsOf(console);
      await offered.stop();
      return [...linesOf(options.browsers, rate, loaded, idle), asked];
    });
  } finally {
    runOn(`0-${last}`);
    await ensemble.stop();
  }
}

/** The members' CPU time during one window, in milliseconds per second. */
async function cpuPerSecond(target: Target): Promise<number> {
  await sleep(settleMs);
  const before = { at: performance.now(), cpu: cpuOf(target) };
  await sleep(windowMs);
  return ((cpuOf(target) - before.cpu) * 1000) / (performance.now() - before.at);
}

/** One pair of measurements, without and with the console. */
interface Pair {
  readonly without: number;
  readonly withIt: number;
}

async function pairsOf(count: number, measure: (held: boolean) => Promise<number>): Promise<Pair[]> {
  const pairs: Pair[] = [];
  for (let index = 0; index < count; index += 1) {
    const heldFirst = index % 2 === 0;
    const first = await measure(heldFirst);
    const second = await measure(!heldFirst);
    const [without, withIt] = heldFirst ? [first, second] : [second, first];
    pairs.push({ without, withIt });
    console.error(
      `pair ${index + 1}: ${without.toFixed(2)} without, ${withIt.toFixed(2)} with it, ms of CPU a second`,
    );
  }
  return pairs;
}

const percent = (share: number): string => (share * 100).toFixed(2);
const percents = ({ mean, low, high }: Interval): string =>
  `${percent(mean)} % (95 %: ${percent(low)} … ${percent(high)})`;

function linesOf(browsers: number, rate: number, loaded: readonly Pair[], idle: readonly Pair[]): Line[] {
  const line = (what: string, pairs: readonly Pair[]): Line => {
    const share = bootstrapMean(pairs.map(({ without, withIt }) => (withIt - without) / 1000));
    const own = bootstrapMean(pairs.map(({ without }) => without)).mean;
    return {
      what: `${what} (${pairs.length} pairs; ${own.toFixed(0)} ms/s without the console)`,
      value: percents(share),
      limit: '2 %',
      good: share.high < lossMax,
    };
  };
  const what = `three Apache members on one core: the share of it, and so of their throughput, that ${browsers} browsers take`;
  return [line(`${what}, at ${rate.toFixed(0)} ops/s`, loaded), line('the same without load', idle)];
}

/** The console's own request counts, over a minute in which it was not paused. */
async function requestsOf(console: RunningConsole): Promise<Line> {
  const response = await fetch(`${console.url}${apiUrl('GET console')}`);
  const report = (await response.json()) as ConsoleResponse;
  const cost = report.clusters.find(({ id }) => id === cluster)!;
  const rates = cost.requests
    .filter(({ perSecond }) => perSecond > 0)
    .map(({ purpose, perSecond }) => `${purpose} ${perSecond.toFixed(2)}`);
  return {
    what: `its requests a second by purpose then; sessions, watches`,
    value: `${rates.join(', ')}; ${cost.sessions}, ${cost.watches}`,
    limit: '',
    good: true,
  };
}

async function openRealBrowsers(browser: Browser, console: RunningConsole): Promise<void> {
  for (let index = 0; index < realBrowsers; index += 1) {
    const { page } = await openPage(browser, {}, [/./]);
    const name = index % 2 === 0 ? 'overview' : 'tree';
    await page.goto(`${console.url}${pagePaths[name](cluster)}`);
    await page.getByRole('main').waitFor();
  }
}

/** Runs `work` while the console and its browsers are up. `hold` pauses and resumes them. */
async function withConsole(
  ensemble: Ensemble,
  count: number,
  work: (console: RunningConsole, hold: (held: boolean) => void) => Promise<Line[]>,
): Promise<Line[]> {
  const console = await startConsole({
    config: `clusters:\n  - id: ${cluster}\n    connect: ${ensemble.address}\n`,
  });
  const script = path.join(root, 'tests/bench/many-browsers.ts');
  // Each browser watches a different znode, and the load writes to all of them.
  const paths = mixWritten(count - realBrowsers);
  const many = startChild(process.execPath, [script, console.url, cluster, ...paths]);
  const browser = await launchBrowser();
  const hold = (held: boolean) => {
    for (const child of [console.child, many]) {
      if (!child.running()) throw new Error(`the console or its browsers ended:\n${child.output()}`);
      process.kill(child.pid, held ? 'SIGSTOP' : 'SIGCONT');
    }
  };
  try {
    await openRealBrowsers(browser, console);
    await until('all streams stand', () => (many.output().includes('ready') ? true : undefined), 300_000);
    const lines = await work(console, hold).finally(() => hold(false));
    await many.stop(10_000);
    const polls = /\{.*\}/.exec(many.output())?.[0] ?? '{}';
    globalThis.console.error(`what the ${count} browsers got: ${polls}`);
    return lines;
  } finally {
    await browser.close();
    await many.kill();
    await console.stop();
  }
}
