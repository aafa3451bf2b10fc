import { Agent, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { startConsole, type RunningConsole } from '../support/console';
import { startMember } from '../support/member';
import type { Line } from './console-line';
import { configOf, startAlertSink, startOnlyAsking } from './fleet-parts';
import { percentile } from './median';
import { cpuMs, peakResidentMb, writtenBytes } from './proc';
import { recordReplies, startStandIns, type StandIns } from './stand-ins';

/**
 * Measures a console with 500 clusters and an alert target: at rest, beside a console without the latency probe and a
 * program that only sends the same four-letter words, and then with many open fleet pages.
 */

const clusters = 500;
const members = 3;
const tabs = 200;
const tabEveryMs = 5_000;
const settleMs = 60_000;
/** Whole minutes, because samples are rolled up once a minute. */
const restMs = 60_000;
const samplesDue = (clusters * members * restMs) / 10_000;
const tabsMs = 30_000;
const limits = {
  cpuFactor: 2,
  probeFactor: 4 / 3,
  probeRequests: 3,
  mib: 600,
  sampleBytes: 1_000,
  p95Ms: 100,
};
const label = `${clusters} clusters of ${members} members at rest`;

/** A console with its own stand-ins. */
interface Fleet {
  readonly running: RunningConsole;
  readonly standIns: StandIns;
}

/** Starts to measure. The result returns the CPU time, the written bytes and the stand-ins' traffic since then. */
function meterOf({ running, standIns }: Fleet) {
  const { pid } = running.child;
  const before = { cpu: cpuMs(pid), written: writtenBytes(pid), ...standIns.traffic() };
  return () => {
    const { samples, connects, replies } = standIns.traffic();
    return {
      cpu: cpuMs(pid) - before.cpu,
      written: writtenBytes(pid) - before.written,
      samples: samples - before.samples,
      connects: connects - before.connects,
      replies: replies - before.replies,
    };
  };
}

const percent = (ms: number) => `${((100 * ms) / restMs).toFixed(1)} %`;

function cpuLine(other: string, cpu: number, otherCpu: number, factor: number): Line {
  return {
    what: `${label}: CPU, and that ${other}`,
    value: `${percent(cpu)} and ${percent(otherCpu)} of a core: ${(cpu / otherCpu).toFixed(2)} times`,
    limit: `${Number(factor.toFixed(2))} times`,
    good: cpu <= factor * otherCpu,
  };
}

/** `others` are the consoles to compare with, by the words that describe them. */
async function atRest(own: Fleet, others: ReadonlyMap<string, Fleet>, peerPid: number): Promise<Line[]> {
  const meter = meterOf(own);
  const otherMeters = [...others].map(([name, fleet]) => [name, meterOf(fleet)] as const);
  const peerBefore = cpuMs(peerPid);
  await sleep(restMs);
  const { cpu, written, samples, connects, replies } = meter();
  const sessions = own.standIns.membersWithSession();
  // Without them, the figures would leave out the cost of the latency probe.
  if (sessions !== clusters * members || replies < samples)
    throw new Error(
      `${sessions} members have a probe session, with ${replies} replies in ${samples} samples.`,
    );
  const mib = peakResidentMb(own.running.child.pid);
  return [
    // On an overloaded machine, a console skips samples, and its CPU time says nothing.
    {
      what: `${label}: samples taken`,
      value: String(samples),
      limit: String(samplesDue),
      good: samples >= 0.97 * samplesDue,
    },
    ...otherMeters.map(([name, other]) => cpuLine(name, cpu, other().cpu, limits.probeFactor)),
    cpuLine('of only sending the four-letter words', cpu, cpuMs(peerPid) - peerBefore, limits.cpuFactor),
    {
      what: `${label}: probe sessions, new connections among them, and requests per sample`,
      value: `${sessions}, ${connects} and ${(replies / samples).toFixed(2)}`,
      limit: `${clusters * members}, 0 and ${limits.probeRequests}`,
      good: connects === 0 && replies / samples <= limits.probeRequests + 0.1,
    },
    {
      what: `${label}: bytes written per sample`,
      value: (written / samples).toFixed(0),
      limit: String(limits.sampleBytes),
      good: written / samples <= limits.sampleBytes,
    },
    {
      what: `${label}: peak memory`,
      value: `${mib.toFixed(0)} MiB`,
      limit: `${limits.mib} MiB`,
      good: mib < limits.mib,
    },
  ];
}

/** Polls like an open fleet page, and returns the duration of each request. */
async function tab({ url }: RunningConsole, offsetMs: number): Promise<number[]> {
  const agent = new Agent({ keepAlive: true });
  const took: number[] = [];
  await sleep(offsetMs);
  while (took.length < tabsMs / tabEveryMs) {
    const startedAt = performance.now();
    await new Promise((resolve, reject) => {
      get(`${url}/api/clusters`, { agent, headers: { 'accept-encoding': 'gzip' } }, (response) => {
        if (response.statusCode !== 200)
          reject(new Error(`the fleet request got status ${response.statusCode}`));
        response.resume().on('end', resolve);
      }).on('error', reject);
    });
    took.push(performance.now() - startedAt);
    await sleep(Math.max(0, tabEveryMs - took.at(-1)!));
  }
  agent.destroy();
  return took;
}

async function withTabs(running: RunningConsole): Promise<Line> {
  // The first request loads the route's code.
  await (await fetch(`${running.url}/api/clusters`)).arrayBuffer();
  const before = cpuMs(running.child.pid);
  const startedAt = performance.now();
  const took = await Promise.all(
    Array.from({ length: tabs }, (_, index) => tab(running, (index * tabEveryMs) / tabs)),
  );
  const share = (cpuMs(running.child.pid) - before) / (performance.now() - startedAt);
  const p50 = percentile(took.flat(), 0.5);
  const p95 = percentile(took.flat(), 0.95);
  return {
    what: `the fleet request with ${tabs} tabs, p95`,
    value: `${p95.toFixed(0)} ms (p50 ${p50.toFixed(0)} ms, ${(100 * share).toFixed(0)} % of a core)`,
    limit: `${limits.p95Ms} ms`,
    good: p95 < limits.p95Ms,
  };
}

/** `baseline` is the folder of a built release without the latency probe. */
export async function benchFleet(baseline?: string): Promise<Line[]> {
  const stops: (() => unknown)[] = [];
  try {
    const recording = await recordReplies(members);
    const member = await startMember('zoodeck');
    stops.push(() => member.stop());
    const sink = await startAlertSink();
    stops.push(sink.stop);
    const newStandIns = async () => {
      const standIns = await startStandIns({ recording, clusters, sessionPort: member.port });
      stops.push(standIns.stop);
      return standIns;
    };
    const startFleet = async (settings: object, checkout?: string): Promise<Fleet> => {
      const standIns = await newStandIns();
      const running = await startConsole({ config: configOf(standIns, sink.url, settings), checkout });
      stops.push(() => running.stop());
      return { running, standIns };
    };
    const own = await startFleet({});
    const others = new Map([['without the latency probe', await startFleet({ latencyProbe: false })]]);
    if (baseline !== undefined) others.set('of the earlier release', await startFleet({}, baseline));
    const peer = startOnlyAsking(await newStandIns());
    stops.push(() => peer.stop());
    await sleep(settleMs);
    const lines = await atRest(own, others, peer.pid);
    await Promise.all([peer.stop(), ...[...others.values()].map(({ running }) => running.stop())]);
    return [...lines, await withTabs(own.running)];
  } finally {
    for (const stop of stops.reverse()) await stop();
  }
}
