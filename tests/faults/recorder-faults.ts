import { setTimeout as sleep } from 'node:timers/promises';
import type { RecorderView } from '@/lib/api/recorder';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { RecorderScene } from './recorder-scene';

/**
 * `npm run faults -- --recorder`: three Apache members with a small heap take the same writes without a recorder, and with one that has
 * each fault. Every run has a new ensemble. The figures are the leader's own: `mntr` and the log of its garbage collector.
 */

const heapMb = 160;
const znodes = 900;
const value = Buffer.alloc(20_000, 'v');
const writesPerSecond = 75;
const waitingMax = 50;
const loadSeconds = 60;
const slowBytesPerSecond = 300_000;

interface Fault {
  /** Runs before the load, and has started the recorder when it returns. */
  prepare(scene: RecorderScene): Promise<void>;
  /** Checks the status that each recorder must report. */
  reports(view: RecorderView, scene: RecorderScene): boolean;
}

const isCaughtUp = ({ state }: RecorderView): boolean => state === 'level';

const faults = {
  forwarders: {
    async prepare(scene) {
      await scene.addConsole(await scene.forwarders());
      await scene.record();
    },
    reports: isCaughtUp,
  },
  twoConsoles: {
    async prepare(scene) {
      await scene.addConsole({});
      await scene.addConsole({});
      await scene.record();
    },
    reports: isCaughtUp,
  },
  slowLink: {
    async prepare(scene) {
      await scene.addConsole(await scene.forwarders());
      await scene.record();
      await scene.untilCaughtUp();
      scene.bytesPerSecond = slowBytesPerSecond;
    },
    reports: ({ pause }) => pause?.cause === 'slowLink',
  },
  slowSnapshot: {
    async prepare(scene) {
      scene.bytesPerSecond = slowBytesPerSecond;
      await scene.addConsole(await scene.forwarders());
      await scene.record();
    },
    reports: ({ pause }) => pause?.cause === 'slowLink',
  },
  fullDisk: {
    async prepare(scene) {
      await scene.addConsole({}, 10);
      await scene.record();
    },
    reports: ({ pause }) => pause?.cause === 'snapshots',
  },
  silentKdc: {
    async prepare(scene) {
      await scene.addConsole({ ...(await scene.forwarders()), ...(await scene.silentKdc()) });
      await scene.record();
    },
    reports: ({ reason }, { connections }) => connections === 0 && /no KDC/.test(reason ?? ''),
  },
} satisfies Record<string, Fault>;

export type RecorderFaultName = keyof typeof faults;
export const recorderFaultNames = Object.keys(faults) as RecorderFaultName[];

/** Returns the acknowledged writes per second. Skips writes that are due while too many are pending. */
async function load(client: ZooKeeperClient): Promise<number> {
  const beganMs = performance.now();
  let waiting = 0;
  let acknowledged = 0;
  for (let index = 0; index < loadSeconds * writesPerSecond; index += 1) {
    const earlyMs = beganMs + (index * 1000) / writesPerSecond - performance.now();
    if (earlyMs > 0) await sleep(earlyMs);
    if (waiting >= waitingMax) continue;
    waiting += 1;
    void client
      .setData(`/n${index % znodes}`, value, -1)
      .then(() => (acknowledged += 1), String)
      .finally(() => (waiting -= 1));
  }
  return (acknowledged * 1000) / (performance.now() - beganMs);
}

async function leaderFigures(leader: EnsembleMember) {
  const mntr = await leader.word('mntr');
  const most = (text: string, pattern: RegExp): number =>
    Math.max(0, ...[...text.matchAll(pattern)].map((match) => Number(match[1])));
  const output = leader.output();
  return {
    // Apache does not sample it while it sends a snapshot.
    queuedPackets: most(mntr, /^zk_max_\d+_learner_handler_qp_size\s+(\d+)/gm),
    snapshots: most(mntr, /^zk_snap_count\s+(\d+)/gm),
    heapAfterGcMb: most(output, /Pause .*->(\d+)M/g),
    fullGcs: output.match(/Pause Full/g)?.length ?? 0,
  };
}

async function measure(fault: Fault | null) {
  const kinds = ['apache', 'apache', 'apache'] as const;
  const ensemble = await MixedEnsemble.start({ kinds, heapMb, isSteady: true, properties: ['-Xlog:gc'] });
  const scene = new RecorderScene(ensemble);
  try {
    const leader = await ensemble.leader();
    const client = ensemble.client([leader.id]);
    for (let index = 0; index < znodes; index += 1)
      await client.create(`/n${index}`, value, openAcl, 'persistent');
    const before = await leaderFigures(leader);
    await fault?.prepare(scene);
    const writes = await load(client);
    const after = await leaderFigures(leader);
    const views = await scene.views();
    return {
      ...after,
      writes,
      views,
      snapshots: after.snapshots - before.snapshots,
      isReported: views.every((view) => fault?.reports(view, scene)),
    };
  } finally {
    await scene.stop().finally(() => ensemble.stop());
  }
}

type Figures = Awaited<ReturnType<typeof measure>>;

function failuresOf(found: Figures, without: Figures): string[] {
  const checks: [boolean, string][] = [
    [found.writes >= without.writes * 0.95, 'more than 5 % fewer writes'],
    [found.fullGcs <= without.fullGcs + 2, 'more full collections'],
    [found.queuedPackets <= writesPerSecond * 35, 'more than 35 s of writes queued'],
    [found.heapAfterGcMb <= without.heapAfterGcMb + 40, 'over 40 MB more heap'],
    [found.snapshots <= 2, 'more than 2 snapshots'],
    [found.isReported, `unexpected status ${JSON.stringify(found.views)}`],
  ];
  return checks.flatMap(([isMet, failure]) => (isMet ? [] : [failure]));
}

function row(
  name: string,
  { writes, queuedPackets, heapAfterGcMb, fullGcs, snapshots, views }: Figures,
): string {
  const states = views.map(({ state, pause }) => (pause === null ? state : `${state} (${pause.cause})`));
  const cells = [
    name,
    writes.toFixed(1),
    queuedPackets,
    heapAfterGcMb,
    fullGcs,
    snapshots,
    states.join(', '),
  ];
  return `| ${cells.join(' | ')} |`;
}

/** Prints a table. False if a recorder harmed the ensemble, or did not report its fault. */
export async function compareRecorderFaults(names: readonly RecorderFaultName[]): Promise<boolean> {
  console.log(
    '| fault | writes a second | longest queue | most heap after a GC (MB) | full GCs | snapshots | recorder |',
  );
  const without = await measure(null);
  console.log(row('no recorder', without));
  const failures: string[] = [];
  for (const name of names) {
    const found = await measure(faults[name]);
    console.log(row(name, found));
    failures.push(...failuresOf(found, without).map((failure) => `${name}: ${failure}`));
  }
  console.log(failures.length === 0 ? 'no recorder harmed the ensemble' : failures.join('\n'));
  return failures.length === 0;
}
