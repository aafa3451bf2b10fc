import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';
import { Worker } from 'node:worker_threads';
import { MixedEnsemble, type EnsembleMember } from '../../support/ensemble-members';
import { root, type MemberKind } from '../../support/member';
import { freePorts } from '../../support/ports';
import { StalledCalls } from '../../support/stalled-calls';
import { frames, rampUp, rotated, StormSession, type StormAddress } from '../../support/storm-session';
import { removeDir, tempDir } from '../../support/temp';
import * as pem from '../../support/tls-certificates';
import { cpuMs } from '../proc';
import { BusyReaders, config } from './readers';

export const tickMs = 2_000;
export const sessionTimeoutMs = 20_000;
export const recoveryLimitMs = 45_000;
export const heapMb = 2_048;
export const bystandersPerMember = 20;
export const readingCpuMs = 6_000;

export interface Recovery {
  readonly ms: number;
  /** Further figures. Each name includes its unit. */
  readonly details: Readonly<Record<string, number>>;
}

export interface Harm {
  readonly elections: number;
  readonly expired: number;
  readonly lostConnections: number;
  readonly ruokMs: number;
  /** The longest stall of the process that runs the clients. */
  readonly generatorLagMs: number;
}

interface SessionOptions {
  readonly timeoutMs?: number;
  /** A SetWatches request for each connection, including the first. */
  readonly watches?: Buffer;
  /** Connects to this member without TLS, which shortens the setup. */
  readonly plainAt?: EnsembleMember;
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
export const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`);

/** Rejects if the work takes longer than the limit. */
export async function within<Result>(
  limitMs: number,
  work: Promise<Result>,
  describe: () => string,
): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${describe()} after ${limitMs / 1000} s`)), limitMs).unref();
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}

/** Rejects with the number of successes, unless every client succeeds within the limit. */
export async function allRecover(what: string, clients: readonly Promise<unknown>[]): Promise<void> {
  let count = 0;
  const describe = (): string => `${count} of ${clients.length} clients ${what}`;
  const counted = Promise.allSettled(clients.map((client) => client.then(() => (count += 1))));
  for (const result of await within(recoveryLimitMs, counted, describe))
    if (result.status === 'rejected') throw new Error(`${describe()}: ${(result.reason as Error).message}`);
}

async function tlsLines(home: string): Promise<Record<string, string>> {
  const keyStore = path.join(home, 'member.pem');
  const trustStore = path.join(home, 'ca.pem');
  await writeFile(keyStore, pem.memberPem + pem.memberKey);
  await writeFile(trustStore, pem.caPem);
  return {
    secureClientPortAddress: '127.0.0.1',
    serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'ssl.keyStore.location': keyStore,
    'ssl.trustStore.location': trustStore,
    // Client certificates would add to the load of the generator, which does all clients' handshakes in one thread.
    'ssl.clientAuth': 'none',
  };
}

/** A new ensemble for one storm, with its clients and the observers of harm. */
export class StormScene {
  private readonly sessions: StormSession[] = [];
  private bystanders: StormSession[] = [];
  private survivors: readonly EnsembleMember[] = [];
  private readers: BusyReaders | null = null;
  private probe: Worker | null = null;
  private expectedEpoch: number;
  private readonly lag = monitorEventLoopDelay({ resolution: 50 });
  private isOver = false;

  private constructor(
    private readonly ensemble: MixedEnsemble,
    readonly leader: EnsembleMember,
    private readonly addresses: readonly StormAddress[],
    /** Null unless the storm slows the disk. */
    readonly calls: StalledCalls | null,
  ) {
    this.expectedEpoch = this.epoch();
  }

  static async start(kind: MemberKind, { usesTls = false, slowsDisk = false }): Promise<StormScene> {
    const home = await tempDir('storm');
    const securePorts = usesTls ? await freePorts(3) : [];
    const tls = usesTls ? await tlsLines(home) : null;
    const calls = slowsDisk ? await StalledCalls.create(home) : null;
    const server = kind === 'apache' ? 'apache 3.9' : kind;
    const ensemble = await MixedEnsemble.start({
      kinds: [server, server, server],
      home,
      tickMs,
      heapMb,
      env: calls?.env,
      config: { initLimit: 10, syncLimit: 5, ...tls },
      ...(usesTls && { configOf: (id: number) => ({ secureClientPort: securePorts[id - 1]! }) }),
    });
    // With X25519, a handshake can take three times as long, and the generator cannot keep up.
    const secureContext = createSecureContext({ ca: [], ecdhCurve: 'P-256' });
    const addresses = ensemble.members.map(({ host, port }, index) =>
      usesTls ? { host, port: securePorts[index]!, secureContext } : { host, port },
    );
    return new StormScene(ensemble, await ensemble.leader(), addresses, calls);
  }

  get members(): readonly EnsembleMember[] {
    return this.ensemble.members;
  }

  get followers(): readonly EnsembleMember[] {
    return this.members.filter((member) => member !== this.leader);
  }

  async settled(): Promise<void> {
    await this.ensemble.settled();
  }

  /** Opens a session on the first of these members. */
  async open(
    members: readonly EnsembleMember[],
    { timeoutMs = sessionTimeoutMs, watches, plainAt }: SessionOptions = {},
  ): Promise<StormSession> {
    if (this.isOver) throw new Error('the storm is over');
    const session = new StormSession(
      members.map(({ id, host, port }) => (id === plainAt?.id ? { host, port } : this.addresses[id - 1]!)),
      timeoutMs,
    );
    session.watches = watches ?? null;
    this.sessions.push(session);
    await session.ask(frames.get('/'));
    return session;
  }

  openSpread(count: number, members = this.members): Promise<StormSession[]> {
    return rampUp(count, (index) => this.open(rotated(members, index)));
  }

  /** Gives the JIT compilers of both servers the same work. */
  async warmUp(sessions: number): Promise<void> {
    const owner = await this.open(this.members);
    await owner.ask(frames.createAll([config.path, '/warm'], 'persistent', config.value));
    await rampUp(sessions, async (index) => {
      const session = await this.open(rotated(this.members, index));
      const paths = numbered(`/warm/${index}-`, 10);
      await session.ask(frames.createAll(paths, 'ephemeral'));
      await Promise.all(paths.map((one) => session.ask(frames.get(one, true))));
      await session.ask(frames.set(paths[0]!, config.value));
      // A member may close the connection before its reply. The session then finds itself expired.
      await session.ask(frames.close).catch(() => {});
      session.abandon();
      this.sessions.splice(this.sessions.indexOf(session), 1);
    });
  }

  /** Starts the bystanders and the `ruok` probe, on all members except the one that the storm will kill. */
  async observe(victim?: EnsembleMember): Promise<void> {
    const survivors = this.members.filter((member) => member !== victim);
    this.survivors = survivors;
    this.bystanders = await this.openSpread(bystandersPerMember * survivors.length, survivors);
    const workerData = survivors.map(({ port }) => port);
    this.probe = new Worker(path.join(root, 'tests/bench/storms/ruok-probe.ts'), { workerData });
    await this.slowestRuokMs();
    this.lag.enable();
  }

  async saturate(member: EnsembleMember, count: number): Promise<BusyReaders> {
    this.readers = new BusyReaders(member, count, sessionTimeoutMs);
    await this.readers.started();
    // The JIT compilers adapt to this load first. Counting CPU time gives them the same chance on a busy machine.
    const warmAt = cpuMs(member.pid) + readingCpuMs;
    const endMs = performance.now() + 3 * readingCpuMs;
    while (cpuMs(member.pid) < warmAt && performance.now() < endMs) await sleep(100);
    return this.readers;
  }

  /** One election, and one lost connection for each bystander, are then unavoidable and do not count. */
  async killLeader(): Promise<void> {
    this.expectedEpoch += 1;
    for (const bystander of this.bystanders) bystander.lostConnections -= 1;
    await this.leader.kill();
  }

  /** Reads files, because a member that is stuck answers no four-letter word. */
  private epoch(): number {
    const files = this.members.map(({ dataDir }) => path.join(dataDir, 'version-2/currentEpoch'));
    return Math.max(...files.map((file) => Number(readFileSync(file, 'utf8'))));
  }

  private async slowestRuokMs(): Promise<number> {
    if (this.probe === null) return NaN;
    this.probe.postMessage(null);
    return ((await once(this.probe, 'message')) as [number])[0];
  }

  /** Ends the load, and waits until each living session has a reply or knows that it has expired. */
  async settle(): Promise<void> {
    this.isOver = true;
    await this.readers?.stop();
    const living = this.sessions.filter(({ state }) => state !== 'abandoned');
    const replies = rampUp(living.length, (index) => living[index]!.ask(frames.get('/')).catch(() => {}));
    await within(sessionTimeoutMs, replies, () => 'living sessions have no reply');
  }

  /** An election that has not finished has no epoch yet, so it appears only here. */
  async expectServing(): Promise<void> {
    for (const member of this.survivors)
      await member.serving(2 * tickMs).catch(() => {
        throw new Error(`member ${member.id} ${member.running ? 'does not serve at the end' : 'has exited'}`);
      });
  }

  async harm(): Promise<Harm> {
    const lost = this.bystanders.map(({ lostConnections }) => Math.max(0, lostConnections));
    return {
      elections: Math.max(0, this.epoch() - this.expectedEpoch),
      expired: this.sessions.filter(({ state }) => state === 'expired').length,
      lostConnections: sum(lost) + (this.readers?.totals().lost ?? 0),
      ruokMs: await this.slowestRuokMs(),
      generatorLagMs: this.lag.max / 1e6,
    };
  }

  async stop(): Promise<void> {
    this.isOver = true;
    this.lag.disable();
    for (const session of this.sessions) session.abandon();
    await Promise.all([this.probe?.terminate(), this.readers?.stop(), this.ensemble.stop()]);
    await removeDir(this.ensemble.home);
  }
}
