import { readFileSync, writeFileSync } from 'node:fs';
import { cp, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { dayMs } from '@/lib/base/duration';
import { syncFileNow } from '@/lib/store/files/durable-file';
import { databaseNames } from '@/lib/store/files/known-databases';
import {
  agedConfig,
  descriptionFile,
  unusedAddresses,
  writeAgedFolder,
  type AgedFolder,
} from '../aged/folder';
import { agedRequests } from '../aged/requests';
import { startConsole, type RunningConsole } from '../support/console';
import { ConsoleApi } from '../support/console-api';
import { root, startMember } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import type { Line } from './console-line';
import { recordReplies, startStandIns } from './stand-ins';

/** Measures how long requests and pruning block a console whose tables are all at their retention limits. */

const limitMs = 250;
/** The first round of each kind of pruning begins within two minutes of the start. */
const pruningMs = 150_000;
/** The longest exports take minutes. Their first part shows how they divide their work. */
const downloadMs = 10_000;

interface Stall {
  readonly what: string;
  readonly ms: number;
  readonly cpuMs: number;
}

class Stalls {
  constructor(readonly file: string) {
    writeFileSync(file, '');
  }

  /** Returns the longest stall that ended during the work. */
  async during(what: string, work: () => Promise<unknown>): Promise<Stall> {
    const from = Date.now();
    await work();
    // The probe reports a stall in its next turn.
    await sleep(20);
    const all = readFileSync(this.file, 'utf8')
      .split('\n')
      .map((line) => line.split(' ').map(Number));
    const [, ms = 0, cpuMs = 0] =
      all.filter(([at = 0]) => at > from).sort((one, other) => other[1]! - one[1]!)[0] ?? [];
    if (ms > limitMs / 4)
      console.error(`${ms.toFixed(0)} ms (${cpuMs.toFixed(0)} ms of processor time): ${what}`);
    return { what, ms, cpuMs };
  }
}

function lineOf(what: string, stalls: readonly Stall[]): Line {
  const longest = stalls.reduce((one, other) => (other.ms > one.ms ? other : one));
  const name = stalls.length > 1 ? `, of ${stalls.length}: ${longest.what}` : '';
  return {
    what: `aged data folder, longest stall: ${what}`,
    value: `${longest.ms.toFixed(0)} ms (${longest.cpuMs.toFixed(0)} ms of processor time)${name}`,
    limit: `${limitMs} ms`,
    good: longest.ms <= limitMs,
  };
}

async function read({ url }: RunningConsole, address: string, token: string | null): Promise<void> {
  const response = await fetch(`${url}/api${address}`, {
    headers: { ...(token !== null && { authorization: `Bearer ${token}` }) },
  });
  if (response.status === 500) throw new Error(`${address}: ${await response.text()}`);
  const reader = response.body!.getReader();
  for (const end = Date.now() + downloadMs; Date.now() < end && !(await reader.read()).done;);
  await reader.cancel();
}

async function requests(running: RunningConsole, aged: AgedFolder, stalls: Stalls): Promise<Line[]> {
  const loading: Stall[] = [];
  // The first request to a route loads its code, whatever the age of the data. Without a token it does no more.
  for (const route of new Set(agedRequests(aged).map((address) => address.split('?')[0]!)))
    loading.push(await stalls.during(route, () => read(running, route, null)));
  const lines = [lineOf('loading the code of a route', loading)];
  for (const [name, token] of Object.entries(aged.tokens)) {
    const found: Stall[] = [];
    for (const address of agedRequests(aged))
      found.push(await stalls.during(`${name} ${address}`, () => read(running, address, token)));
    lines.push(lineOf(`GET requests of the role ${name}`, found));
  }
  return lines;
}

/** Each of these makes a full table drop old rows, and together they fill the write-ahead logs several times. */
async function writes(running: RunningConsole, aged: AgedFolder): Promise<void> {
  const api = new ConsoleApi(running.url).withToken(aged.tokens.admin);
  const znode = `/written-${Date.now()}`;
  const data = Buffer.alloc(40_000, 'x').toString('base64');
  await api.send('POST', '/clusters/c0/node', { path: znode, data, mode: 'persistent', acl: null });
  for (let version = 0; version < 200; version += 1)
    await api.send('PUT', '/clusters/c0/data', { path: znode, data, version });
  // They displace the largest jobs.
  for (let count = 0; count < 31; count += 1) {
    const { id } = await api.send<{ id: string }>('POST', '/clusters/c0/jobs', {
      kind: 'deleteTree',
      paths: [znode],
    });
    await api.when<{ state: string }>(`/clusters/c0/jobs/${id}`, ({ state }) => state !== 'planning');
  }
  await sleep(downloadMs);
}

/** Swaps the ids of the busiest cluster and another one, so that the rows of both move. */
async function swapIds({ url, dataDir }: RunningConsole, aged: AgedFolder): Promise<void> {
  const [first = [], second = [], ...rest] = aged.clusters;
  const config = agedConfig({ ...aged, clusters: [second, first, ...rest] });
  await writeFile(path.join(dataDir, '..', 'zoodeck.yaml'), config);
  await new ConsoleApi(url).withToken(aged.tokens.admin).send('POST', '/settings/reload');
}

/** Runs a console on the folder, at a date that is `aheadMs` later. */
async function onConsole(
  folder: string,
  aged: AgedFolder,
  { file }: Stalls,
  aheadMs: number,
  measure: (running: RunningConsole) => Promise<Line[]>,
): Promise<Line[]> {
  const imports = ['bench/stall-probe.ts', 'support/shifted-date.ts'].map((name) =>
    pathToFileURL(path.join(root, 'tests', name)),
  );
  const shiftMs = aged.now + aheadMs - Date.now();
  // Otherwise the console would wait for a day before it trusts the new date.
  writeFileSync(path.join(folder, 'console', 'clock.json'), JSON.stringify([aged.now + aheadMs]));
  const running = await startConsole({
    config: agedConfig(aged),
    prepare: (dataDir) => rename(folder, dataDir),
    env: {
      NODE_OPTIONS: imports.map(({ href }) => `--import=${href}`).join(' '),
      ZOODECK_STALLS_FILE: file,
      ZOODECK_TEST_DATE_SHIFT_MS: String(shiftMs),
    },
  });
  try {
    return await measure(running);
  } finally {
    await running.child.stop(20_000);
    await rename(running.dataDir, folder);
    await running.stop();
  }
}

export async function benchAged(prepared?: string): Promise<Line[]> {
  const home = await tempDir('aged');
  const stops: (() => unknown)[] = [() => removeDir(home)];
  try {
    const folder = path.join(home, 'data');
    if (prepared === undefined)
      await writeAgedFolder(folder, {
        now: Date.now(),
        backups: path.join(home, 'backups'),
        scale: 1,
        clusters: await unusedAddresses(50),
      });
    else await cp(prepared, folder, { recursive: true });
    // The console's first checkpoint would otherwise wait for the whole file.
    for (const name of databaseNames) syncFileNow(path.join(folder, 'console', name));
    const aged = JSON.parse(readFileSync(descriptionFile(folder), 'utf8')) as AgedFolder;
    const member = await startMember('zoodeck');
    stops.push(() => member.stop());
    const ports = aged.clusters.flat().map((address) => Number(address.split(':')[1]));
    const options = {
      recording: await recordReplies(3),
      clusters: aged.clusters.length,
      sessionPort: member.port,
      ports,
    };
    const standIns = await startStandIns(options);
    stops.push(() => standIns.stop());
    const stalls = new Stalls(path.join(home, 'stalls'));
    const one = async (what: string, work: () => Promise<unknown>) =>
      lineOf(what, [await stalls.during(what, work)]);
    const today = await onConsole(folder, aged, stalls, 0, async (running) => [
      await one('after the start', () => sleep(pruningMs / 5)),
      ...(await requests(running, aged, stalls)),
      await one('edits and plans that prune', () => writes(running, aged)),
      await one('two clusters swap their ids', () => swapIds(running, aged)),
    ]);
    const later = await onConsole(folder, aged, stalls, 7 * dayMs, async () => [
      await one('start and pruning after a week of downtime', () => sleep(pruningMs)),
    ]);
    return [...today, ...later];
  } finally {
    for (const stop of stops.reverse()) await stop();
  }
}
