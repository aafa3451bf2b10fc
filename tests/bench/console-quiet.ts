import { setTimeout as sleep } from 'node:timers/promises';
import type { ConsoleResponse } from '@/lib/api/console';
import type { ZooKeeperClient } from '@/lib/client/client';
import { companyTree } from '../support/company-tree';
import { connectTo } from '../support/connect';
import { startConsole, type RunningConsole } from '../support/console';
import { startApacheEnsemble } from '../support/ensemble';
import { fourLetter } from '../support/four-letter';
import { startMember, type ServerKind } from '../support/member';
import { plant } from '../support/plant';
import { startWebhook } from '../support/webhook';
import type { Line } from './console-line';

/**
 * Counts the requests of a console without a browser at the members, beside one application, on a tree of about 4,000
 * znodes. `BENCH_CHECKOUT` names another built checkout to measure instead.
 */

const checkout = process.env.BENCH_CHECKOUT;
/**
 * For five minutes after the tree has grown, the console may search it for queues. The application writes meanwhile,
 * because before 3.6 the first writes make the console set its watches.
 */
const settleMs = 310_000;
/** The round that follows the last write must not count for the reads. */
const pauseMs = 30_000;
const measuredMs = 120_000;
const perSecondMax: Readonly<Record<string, number>> = { reads: 2, writes: 10 };

interface Scene {
  readonly ports: readonly number[];
  readonly running: RunningConsole;
}
type Stops = (() => Promise<unknown>)[];

async function planted(port: number, stops: Stops): Promise<ZooKeeperClient> {
  const client = connectTo(port, { sessionTimeoutMs: 40_000 });
  stops.push(() => client.close());
  await plant(client, companyTree(20));
  return client;
}

async function standalone(stops: Stops, kind: ServerKind, isStock = false): Promise<Scene> {
  const member = await startMember(kind, { isStock });
  stops.push(() => member.stop());
  return { ports: [member.port], running: await startConsole({ checkout, connect: member.address }) };
}

async function monitored(stops: Stops, release: Exclude<ServerKind, 'zoodeck'>): Promise<Scene> {
  const [ensemble, hook] = await Promise.all([startApacheEnsemble(3, { release }), startWebhook()]);
  stops.push(ensemble.stop, hook.stop);
  const config = JSON.stringify({
    alerts: [{ type: 'webhook', url: hook.url }],
    clusters: [
      {
        id: 'main',
        connect: ensemble.address,
        checks: [{ name: 'Providers', path: '/dubbo/*/providers', expect: { children: '>=1' } }],
      },
    ],
  });
  return {
    ports: ensemble.members.map(({ port }) => port),
    running: await startConsole({ checkout, config }),
  };
}

async function bundled(): Promise<Scene> {
  const running = await startConsole({ checkout, ensemble: true });
  const { members } = await clusterOf(running);
  return { ports: Array.from({ length: members }, (_, index) => running.serverPort + index), running };
}

const scenes: Readonly<Record<string, (stops: Stops) => Promise<Scene>>> = {
  'one Apache server': (stops) => standalone(stops, 'apache'),
  'one that allows only srvr': (stops) => standalone(stops, 'apache', true),
  'one of ZooKeeper 3.4': (stops) => standalone(stops, 'apache 3.4'),
  'three Apache members, alerts and a check': (stops) => monitored(stops, 'apache'),
  'three of ZooKeeper 3.4, alerts and a check': (stops) => monitored(stops, 'apache 3.4'),
  'the bundled ensemble, recorded': bundled,
};

const loads: Readonly<Record<string, (client: ZooKeeperClient) => Promise<unknown>>> = {
  writes: (client) => client.setData('/app/state', Buffer.from(String(Date.now())), -1),
  reads: (client) => client.getData('/app/state'),
};

async function clusterOf({ url }: RunningConsole): Promise<ConsoleResponse['clusters'][number]> {
  // Not parsed, because another release may have other fields.
  return ((await (await fetch(`${url}/api/console`)).json()) as ConsoleResponse).clusters[0]!;
}

/** Sends the requests of a browser that looks at a few pages and leaves. */
async function visit(running: RunningConsole): Promise<void> {
  const base = `${running.url}/api/clusters/${(await clusterOf(running)).id}`;
  const stream = new AbortController();
  await fetch(`${base}/events`, { signal: stream.signal });
  for (const resource of ['overview', 'lenses?scan=1', 'members', 'sessions', 'node?path=/dubbo'])
    await (await fetch(`${base}/${resource}`)).text();
  stream.abort();
}

async function received(ports: readonly number[]): Promise<number> {
  const replies = await Promise.all(ports.map((port) => fourLetter(port, 'srvr')));
  return replies.reduce((sum, reply) => sum + Number(/^Received: (\d+)/m.exec(reply)![1]), 0);
}

async function measure({ ports, running }: Scene, send: () => Promise<unknown>) {
  const before = await received(ports);
  const { requests } = await clusterOf(running);
  const began = performance.now();
  let sent = ports.length;
  for (; performance.now() - began < measuredMs; sent += 1) await Promise.all([send(), sleep(200)]);
  const seconds = (performance.now() - began) / 1_000;
  const perSecond = ((await received(ports)) - before - sent) / seconds;
  const shares = (await clusterOf(running)).requests.flatMap(({ purpose, total }, index) => {
    const share = (total - requests[index]!.total) / seconds;
    return share > 0 ? `${purpose} ${share.toFixed(2)}` : [];
  });
  return { perSecond, shares };
}

async function linesOf(name: string, scene: Scene, client: ZooKeeperClient): Promise<Line[]> {
  const lines: Line[] = [];
  const settledAt = performance.now() + settleMs;
  while (performance.now() < settledAt) await Promise.all([loads.writes!(client), sleep(200)]);
  for (const [load, send] of Object.entries(loads)) {
    if (load === 'reads') await sleep(pauseMs);
    const { perSecond, shares } = await measure(scene, () => send(client));
    lines.push({
      what: `${name}, beside 5 ${load} a second: requests a second`,
      value: `${perSecond.toFixed(2)} (${shares.join(', ')})`,
      limit: String(perSecondMax[load]),
      good: perSecond <= perSecondMax[load]!,
    });
  }
  return lines;
}

export async function benchQuiet(): Promise<Line[]> {
  const stops: Stops = [];
  try {
    const ready = [];
    for (const [name, start] of Object.entries(scenes)) {
      const scene = await start(stops);
      stops.push(() => scene.running.stop());
      const client = await planted(scene.ports[0]!, stops);
      await visit(scene.running);
      ready.push(() => linesOf(name, scene, client));
    }
    return (await Promise.all(ready.map((run) => run()))).flat();
  } finally {
    for (const stop of stops.toReversed()) await stop();
  }
}
