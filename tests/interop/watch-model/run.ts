import { cpSync, rmSync } from 'node:fs';
import type { WatchedChange, WatchedChangesResponse } from '@/lib/api/saved-watches';
import { watchCovers, watchScopes, type WatchFilter } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import type { ClusterSettings } from '@/lib/config/settings';
import { startRecorders } from '@/lib/services/history/recorder/control';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { startWatches } from '@/lib/services/history/watches/cluster-watches';
import { Random } from '../../sim/random';
import { cluster, startServices, type ServicesHost } from '../../support/console-host';
import { watchesOf, type SentEvent } from '../../support/saved-watches';
import { until } from '../../support/wait';
import { check, type Subject } from './checker';
import { Links } from './links';
import { shownByEvents, shownByRows, type Shown } from './rows';
import { RandomWriter, type TrueChange } from './writes';

/**
 * One seed: rounds of random writes, with and without a failure. Each round is checked before the next one, so that a
 * later gap cannot cover its mistakes.
 */

export const failures = ['connection', 'expiry', 'election', 'restart', 'crash'] as const;
export type Failure = (typeof failures)[number];

export interface ModelMembers {
  readonly ports: readonly number[];
  /** Set if the console runs a recorder. */
  readonly quorumPorts: readonly number[] | null;
  readonly hasRecursiveWatches: boolean;
  readonly connect: () => ZooKeeperClient;
  /** Resolves when another member leads. */
  readonly elect?: () => Promise<void>;
  /** Resolves when all members serve. */
  readonly allServing?: () => Promise<void>;
}

export interface ModelResult {
  readonly faults: readonly string[];
  /** The share of plain changes that have their own row, in the rounds without a failure. */
  readonly ownShare: number;
}

interface Watch {
  readonly filter: WatchFilter;
  /** The rows that were read so far, oldest first, and the id up to which they are complete. */
  loaded?: { readonly rows: readonly WatchedChange[]; readonly position: number };
  /** The modes that were in effect, each from and before an index of the truth. */
  readonly spans: { readonly filter: WatchFilter; readonly from: number; to: number }[];
}

const stepsPerRound = 20;
const me = watchesOf('main');

/** Reads only the new rows, as a script that polls does. */
async function rowsOf(watch: Watch): Promise<readonly WatchedChange[]> {
  const { rows = [], position = 0 } = watch.loaded ?? {};
  const query = { watch: watch.filter.path, after: position, limit: 200 };
  const pages: WatchedChangesResponse[] = [await me.page(query)];
  while (pages.at(-1)!.next !== null) pages.push(await me.page({ ...query, before: pages.at(-1)!.next! }));
  const added = pages.flatMap(({ changes }) => changes).toReversed();
  watch.loaded = { rows: [...rows, ...added], position: pages[0]!.position };
  return watch.loaded.rows;
}

class ModelRun {
  private readonly random: Random;
  private readonly base: string;
  private readonly writer: RandomWriter;
  private readonly links = new Links();
  private readonly watches = new Map<string, Watch>();
  private readonly script: Watch;
  private stream: Awaited<ReturnType<typeof me.openChanges>> | null = null;
  private readonly streamed: SentEvent[] = [];
  private settings!: ClusterSettings;
  private host: ServicesHost | null = null;
  private readonly calm = new Set<TrueChange>();
  private readonly counts = { plain: 0, own: 0 };

  constructor(
    seed: number,
    private readonly members: ModelMembers,
    private readonly waitMaxMs: number,
  ) {
    this.random = new Random(seed);
    this.base = `/seed-${seed}${members.quorumPorts === null ? '' : '-recorded'}`;
    this.writer = new RandomWriter(this.base, new Random(seed + 1_000_000), members.connect);
    this.script = { filter: this.anyFilter(['a', 'a/x']), spans: [] };
  }

  async run(chosen: readonly Failure[]): Promise<ModelResult> {
    const { random, writer } = this;
    await writer.start();
    await this.configure();
    this.start();
    await this.save({ path: `${this.base}/a`, mode: 'subtree' });
    for (const places of [['a/x', 'a/y/p'], ['b'], ['b/x', 'b/y/q']]) await this.save(this.anyFilter(places));
    await this.openStream();
    this.script.spans.push({ filter: this.script.filter, from: writer.truth.length, to: Infinity });
    const edit = () => Promise.all([this.editWatch(), writer.write(stepsPerRound)]);
    const rounds = [...chosen.map((failure) => () => this.fail(failure)), edit, edit];
    let faults = await this.round(() => writer.write(2 * stepsPerRound), true);
    for (const work of random.shuffled(rounds)) {
      if (faults.length === 0) faults = await this.round(work, false);
      // The console ends a removed watch in the background, which can cause a short gap in another one.
      if (faults.length === 0) faults = await this.round(() => writer.write(stepsPerRound), work !== edit);
    }
    // A page that opens now gets other rows, because the writes of busy znodes are merged later.
    for (const watch of this.watches.values()) delete watch.loaded;
    if (faults.length === 0) faults = await this.round(() => Promise.resolve(), false);
    return { faults, ownShare: this.counts.own / this.counts.plain };
  }

  async stop(): Promise<void> {
    this.stream?.close();
    await this.host?.stop();
    await Promise.all([this.links.stop(), this.writer.close()]);
  }

  private async configure(): Promise<void> {
    const { ports, quorumPorts } = this.members;
    const linked = (all: readonly number[]) => Promise.all(all.map((port) => this.links.to(port)));
    const quorum = (await linked(quorumPorts ?? [])).map((port) => ({ host: '127.0.0.1', port }));
    const history = { ...defaultHistorySettings, quorum, recorder: quorumPorts === null ? null : true };
    this.settings = cluster('main', await linked(ports), { history, sessionTimeoutMs: 10_000 });
  }

  private start(dataDir?: string): void {
    this.host = startServices([this.settings], dataDir);
    startRecorders();
    startWatches();
  }

  // --- watches ------------------------------------------------------------------------------------------------------

  private anyFilter(places: readonly string[]): WatchFilter {
    const path = `${this.base}/${this.random.pick(places)}`.replace(/\/$/, '');
    return { path, mode: this.random.pick([...watchScopes, 'subtree']) };
  }

  private async save(filter: WatchFilter): Promise<void> {
    const { truth } = this.writer;
    const spans = this.watches.get(filter.path)?.spans ?? [];
    const last = spans.at(-1);
    // A change that is not yet recorded may already be outside the new mode.
    if (last !== undefined) last.to = truth.length;
    this.watches.set(filter.path, { filter, spans });
    await me.add({ path: filter.path, mode: filter.mode });
    spans.push({ filter, from: truth.length, to: Infinity });
  }

  /** The subtree of `a` stays, so that one watch has a long history. */
  private async editWatch(): Promise<void> {
    const filter = this.anyFilter(['', '', 'b', 'b', 'b/x', 'a/x', 'a/z']);
    if (!this.watches.has(filter.path) || this.random.chance(0.5)) return this.save(filter);
    this.watches.delete(filter.path);
    await me.remove(filter.path);
  }

  private async openStream(): Promise<void> {
    const lastId = this.streamed.findLast(({ id }) => id !== undefined)?.id;
    const { path, mode } = this.script.filter;
    const query = new URLSearchParams({ path, mode }).toString();
    this.stream = await me.openChanges(query, lastId === undefined ? {} : { 'last-event-id': lastId });
    await this.stream.untilCount('ready', 1);
    await until('the stream is active', () => {
      const states = this.stream!.all().findLast(({ name }) => name === 'ready' || name === 'state');
      return states!.data.watches[0].state === 'active' || undefined;
    });
  }

  private closeStream(): void {
    this.streamed.push(...(this.stream?.all() ?? []));
    this.stream?.close();
    this.stream = null;
  }

  // --- failures -----------------------------------------------------------------------------------------------------

  /** Each failure begins while the console still reads, and ends while the writes continue. */
  private async fail(failure: Failure): Promise<void> {
    const { random, writer, links, members } = this;
    await writer.write(random.int(1, 10));
    if (random.chance(0.5)) this.closeStream();
    if (failure === 'election') {
      await members.elect!();
      await until('the writer has reconnected', () => writer.sync().then(() => true));
    } else if (failure === 'restart' || failure === 'crash') await this.restart(failure === 'crash');
    else {
      links.down();
      if (failure === 'expiry') await links.expireSessions(members.ports[0]!);
      await writer.write(stepsPerRound);
      links.up(random.chance(0.5) ? random.int(3, 30) : Infinity);
    }
    await writer.write(stepsPerRound);
    await this.writeUntilActive();
    // The second cut may just have happened, and must not happen later.
    links.up();
    await this.writeUntilActive();
    await Promise.all([members.allServing?.(), this.stream ?? this.openStream()]);
  }

  private async writeUntilActive(): Promise<void> {
    await until('the watches are active', async () => {
      await this.writer.write(1);
      await this.writer.sync();
      return (await me.list()).watches.every(({ state }) => state === 'active') || undefined;
    });
  }

  /** A copy of the open files is what a killed console leaves. */
  private async restart(isCrash: boolean): Promise<void> {
    const host = this.host!;
    const keptAs = `${host.dataDir}+`;
    this.closeStream();
    this.host = null;
    if (isCrash) cpSync(host.dataDir, keptAs, { recursive: true });
    try {
      await Promise.all([host.stop(isCrash ? undefined : { keptAs }), this.writer.write(stepsPerRound)]);
    } catch (error) {
      rmSync(keptAs, { recursive: true, force: true });
      throw error;
    }
    this.start(keptAs);
  }

  // --- checks -------------------------------------------------------------------------------------------------------

  private subjectOf({ filter, spans }: Watch): Subject {
    const { hasRecursiveWatches, quorumPorts } = this.members;
    const isDue = (change: TrueChange): boolean =>
      spans.some(
        (span) =>
          change.index >= span.from &&
          change.index < span.to &&
          (span.filter === filter || watchCovers(span.filter, change)),
      );
    const countsSteps = quorumPorts === null && hasRecursiveWatches && filter.mode === 'subtree';
    const isCalm = (change: TrueChange): boolean => this.calm.has(change);
    return { filter, isDue, isCalm, isOneTime: quorumPorts === null && !countsSteps, countsSteps };
  }

  private async verdicts() {
    const shown: [Watch, Shown][] = [];
    for (const watch of this.watches.values()) shown.push([watch, shownByRows(await rowsOf(watch))]);
    shown.push([this.script, shownByEvents([...this.streamed, ...this.stream!.all()])]);
    return shown.map(([watch, rows]) => {
      const name = `${watch === this.script ? 'stream' : 'watch'} ${watch.filter.mode} ${watch.filter.path}`;
      const { faults, own } = check(this.subjectOf(watch), this.writer.truth, rows);
      return { watch, own, faults: faults.map((fault) => `${fault} (${name})`) };
    });
  }

  /** Returns what is still wrong when the console has had time to record the round. */
  private async round(work: () => Promise<unknown>, isCalm: boolean): Promise<string[]> {
    const from = this.writer.truth.length;
    await work();
    const calm = isCalm ? this.writer.truth.slice(from) : [];
    for (const change of calm) this.calm.add(change);
    const endMs = performance.now() + this.waitMaxMs;
    const verdicts = await until('the round is checked', async () => {
      const isLast = performance.now() > endMs;
      // This only skips the wait for the next timer. After a failure, the console must catch up by itself.
      if (isCalm) await clusterRecorder(this.settings).catchUp({ stats: [] });
      const all = await this.verdicts();
      return isLast || all.every(({ faults }) => faults.length === 0) ? all : undefined;
    });
    const changes = calm.filter(({ isPlain }) => isPlain);
    for (const { watch, own } of verdicts)
      for (const change of changes.filter((one) => watchCovers(watch.filter, one))) {
        this.counts.plain += 1;
        this.counts.own += Number(own.has(change));
      }
    return verdicts.flatMap(({ faults }) => faults);
  }
}

export async function runModel(
  seed: number,
  members: ModelMembers,
  chosen: readonly Failure[],
  waitMaxMs = 30_000,
): Promise<ModelResult> {
  const run = new ModelRun(seed, members, waitMaxMs);
  try {
    return await run.run(chosen);
  } finally {
    await run.stop();
  }
}
