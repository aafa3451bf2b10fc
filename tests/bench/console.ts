import type { Browser, Page } from 'playwright-core';
import { apiUrl } from '@/lib/queries/api';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { mntr } from '../support/four-letter';
import { startMember, type Member, type MemberKind } from '../support/member';
import { until } from '../support/wait';
import { Writer } from '../support/writer';
import { benchAged } from './console-aged';
import { benchAnswers } from './console-answers';
import { benchRestore } from './console-backups';
import { benchCharts, type ChartRow } from './console-charts';
import { benchChildren, blankFrames } from './console-children';
import { benchFeed } from './console-feed';
import { benchFeel } from './console-feel';
import { benchStart } from './console-start';
import { benchFleet } from './console-fleet';
import { benchHarm } from './console-harm';
import { benchInteraction } from './console-interaction';
import { benchJobs } from './console-jobs';
import { markdown, type Line } from './console-line';
import { benchQuiet } from './console-quiet';
import { benchRest } from './console-rest';
import { benchScripts } from './console-scripts';
import { benchTyping } from './console-typing';
import { benchWatchNight } from './console-watch-night';
import { benchWatchTurns } from './console-watch-turns';
import { benchWatches } from './console-watches';
import { LoadConnection } from './load-connection';
import { median, percentile } from './median';
import { fill } from './memory';
import { createTemplate, plainCreate } from './requests';

/**
 * Measures the console's cost and speed in Chromium. Against our server: script size, a parent with 100,000 children,
 * latency from a write to the screen, the upstream load of many browsers, response time, interaction with a million
 * znodes, a job over them, and a tab on a busy feed. Against an Apache ensemble: the throughput that many browsers cost
 * it, and users' watches.
 */
export interface ConsoleBenchOptions {
  readonly figures: readonly ConsoleFigure[];
  readonly rounds: number;
  /** The number of znodes for backups and for `interaction` (on top of the 100,000 children of one parent). */
  readonly nodes: number;
  readonly feedSeconds: number;
  /** The number of changes in each measurement of `watches`. */
  readonly watched: number;
  readonly pairs: number;
  readonly browsers: number;
  /** Servers into which a backup is restored. */
  readonly kinds: readonly MemberKind[];
  /** The installations of `charts`. */
  readonly installations: readonly ChartRow[];
  /** The folder of a built release that `fleet`, `feel` and `start` also measure. */
  readonly baseline?: string;
  /** A folder from `npm run aged`, which `aged` copies instead of writing one. */
  readonly aged?: string;
}

const cluster = 'bench';
const childrenCount = 100_000;
const browsersCount = 200;
const writesCount = 60;

async function makeChildren(member: Member): Promise<void> {
  const connection = await LoadConnection.open(member.port);
  const run = async (template: ReturnType<typeof plainCreate>, count: number) => {
    connection.start(() => template, 256, 0, count);
    await until('created', () => (connection.position >= count ? true : undefined), 300_000, 5);
    await connection.stop();
  };
  await run(plainCreate('/many'), 1);
  await run(createTemplate('/many/n', Buffer.from('x')), childrenCount);
  connection.close();
}

/** Milliseconds from the key press that expands the parent until its first child row appears. */
async function openManyMs(page: Page): Promise<number> {
  await page.getByRole('treeitem').filter({ hasText: /^many/ }).click();
  await page.getByRole('tree').focus();
  const started = performance.now();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('treeitem').filter({ hasText: /^n0/ }).first().waitFor();
  return performance.now() - started;
}

async function benchMany(browser: Browser, console: RunningConsole, rounds: number): Promise<Line[]> {
  const opened: number[] = [];
  let frames = 0;
  let blank = 0;
  for (let round = 0; round < rounds; round += 1) {
    const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
    await page.goto(`${console.url}${pagePaths.tree(cluster, '/')}`);
    opened.push(await openManyMs(page));
    const found = await blankFrames(page.getByRole('tree').locator('..'), 'treeitem');
    frames += found.frames;
    blank += found.blank;
    await close();
  }
  const ms = median(opened);
  return [
    {
      what: 'opening a parent of 100,000 children: rows shown',
      value: `${ms.toFixed(0)} ms`,
      limit: '1,000 ms',
      good: ms <= 1000,
    },
    {
      what: 'blank frames while scrolling through them',
      value: `${blank} of ${frames}`,
      limit: '0',
      good: blank === 0,
    },
  ];
}

/** From just before a write is sent until the browser has the text on screen. */
async function benchWrites(browser: Browser, console: RunningConsole, member: Member): Promise<Line> {
  const writer = new Writer(member.port);
  await writer.create('/shown', 'value 0');
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await page.goto(`${console.url}${pagePaths.tree(cluster, '/shown')}`);
  await page.getByText('value 0').waitFor();
  const took: number[] = [];
  for (let index = 1; index <= writesCount; index += 1) {
    const text = `value ${index}`;
    const shown = page.waitForFunction(
      (expected) => document.querySelector('[role=textbox][aria-multiline]')?.textContent === expected,
      text,
      { polling: 'raf' },
    );
    // Spread over the phases of anything periodic.
    await page.waitForTimeout(50 + ((index * 37) % 200));
    const started = performance.now();
    await writer.set('/shown', text);
    await shown;
    took.push(performance.now() - started);
  }
  await close();
  const p95 = percentile(took, 0.95);
  return {
    what: 'from a write in ZooKeeper to the changed text, p95',
    value: `${p95.toFixed(0)} ms (p50 ${percentile(took, 0.5).toFixed(0)} ms)`,
    limit: '200 ms',
    good: p95 <= 200,
  };
}

interface Upstream {
  readonly watches: number;
  readonly packetsPerSecond: number;
  readonly connections: number;
}

async function upstream(member: Member): Promise<Upstream> {
  const seconds = 6;
  const before = await mntr(member.port);
  await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  const after = await mntr(member.port);
  const number = (from: Map<string, string>, key: string) => Number(from.get(key));
  return {
    watches: number(after, 'watch_count'),
    packetsPerSecond: (number(after, 'packets_received') - number(before, 'packets_received')) / seconds,
    connections: number(after, 'num_alive_connections'),
  };
}

/** Watches one znode on a new event stream, like one more browser. */
async function watchLikeABrowser(console: RunningConsole, stop: AbortSignal): Promise<void> {
  const response = await fetch(`${console.url}${apiUrl('GET clusters/[cluster]/events', { cluster })}`, {
    headers: { accept: 'text/event-stream' },
    signal: stop,
  });
  const reader = response.body!.getReader();
  let text = '';
  let stream: string | undefined;
  while (stream === undefined) {
    const { value, done } = await reader.read();
    if (done) throw new Error(`the stream ended: ${text}`);
    text += Buffer.from(value).toString('utf8');
    stream = /"stream":"([^"]+)"/.exec(text)?.[1];
  }
  const watched = await fetch(
    `${console.url}${apiUrl('PUT clusters/[cluster]/events/[stream]', { cluster, stream })}`,
    {
      method: 'PUT',
      headers: { 'content-type': 'application/json', origin: console.url },
      body: JSON.stringify({ watches: [{ path: '/shown', mode: 'node' }] }),
      signal: stop,
    },
  );
  if (!watched.ok) throw new Error(`watching: ${watched.status} ${await watched.text()}`);
  void (async () => {
    while (!(await reader.read()).done);
  })().catch(() => undefined);
}

async function benchBrowsers(browser: Browser, console: RunningConsole, member: Member): Promise<Line[]> {
  const { page, close } = await openPage(browser, { reducedMotion: 'no-preference' });
  await page.goto(`${console.url}${pagePaths.tree(cluster, '/shown')}`);
  await page.getByText('value').first().waitFor();
  await watchLikeABrowser(console, AbortSignal.timeout(600_000));
  await page.waitForTimeout(3_000);
  const one = await upstream(member);
  const stop = new AbortController();
  for (let index = 1; index < browsersCount; index += 1) await watchLikeABrowser(console, stop.signal);
  const many = await upstream(member);
  stop.abort();
  await close();
  const packets = `${one.packetsPerSecond.toFixed(1)} → ${many.packetsPerSecond.toFixed(1)} a second`;
  return [
    {
      what: `watches upstream, 1 browser → ${browsersCount}`,
      value: `${one.watches} → ${many.watches}`,
      limit: 'no more',
      good: many.watches <= one.watches,
    },
    {
      what: `requests upstream, 1 browser → ${browsersCount}`,
      value: packets,
      limit: 'no more',
      // A window of a few seconds can contain one ping more or less.
      good: many.packetsPerSecond <= one.packetsPerSecond + 0.5,
    },
    {
      what: `connections upstream, 1 browser → ${browsersCount}`,
      value: `${one.connections} → ${many.connections}`,
      limit: 'no more',
      good: many.connections <= one.connections,
    },
  ];
}

/** The groups of measurements, in the order they run. */
export const consoleFigures = [
  'scripts',
  'many',
  'children',
  'writes',
  'browsers',
  'answers',
  'typing',
  'interaction',
  'feed',
  'jobs',
  'watches',
  'turns',
  'night',
  'harm',
  'restore',
  'rest',
  'quiet',
  'fleet',
  'access',
  'charts',
  'feel',
  'start',
  'aged',
] as const;
export type ConsoleFigure = (typeof consoleFigures)[number];

/** Returns a Markdown table of the console's measurements and their limits. */
export async function benchConsole(options: ConsoleBenchOptions): Promise<string> {
  const wants = (figure: ConsoleFigure) => options.figures.includes(figure);
  const lines: Line[] = [];
  const own: readonly ConsoleFigure[] = [
    'watches',
    'turns',
    'night',
    'harm',
    'restore',
    'rest',
    'quiet',
    'fleet',
    'access',
    'charts',
    'feel',
    'start',
    'aged',
  ];
  if (options.figures.some((figure) => !own.includes(figure))) lines.push(...(await benchOverOurs(options)));
  if (wants('watches')) lines.push(...(await benchWatches(options.watched)));
  if (wants('night')) lines.push(...(await benchWatchNight()));
  if (wants('turns')) lines.push(...(await benchWatchTurns(options.watched)));
  if (wants('harm')) {
    const { pairs, browsers } = options;
    lines.push(...(await benchHarm({ pairs, browsers })));
  }
  if (wants('restore')) lines.push(...(await benchRestore(options.nodes, options.kinds)));
  if (wants('rest')) lines.push(...(await benchRest()));
  if (wants('quiet')) lines.push(...(await benchQuiet()));
  if (wants('fleet')) lines.push(...(await benchFleet(options.baseline)));
  if (wants('access')) lines.push(...(await (await import('./console-access')).benchAccess()));
  if (wants('aged')) lines.push(...(await benchAged(options.aged)));
  const tables = lines.length === 0 ? [] : [markdown(lines)];
  if (wants('charts')) tables.push(await benchCharts(options.installations));
  if (wants('feel')) tables.push(await benchFeel(options.baseline));
  if (wants('start')) tables.push(await benchStart(options.baseline));
  return tables.join('\n\n');
}

/** Runs all measurements that can share one Zoodeck server. */
async function benchOverOurs(options: ConsoleBenchOptions): Promise<Line[]> {
  const wants = (figure: ConsoleFigure) => options.figures.includes(figure);
  const member = await startMember('zoodeck');
  await makeChildren(member);
  const running = await startConsole({
    config: `clusters:\n  - id: ${cluster}\n    connect: ${member.address}\n`,
  });
  const browser = await launchBrowser();
  try {
    const lines: Line[] = [];
    if (wants('scripts')) lines.push(...(await benchScripts(browser, running, cluster)));
    if (wants('many')) lines.push(...(await benchMany(browser, running, options.rounds)));
    if (wants('children')) lines.push(...(await benchChildren(browser, running, cluster, member)));
    if (wants('writes')) lines.push(await benchWrites(browser, running, member));
    if (wants('browsers')) lines.push(...(await benchBrowsers(browser, running, member)));
    if (wants('answers')) lines.push(...(await benchAnswers(running, cluster, member)));
    if (wants('typing')) lines.push(...(await benchTyping(browser, running, cluster, member)));
    if (wants('feed')) {
      lines.push(...(await benchFeed(browser, running, cluster, member, options.feedSeconds)));
    }
    if (wants('jobs')) lines.push(...(await benchJobs(running, cluster, member, options.nodes)));
    if (wants('interaction')) {
      await fill(member.port, options.nodes);
      lines.push(...(await benchInteraction(browser, running, cluster, options.nodes)));
    }
    return lines;
  } finally {
    await browser.close();
    await running.stop();
    await member.stop();
  }
}
