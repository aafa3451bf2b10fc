import { setTimeout as sleep } from 'node:timers/promises';
import { openAcl } from '@/lib/protocol/data';
import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import { HistoryReader } from '@/lib/data/history/reader';
import { HistoryWriter } from '@/lib/data/history/writer';
import type { MixedEnsemble } from '../support/ensemble-members';
import { fourLetter } from '../support/four-letter';
import { startMember, type MemberKind } from '../support/member';
import { TestRecorder } from '../support/recorder';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { startThree } from './ensemble';
import { LoadConnection } from './load-connection';
import { bootstrapMean, median } from './median';
import { fill } from './memory';
import { cpuMs, peakResidentMb, residentMb, untilIdle } from './proc';
import { createTemplate, multiTemplate, plainCreate } from './requests';
import { sendAll } from './throughput';

/**
 * Measures the recorder's capacity and cost, in a separate table. It follows members of both kinds, which are measured
 * alternately with and without it.
 */

export const recorderFigures = ['flood', 'tree', 'question'] as const;
export type RecorderFigure = (typeof recorderFigures)[number];

export interface RecorderBenchOptions {
  readonly kinds: readonly MemberKind[];
  readonly figures: readonly RecorderFigure[];
  readonly seconds: number;
  readonly nodes: number;
  readonly pairs: number;
  readonly changes: number;
  readonly history: number;
}

interface Row {
  readonly what: string;
  readonly kind: MemberKind | null;
  readonly value: string;
}

const partsOfMulti = 100;
const written = 10_000;
const connections = 4;
const turnMs = 10;
/** The limit on unanswered transactions. More would mean that the members cannot keep up. */
const waitingMax = 40;
const heapMb = 3_000;

/** Sends transactions of 100 changes at the requested rate, or as fast as the members can take them. */
class Flood {
  private readonly startedMs = performance.now();
  private readonly timer: NodeJS.Timeout;
  private sent = 0;
  private skipped = 0;
  private readonly template = multiTemplate('setData', '/r/n', partsOfMulti, Buffer.alloc(100, 'v'), written);

  private constructor(
    private readonly all: readonly LoadConnection[],
    perSecond: number,
  ) {
    this.timer = setInterval(() => {
      const due = Math.floor(((performance.now() - this.startedMs) * perSecond) / 1000 / partsOfMulti);
      while (this.sent + this.skipped < due) this.send();
    }, turnMs);
  }

  static async start(port: number, perSecond: number): Promise<Flood> {
    const all = await Promise.all(Array.from({ length: connections }, () => LoadConnection.open(port)));
    return new Flood(all, perSecond);
  }

  private send(): void {
    if (this.sent - this.answered >= waitingMax) return void (this.skipped += 1);
    const { sent } = this;
    this.all[sent % connections]!.start(() => this.template, 1, sent, sent + 1);
    this.sent += 1;
  }

  private get answered(): number {
    return this.all.reduce((sum, { completed }) => sum + completed, 0);
  }

  /** Changes that the members acknowledged. */
  get changes(): number {
    return this.answered * partsOfMulti;
  }

  async stop(): Promise<void> {
    clearInterval(this.timer);
    for (const connection of this.all) {
      await connection.stop();
      connection.close();
    }
  }
}

async function withRecorder<Result>(
  ensemble: MixedEnsemble,
  measure: (recorder: TestRecorder) => Promise<Result>,
): Promise<Result> {
  const folder = await tempDir('bench-recorder');
  // The benchmark disconnects and reconnects the recorder repeatedly, and each time may cost a snapshot.
  const recorder = new TestRecorder(folder, { firstPauseMs: 0 });
  try {
    recorder.start();
    recorder.follow(...ensemble.members);
    await recorder.reached(0n, 600_000);
    return await measure(recorder);
  } finally {
    await recorder.stop();
    await ensemble.stop();
    await removeDir(folder);
  }
}

const zxidOf = async (port: number): Promise<bigint> =>
  BigInt(/^Zxid: (0x[0-9a-f]+)$/m.exec(await fourLetter(port, 'srvr'))![1]!);

async function benchFlood(kind: MemberKind, options: RecorderBenchOptions): Promise<Row[]> {
  const ensemble = await startThree(kind, heapMb);
  return withRecorder(ensemble, async (recorder) => {
    const leader = await ensemble.leader();
    const first = await LoadConnection.open(leader.port);
    await sendAll(first, plainCreate('/r'), 1);
    await sendAll(first, createTemplate('/r/n', Buffer.alloc(100)), written);
    first.close();
    await recorder.reached(await zxidOf(leader.port));
    const flood = await Flood.start(leader.port, options.changes);
    const startedMs = performance.now();
    await sleep(options.seconds * 1_000);
    const reached = (flood.changes * 1_000) / (performance.now() - startedMs);
    await flood.stop();
    const endedMs = performance.now();
    await recorder.reached(await zxidOf(leader.port), 600_000);
    const lagMs = performance.now() - endedMs;
    const found = recorder.changes({ path: '/r', scope: 'below', kinds: ['set'] }, false);
    const kept = found.reduce((sum, { thinned }) => sum + thinned + 1, 0);
    const peak = peakResidentMb(recorder.pid);
    const left = recorder.output.match(/is disconnecting from the leader/g)?.length ?? 0;
    const cost = await leaderCost(recorder, ensemble, options);
    const what = `${options.changes.toLocaleString('en')} changes a second asked for, in transactions of ${partsOfMulti}, for ${options.seconds} s`;
    return [
      { what: `${what}: made a second`, value: Math.round(reached).toLocaleString('en') },
      { what: 'of these, missing in the history', value: String(flood.changes - kept) },
      { what: 'times that the recorder left the leader', value: String(left) },
      { what: 'the recorder has the last one after', value: `${lagMs.toFixed(0)} ms` },
      { what: 'most memory of the recorder', value: `${peak.toFixed(0)} MiB` },
      { what: 'more processor time of the leader for a change (95 % interval)', value: cost },
    ].map((row) => ({ ...row, kind }));
  });
}

/** Measures pairs of short windows at reduced load, so that the leader has spare capacity. */
async function leaderCost(
  recorder: TestRecorder,
  ensemble: MixedEnsemble,
  options: RecorderBenchOptions,
): Promise<string> {
  const leader = await ensemble.leader();
  const flood = await Flood.start(leader.port, options.changes / 5);
  const windowMs = 3_000;
  const window = async (): Promise<number> => {
    const before = { cpu: cpuMs(leader.pid), changes: flood.changes };
    await sleep(windowMs);
    return (cpuMs(leader.pid) - before.cpu) / (flood.changes - before.changes);
  };
  const shares: number[] = [];
  await sleep(windowMs);
  for (let pair = 0; pair < options.pairs; pair += 1) {
    const withIt = await window();
    recorder.follow();
    await until('it left', () => (recorder.status?.phase === 'waiting' ? true : undefined));
    const without = await window();
    recorder.follow(...ensemble.members);
    await until('it has caught up', () => (recorder.status?.phase === 'level' ? true : undefined));
    const after = await window();
    shares.push((withIt + after) / 2 / without - 1);
  }
  await flood.stop();
  const { mean, low, high } = bootstrapMean(shares);
  const percent = (share: number): string => (share * 100).toFixed(1);
  return `${percent(mean)} % (${percent(low)} … ${percent(high)})`;
}

/**
 * With a large tree: the recorder's memory compared with a server that has the same tree, and how soon it catches up
 * after a restart.
 */
async function benchTree(kind: MemberKind, { nodes }: RecorderBenchOptions): Promise<Row[]> {
  const ensemble = await startThree(kind, heapMb);
  const alone = await startMember('zoodeck', { flags: [], heapMb });
  const empty = residentMb(alone.child.pid);
  await fill(alone.port, nodes);
  await alone.halt();
  await alone.restart();
  const tree = residentMb(alone.child.pid);
  await alone.stop();
  const leader = await ensemble.leader();
  await fill(leader.port, nodes);
  return withRecorder(ensemble, async (recorder) => {
    await untilIdle([recorder.pid]);
    const memory = residentMb(recorder.pid);
    await recorder.stop();
    const connection = await LoadConnection.open(leader.port);
    await sendAll(connection, createTemplate('/m/x', Buffer.alloc(100)), 400);
    connection.close();
    const zxid = await zxidOf(leader.port);
    const startedMs = performance.now();
    recorder.start();
    recorder.follow(...ensemble.members);
    await recorder.reached(zxid, 600_000);
    const catchUpMs = performance.now() - startedMs;
    await untilIdle([recorder.pid]);
    const again = residentMb(recorder.pid);
    const label = nodes.toLocaleString('en');
    const mib = (value: number): string => `${value.toFixed(0)} MiB`;
    return [
      {
        what: `${label} znodes: a server with this tree alone (an empty one)`,
        value: `${mib(tree)} (${mib(empty)})`,
      },
      {
        what: 'the recorder, after it got the tree / after a restart',
        value: `${mib(memory)} / ${mib(again)}`,
      },
      { what: 'level after a restart', value: `${(catchUpMs / 1_000).toFixed(1)} s` },
    ].map((row) => ({ ...row, kind }));
  });
}

const image = (zxid: bigint, data: Buffer): ZnodeImage => ({
  data,
  acl: openAcl,
  stat: {
    czxid: 1n,
    mzxid: zxid,
    ctime: 1n,
    mtime: 1n,
    pzxid: 1n,
    ephemeralOwner: 0n,
    version: 1,
    cversion: 0,
    aversion: 0,
    dataLength: data.length,
    numChildren: 0,
  },
});

/**
 * Looks up one path among many recorded changes: times the first query of a new reader, and the median of further
 * queries.
 */
async function benchQuestion({ history }: RecorderBenchOptions): Promise<Row[]> {
  const folder = await tempDir('bench-history');
  try {
    const startMs = Date.now();
    const writer = new HistoryWriter(folder, { days: 30, bytes: 1e12 });
    const data = Buffer.alloc(100, 'd');
    for (let index = 0; index < history; index += 1) {
      const zxid = BigInt(index + 2);
      const facts = { path: `/shop/${index % 977}/order-${index >> 2}`, atMs: startMs, zxid, session: 5n };
      const change: ChangeDraft = {
        ...facts,
        kind: 'set',
        sinceMs: null,
        before: image(zxid - 1n, data),
        after: image(zxid, data),
      };
      writer.add(change);
      if (writer.isLarge) writer.flush(zxid);
      if (index % 1_000_000 === 0) writer.maintain();
    }
    writer.flush(BigInt(history + 1));
    writer.close();
    const writeMs = Date.now() - startMs;
    const reader = new HistoryReader(folder);
    const times = Array.from({ length: 11 }, (_, turn) => {
      const index = Math.floor((history * (turn + 0.5)) / 11);
      const beganMs = performance.now();
      const found = [...reader.find({ path: `/shop/${index % 977}/order-${index >> 2}` })].flat();
      found[0]!.images();
      return performance.now() - beganMs;
    });
    const bytes = reader.kept()!.bytes / history;
    reader.close();
    const label = history.toLocaleString('en');
    return [
      {
        what: `one path among ${label} recorded changes: first / median`,
        value: `${times[0]!.toFixed(0)} / ${median(times.slice(1)).toFixed(0)} ms`,
      },
      {
        what: 'these changes: written a second, bytes each',
        value: `${Math.round((history * 1_000) / writeMs).toLocaleString('en')}, ${bytes.toFixed(0)}`,
      },
    ].map((row) => ({ ...row, kind: null }));
  } finally {
    await removeDir(folder);
  }
}

export async function benchRecorder(options: RecorderBenchOptions): Promise<string> {
  const { kinds, figures } = options;
  const rows: Row[] = [];
  const add = (found: readonly Row[]): void => {
    for (const { what, kind, value } of found) console.error(`${kind ?? 'recorder'}: ${what}: ${value}`);
    rows.push(...found);
  };
  if (figures.includes('question')) add(await benchQuestion(options));
  for (const kind of kinds) {
    if (figures.includes('flood')) add(await benchFlood(kind, options));
    if (figures.includes('tree')) add(await benchTree(kind, options));
  }
  const names = [...new Set(rows.map(({ what }) => what))];
  const cell = (what: string, kind: MemberKind): string =>
    rows.find((row) => row.what === what && (row.kind ?? kind) === kind)?.value ?? '';
  return [
    `| recorder behind | ${kinds.join(' | ')} |`,
    `| --- | ${kinds.map(() => '---: |').join(' ')}`,
    ...names.map((what) => `| ${what} | ${kinds.map((kind) => cell(what, kind)).join(' | ')} |`),
  ].join('\n');
}
