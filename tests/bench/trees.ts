import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { link, mkdir } from 'node:fs/promises';
import path from 'node:path';
import { builtCheckout } from '../releases/checkout';
import { apacheCliCommand, startMember, type Member, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { startLeader, writeLargeTree } from './large-tree';
import { median } from './median';
import { untilIdle } from './proc';
import { scanHarm } from './tree-harm';
import { openSnapshotMs } from './tree-open';
import { Refused, TreeConsole } from './tree-tasks';

/**
 * Measures search, sizes, ACL summaries, backups and snapshots of a large tree, compared with an earlier release and Apache's
 * `zkCli.sh ls -R`.
 */

export interface TreesBenchOptions {
  readonly nodes: number;
  /** The commit of the earlier release. */
  readonly release: string;
  /** Whether the release and zkCli run too. They take many minutes for each million znodes. */
  readonly peers: boolean;
}

/** The targets are for a tree that our server loads in this time. */
const referenceLoadMs = 2_600;
const aclRounds = 5;
const tasks = {
  name: ["search by name, from the recorder's copy", 3_000],
  value: ['search by value, from the copy', 3_000],
  first: ['its first hit', 500],
  sizes: ['sizes of `/`, from the copy', 2_000],
  copy: ['backup, from the copy', 20_000],
  members: ['backup, from an idle Apache member', 60_000],
  compare: ['upload and compare two backups', 20_000],
  open: ['open a snapshot, until the tree shows', 8_000],
} as const;
type Task = keyof typeof tasks;
type Times = Partial<Record<Task, number | 'refused'>>;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(ms < 10_000 ? 1 : 0)} s`;

class TreesBench {
  readonly now: Times = {};
  readonly released: Times = {};
  readonly others: (readonly [what: string, released: string, now: string, target: string])[] = [];
  private peakMb = 0;
  private longestWaitMs = 0;
  private readonly backups: readonly [string, string];

  constructor(
    private readonly dir: string,
    private readonly nodes: number,
    private readonly checkout: string | null,
  ) {
    this.backups = [path.join(dir, 'a.jsonl.gz'), path.join(dir, 'b.jsonl.gz')];
  }

  private async record(times: Times, task: Task, work: () => Promise<number>): Promise<void> {
    const time = await work().catch((error: unknown) => {
      if (error instanceof Refused) return 'refused' as const;
      throw error;
    });
    times[task] = time;
    const whose = times === this.now ? 'now' : 'released';
    console.error(`${tasks[task][0]}, ${whose}: ${time === 'refused' ? time : seconds(time)}`);
  }

  private async onConsole(
    member: Member,
    source: 'recorder' | 'members',
    times: Times,
    work: (tree: TreeConsole) => Promise<void>,
  ): Promise<void> {
    const tree = await TreeConsole.start(member, source, times === this.now ? undefined : this.checkout!);
    try {
      await untilIdle([member.child.pid, tree.running.child.pid]);
      await work(tree);
      console.error(
        `console: ${tree.peakMb.toFixed(0)} MiB, longest wait ${tree.longestWaitMs.toFixed(0)} ms`,
      );
      if (times !== this.now) return;
      this.peakMb = Math.max(this.peakMb, tree.peakMb);
      this.longestWaitMs = Math.max(this.longestWaitMs, tree.longestWaitMs);
    } finally {
      await tree.running.stop();
    }
  }

  /** Returns a new data folder with this snapshot. Servers add files of their own. */
  private async folderWith(snapshot: string, name: string): Promise<string> {
    const snapDir = path.join(this.dir, `zoodeck-${name}`, 'version-2');
    await mkdir(snapDir, { recursive: true });
    await link(snapshot, path.join(snapDir, path.basename(snapshot)));
    return path.dirname(snapDir);
  }

  private async onLeader(kind: MemberKind, snapshot: string, work: (member: Member) => Promise<void>) {
    const member = await startLeader(kind, await this.folderWith(snapshot, kind), this.nodes);
    try {
      await work(member);
    } finally {
      await member.stop();
      await removeDir(member.dataDir);
    }
  }

  async loadMs(snapshot: string): Promise<number> {
    const dataDir = await this.folderWith(snapshot, 'load');
    const began = performance.now();
    const member = await startMember('zoodeck', { dataDir, readyMs: 900_000 });
    const ms = performance.now() - began;
    await member.kill();
    await member.stop();
    await removeDir(dataDir);
    return ms;
  }

  private async scans(tree: TreeConsole, times: Times): Promise<void> {
    // About a hundred znodes match, evenly spread.
    const digits = '7'.repeat(Math.max(1, String(this.nodes).length - 3));
    await this.record(times, 'name', async () => (await tree.search(`${digits}.x`, 'name')).ms);
    await this.record(times, 'value', async () => {
      const { ms, firstMs } = await tree.search(`${digits},"id"`, 'value');
      times.first = firstMs;
      return ms;
    });
    await this.record(times, 'sizes', () => tree.sizes(this.nodes));
  }

  /** Alternates the two, so that both meet the same machine. */
  private async aclsBesideSizes(tree: TreeConsole): Promise<void> {
    const times = { sizes: [] as number[], acls: [] as number[] };
    for (let round = 0; round < aclRounds; round += 1) {
      times.sizes.push(await tree.sizes(this.nodes));
      times.acls.push(await tree.acls(this.nodes));
    }
    const sizesMs = median(times.sizes);
    const aclsMs = median(times.acls);
    const ratio = aclsMs / sizesMs;
    const what = `summary of the ACLs of \`/\` (${aclsMs.toFixed(0)} ms) to its sizes (${sizesMs.toFixed(0)} ms), from the copy`;
    console.error(what);
    this.others.push([what, '', `${ratio.toFixed(2)} times${ratio > 2 ? ' ✗' : ''}`, '2 times']);
  }

  fromCopy(snapshot: string): Promise<void> {
    return this.onLeader('zoodeck', snapshot, async (member) => {
      await this.onConsole(member, 'recorder', this.now, async (tree) => {
        await this.scans(tree, this.now);
        await this.aclsBesideSizes(tree);
        await this.record(this.now, 'copy', () => tree.backup(this.nodes, this.backups[0]));
      });
      if (this.checkout === null) return;
      await this.onConsole(member, 'members', this.released, (tree) => this.scans(tree, this.released));
    });
  }

  private async backupAndCompare(tree: TreeConsole, times: Times): Promise<void> {
    await this.record(times, 'members', () => tree.backup(this.nodes, this.backups[1]));
    await this.record(times, 'compare', () => tree.compare(this.backups, Math.ceil(this.nodes / 100)));
  }

  fromMembers(snapshot: string): Promise<void> {
    return this.onLeader('apache', snapshot, async (member) => {
      if (this.checkout !== null) {
        await this.onConsole(member, 'members', this.released, (tree) =>
          this.backupAndCompare(tree, this.released),
        );
        this.others.push(['`zkCli.sh ls -R /` on that member', '', seconds(await listMs(member)), '']);
      }
      await this.onConsole(member, 'members', this.now, async (tree) => {
        await this.backupAndCompare(tree, this.now);
        const { p99, znodesPerSecond } = await scanHarm(tree, member);
        const what = `another client's p99 while a busy member is scanned (${znodesPerSecond.toFixed(0)} znodes a second)`;
        this.others.push([what, '', ...p99]);
      });
    });
  }

  async open(snapshot: string): Promise<void> {
    await this.record(this.now, 'open', () => openSnapshotMs(snapshot));
    const limited = (value: number, limit: number, unit: string) =>
      [`${value.toFixed(0)} ${unit}${value > limit ? ' ✗' : ''}`, `${limit} ${unit}`] as const;
    this.others.push(
      ["peak memory of the console's own process", '', ...limited(this.peakMb, 400, 'MiB')],
      ['longest wait of another request', '', ...limited(this.longestWaitMs, 250, 'ms')],
    );
  }
}

async function listMs(member: Member): Promise<number> {
  const [program, ...args] = apacheCliCommand(member.address, ['ls', '-R', '/']);
  const began = performance.now();
  const [code] = (await once(spawn(program, args, { stdio: 'ignore' }), 'exit')) as [number | null];
  if (code !== 0) throw new Error(`zkCli ended with ${code}`);
  return performance.now() - began;
}

function markdown(
  { now, released, others }: TreesBench,
  loadMs: number,
  { nodes, release }: TreesBenchOptions,
) {
  const text = (time: Times[Task]) => (typeof time === 'number' ? seconds(time) : (time ?? ''));
  const rows = Object.entries(tasks).map(([name, [what, referenceMs]]) => {
    const time = now[name as Task];
    const targetMs = (referenceMs * loadMs) / referenceLoadMs;
    const mark = typeof time === 'number' && time <= targetMs ? '' : ' ✗';
    return [what, text(released[name as Task]), text(time) + mark, seconds(targetMs)];
  });
  const head = [`${nodes.toLocaleString('en')} znodes of 100 bytes`, release, 'now', 'target'];
  const load = ['our server loads the tree', '', seconds(loadMs), ''];
  return [head, ['---', '---:', '---:', '---:'], load, ...rows, ...others]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}

export async function benchTrees(options: TreesBenchOptions): Promise<string> {
  const { nodes } = options;
  const checkout = options.peers ? await builtCheckout(options.release) : null;
  const dir = await tempDir('bench-trees');
  try {
    const bench = new TreesBench(dir, nodes, checkout);
    const first = await writeLargeTree(path.join(dir, 'a'), { nodes, variant: 'a' });
    const second = await writeLargeTree(path.join(dir, 'b'), { nodes, variant: 'b' });
    const loadMs = await bench.loadMs(first);
    console.error(`load: ${seconds(loadMs)}`);
    await bench.fromCopy(first);
    await bench.fromMembers(second);
    await bench.open(first);
    return markdown(bench, loadMs, options);
  } finally {
    await removeDir(dir);
  }
}
