import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import type { ZooKeeperClient } from '@/lib/client/client';
import { pagePaths } from '@/lib/queries/paths';
import { launchBrowser, openPage } from '../support/browser';
import { startConsole, type RunningConsole } from '../support/console';
import { MixedEnsemble } from '../support/ensemble-members';
import { mntr } from '../support/four-letter';
import { plant } from '../support/plant';
import { until } from '../support/wait';
import { setAtPace } from './console-feed';
import type { Line } from './console-line';
import { LoadConnection } from './load-connection';
import { percentile } from './median';
import { createTemplate } from './requests';
import { sendAll } from './throughput';
import { userHeader, WatchingUser } from './watch-users';

/**
 * Measures users' watches on three members of Apache 3.9, without and with a recorder: the delay until a change is on the
 * page, the members' cost of many users, and the harm of a busy znode.
 */

export const cluster = 'bench';
const znodesCount = 20;
const usersCount = 100;
const busyPerSecond = 1_000;
const delayMaxMs = 250;
/** A page that shows a busy znode is woken once a second. */
const busyDelayMaxMs = 1_000 + delayMaxMs;
const healthMaxMs = 250;
const busyReadsMax = 50;
/** Pings and probes make the requests of two windows differ by this many a second. */
const backgroundPerSecond = 1;

interface Scene {
  readonly ensemble: MixedEnsemble;
  readonly writer: ZooKeeperClient;
  readonly running: RunningConsole;
  /** The number of changes in each measurement. */
  readonly changes: number;
}

let written = 0;

function nextChange(): { readonly path: string; readonly value: string } {
  written += 1;
  return { path: `/config/n${written % znodesCount}`, value: `value-${written}-end` };
}

const userOf = ({ running }: Scene, name: string) =>
  new WatchingUser(`${running.url}/api/clusters/${cluster}`, name);

const spread = (took: readonly number[]): string =>
  `${percentile(took, 0.5).toFixed(0)} / ${percentile(took, 0.95).toFixed(0)} ms`;

function delayLine(what: string, took: readonly number[], limitMs: number): Line {
  const good = percentile(took, 0.95) <= limitMs;
  return {
    what: `${what}, p50 / p95`,
    value: spread(took),
    limit: `${limitMs.toLocaleString('en')} ms`,
    good,
  };
}

/** Returns the time from each acknowledgement until the first frame that has the value, and until the peer has read it. */
async function delays({ writer, changes }: Scene, page: Page, peer?: ZooKeeperClient) {
  const took = { page: [] as number[], peer: [] as number[] };
  for (let index = 0; index < changes; index += 1) {
    const { path, value } = nextChange();
    const shown = page.waitForFunction(
      (text) => document.querySelector('main')!.textContent.includes(text) && Date.now(),
      value,
      { polling: 'raf' },
    );
    await peer?.getData(path, true);
    const read = peer && readAfterEvent(peer, path);
    // Spread over the phases of anything periodic.
    await sleep(300 + ((index * 37) % 200));
    await writer.setData(path, Buffer.from(value), -1);
    const ackMs = Date.now();
    took.page.push(Number(await (await shown).jsonValue()) - ackMs);
    if (read !== undefined) took.peer.push(Math.max(0, (await read) - ackMs));
  }
  return took;
}

async function readAfterEvent(peer: ZooKeeperClient, path: string): Promise<number> {
  await new Promise<void>((resolve) => {
    const off = peer.onWatch(() => {
      off();
      resolve();
    });
  });
  await peer.getData(path);
  return Date.now();
}

async function totalOf({ members }: MixedEnsemble, key: string): Promise<number> {
  const all = await Promise.all(members.map(({ port }) => mntr(port)));
  return all.reduce((sum, figures) => sum + Number(figures.get(key)), 0);
}

/** Returns the members' requests per second during the work, without the writes that it returns. */
async function requestsDuring({ ensemble }: Scene, work: () => Promise<number>): Promise<number> {
  const before = await totalOf(ensemble, 'packets_received');
  const beganMs = performance.now();
  const own = (await work()) + ensemble.members.length;
  const count = (await totalOf(ensemble, 'packets_received')) - before - own;
  return count / ((performance.now() - beganMs) / 1_000);
}

async function costOf(scene: Scene, users: readonly WatchingUser[]) {
  const values: string[] = [];
  const requests = await requestsDuring(scene, async () => {
    while (values.length < scene.changes) {
      const { path, value } = nextChange();
      values.push(value);
      await Promise.all([scene.writer.setData(path, Buffer.from(value), -1), sleep(1_000)]);
    }
    return values.length;
  });
  const hasAll = (user: WatchingUser): boolean => values.every((value) => user.values.has(value));
  await until('every user has every change', () => users.every(hasAll) || undefined);
  return { requests, watches: await totalOf(scene.ensemble, 'watch_count') };
}

async function benchUsers(scene: Scene): Promise<Line[]> {
  const users: WatchingUser[] = [];
  const costWith = async (count: number) => {
    while (users.length < count) {
      const user = userOf(scene, `user${users.length}`);
      users.push(user);
      await user.watch('/config');
      await user.openPage();
    }
    return costOf(scene, users);
  };
  const one = await costWith(1);
  const many = await costWith(usersCount);
  for (const user of users) user.close();
  return [
    {
      what: `members’ requests at one change a second, 1 user → ${usersCount}`,
      value: `${one.requests.toFixed(1)} → ${many.requests.toFixed(1)} a second`,
      limit: 'no more',
      good: many.requests <= one.requests + backgroundPerSecond,
    },
    {
      what: `members’ watches, 1 user → ${usersCount}`,
      value: `${one.watches} → ${many.watches}`,
      limit: 'no more',
      good: many.watches <= one.watches,
    },
  ];
}

async function healthDelays({ running }: Scene, stop: AbortSignal): Promise<number[]> {
  const took: number[] = [];
  while (!stop.aborted) {
    const beganMs = performance.now();
    await (await fetch(`${running.url}/api/health`)).text();
    took.push(performance.now() - beganMs);
    await sleep(100);
  }
  return took;
}

/** Another user watches the busy znode first, and then the user of the page too. */
async function benchBusy(scene: Scene, page: Page): Promise<Line[]> {
  const other = userOf(scene, 'other');
  await other.watch('/busy');
  await other.openPage();
  const load = await LoadConnection.open(scene.ensemble.member(1).port);
  const stop = new AbortController();
  const beganMs = performance.now();
  const health = healthDelays(scene, stop.signal);
  const took: number[][] = [];
  let writes = 0;
  const requests = await requestsDuring(scene, async () => {
    const sending = setAtPace(load, stop.signal, { prefix: '/busy/n', paths: 1, perSecond: busyPerSecond });
    try {
      took.push((await delays(scene, page)).page);
      await userOf(scene, 'ann').watch('/busy');
      took.push((await delays(scene, page)).page);
    } finally {
      stop.abort();
    }
    writes = await sending;
    return writes + 2 * scene.changes;
  });
  other.close();
  load.close();
  const busy = `${((1_000 * writes) / (performance.now() - beganMs)).toFixed(0)} writes a second to one znode`;
  return [
    {
      what: `${busy}: the console’s requests`,
      value: `${requests.toFixed(1)} a second`,
      limit: `${busyReadsMax} a second`,
      good: requests <= busyReadsMax,
    },
    delayLine(`${busy}: /api/health`, await health, healthMaxMs),
    delayLine(`${busy}: another change reaches a page that does not watch it`, took[0]!, delayMaxMs),
    delayLine(`${busy}: another change reaches a page that watches it`, took[1]!, busyDelayMaxMs),
  ];
}

async function benchScene(scene: Scene, browser: Browser): Promise<Line[]> {
  await userOf(scene, 'ann').watch('/config');
  const { page, close } = await openPage(browser, { extraHTTPHeaders: { [userHeader]: 'ann' } });
  await page.goto(`${scene.running.url}${pagePaths.watches(cluster)}`);
  await page.getByRole('list', { name: 'Watched paths' }).waitFor();
  await delays({ ...scene, changes: 3 }, page);
  const peer = scene.ensemble.client();
  const took = await delays(scene, page, peer);
  await peer.close();
  const lines = [
    delayLine('from an acknowledged write to the Watches page', took.page, delayMaxMs),
    { what: 'the same to a plain client’s read, p50 / p95', value: spread(took.peer), limit: '', good: true },
    ...(await benchBusy(scene, page)),
  ];
  await close();
  return [...lines, ...(await benchUsers({ ...scene, changes: Math.ceil(scene.changes / 3) }))];
}

export const configOf = ({ members }: MixedEnsemble, hasRecorder: boolean): string => `
trustedProxies: [127.0.0.1]
login: { proxy: { userHeader: ${userHeader} } }
roles: [{ name: readers, who: ['*'], can: [read] }]
clusters:
  - id: ${cluster}
    connect: ${members.map(({ address }) => address).join(',')}
    ${hasRecorder ? 'history: { recorder: true }' : ''}
`;

export async function benchWatches(changes: number): Promise<Line[]> {
  const kinds = ['apache 3.9', 'apache 3.9', 'apache 3.9'] as const;
  const ensemble = await MixedEnsemble.start({ kinds, isSteady: true, tickMs: 2_000, heapMb: 512 });
  const browser = await launchBrowser();
  try {
    const writer = ensemble.client([1]);
    const znodes = Array.from({ length: znodesCount }, (_, index) => [`/config/n${index}`, 'first']);
    await plant(writer, { '/busy': null, ...Object.fromEntries(znodes) });
    const load = await LoadConnection.open(ensemble.member(1).port);
    await sendAll(load, createTemplate('/busy/n', Buffer.from('x')), 1);
    load.close();
    const lines: Line[] = [];
    for (const hasRecorder of [false, true]) {
      const running = await startConsole({ config: configOf(ensemble, hasRecorder) });
      try {
        const own = await benchScene({ ensemble, writer, running, changes }, browser);
        const name = `watches ${hasRecorder ? 'with' : 'without'} a recorder`;
        lines.push(...own.map((line) => ({ ...line, what: `${name}: ${line.what}` })));
      } finally {
        await running.stop();
      }
    }
    return lines;
  } finally {
    await browser.close();
    await ensemble.stop();
  }
}
