import type { z } from 'zod';
import { metricsResponse, type MetricsResponse } from '@/lib/api/metrics';
import { overviewResponse, type OverviewResponse } from '@/lib/api/overview';
import { apiCallerOf, startConsole, type RunningConsole } from '../console';
import { MixedEnsemble } from '../ensemble-members';
import type { ServerKind } from '../member';
import { createSlowDisk, type SlowDisk } from '../slow-disk';
import { comparedSeries } from './compare';
import { startDistantRelay } from './distant-relay';
import { loggedSessions, type LoggedSession } from './logged-sessions';
import { PlainSession } from './plain-session';
import { Workload, workloadPath, type Load } from './workload';

/** Three members on one host and on a disk with a delay, their independent clients, and a real console. */

export const installations = {
  /** Its `mntr` has no sums, and it rounds its averages. */
  '3.4': { kind: 'apache 3.4', isStock: true, title: '3.4.10, stock' },
  '3.5': { kind: 'apache 3.5', isStock: false, title: '3.5.10, all words' },
  '3.9': { kind: 'apache 3.9', isStock: true, title: '3.9, only srvr' },
  /** The only one that reports sums and counts. */
  zoodeck: { kind: 'zoodeck', isStock: false, title: 'Zoodeck, all words' },
} as const satisfies Record<string, { kind: ServerKind; isStock: boolean; title: string }>;
export type Installation = keyof typeof installations;

export const diskMs = { fast: 10, slow: 300 };

/** This timeout marks the console's shared session in the members' log. */
const sharedSessionMs = 33_000;

export interface SceneOptions {
  readonly installation: Installation;
  readonly writeProbe: boolean;
  /** The console's default if absent. */
  readonly sampleSeconds?: number;
  /** The round trip between the console and the members. The clients stay near the members. */
  readonly networkMs?: number;
}

export interface ChartScene {
  readonly disk: SlowDisk;
  readonly console: RunningConsole;
  /** In the order of their ids, with the names that the console uses. */
  readonly members: readonly { readonly name: string; readonly workload: Workload }[];
  /** The Stats of all znodes before the console started. */
  readonly firstStats: Record<string, string>;
  stats(): Promise<Record<string, string>>;
  /** Each member gets one more connection and a quarter more reads than the one before, so that no two look alike. */
  setLoad(load: Load | null): Promise<void>;
  ask<Reply>(
    method: 'GET' | 'POST' | 'PUT',
    route: string,
    reply: z.ZodType<Reply>,
    body?: object,
  ): Promise<Reply>;
  charts(): Promise<MetricsResponse>;
  overview(): Promise<OverviewResponse>;
  /** The sessions in the leader's log that the latency probe opened. */
  probeSessions(): LoggedSession[];
  stop(): Promise<void>;
}

type Stops = (() => unknown)[];

async function startConsoleOver(ensemble: MixedEnsemble, options: SceneOptions, stops: Stops) {
  const names: string[] = [];
  for (const { port } of ensemble.members) {
    const relay = options.networkMs === undefined ? null : await startDistantRelay(port, options.networkMs);
    stops.push(() => relay?.stop());
    names.push(`127.0.0.1:${relay?.port ?? port}`);
  }
  const cluster = {
    id: 'main',
    connect: names.join(','),
    writeProbe: options.writeProbe,
    sessionTimeoutMs: sharedSessionMs,
    // Their stock ports would belong to another program on this host.
    adminServer: false,
    metricsProvider: false,
    history: { quorum: ensemble.members.map(({ peerPorts }) => `127.0.0.1:${peerPorts.quorum}`) },
  };
  const config = JSON.stringify({ sampleEverySeconds: options.sampleSeconds, clusters: [cluster] });
  const console = await startConsole({ config });
  stops.push(() => console.stop());
  return { console, names };
}

async function assemble(options: SceneOptions, stops: Stops): Promise<Omit<ChartScene, 'stop'>> {
  const { kind, isStock } = installations[options.installation];
  const disk = await createSlowDisk();
  stops.push(() => disk.remove());
  await disk.setDelay(diskMs.fast);
  const ensemble = await MixedEnsemble.start({
    kinds: [kind, kind, kind],
    isStock,
    env: disk.env,
    tickMs: 2_000,
    isSteady: true,
    properties: ['-Dzookeeper.preAllocSize=1024'],
  });
  stops.push(() => ensemble.stop());
  const leader = await ensemble.leader();
  const ownIds: string[] = [];
  async function inSession<Result>(use: (session: PlainSession) => Promise<Result>): Promise<Result> {
    const session = await PlainSession.open(leader.port);
    ownIds.push(session.id);
    return use(session).finally(() => session.close());
  }
  const stats = () => inSession((session) => session.stats());
  await inSession((session) => session.create(workloadPath));
  const firstStats = await stats();
  const { console, names } = await startConsoleOver(ensemble, options, stops);
  const members = ensemble.members.map(({ id, port }) => ({
    name: names[id - 1]!,
    workload: new Workload(port, id),
  }));
  const setLoad: ChartScene['setLoad'] = async (load) => {
    const loadOf = (index: number) =>
      load && {
        ...load,
        connections: load.connections + index,
        readsPerSecond: load.readsPerSecond * (1 + index / 4),
      };
    await Promise.all(members.map(({ workload }, index) => workload.set(loadOf(index))));
  };
  stops.push(() => setLoad(null));
  const ask: ChartScene['ask'] = async (method, route, reply, body) => {
    const answer = await apiCallerOf(console, 'main')(method, route, body);
    if (answer.status !== 200) throw new Error(`${method} ${route}: ${JSON.stringify(answer)}`);
    return reply.parse(answer.body);
  };
  return {
    disk,
    console,
    members,
    firstStats,
    stats,
    setLoad,
    ask,
    charts: () => ask('GET', `metrics?range=5m&fit=true&series=${comparedSeries.join(',')}`, metricsResponse),
    overview: () => ask('GET', 'overview', overviewResponse),
    probeSessions() {
      const others = [...ownIds, ...members.flatMap(({ workload }) => workload.usedIds)];
      return loggedSessions(leader.dataDir).filter(
        ({ id, timeoutMs }) => !others.includes(id) && timeoutMs !== sharedSessionMs,
      );
    },
  };
}

export async function startChartScene(options: SceneOptions): Promise<ChartScene> {
  const stops: Stops = [];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  try {
    return { ...(await assemble(options, stops)), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
