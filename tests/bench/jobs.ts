import path from 'node:path';
import type { JobRequest } from '@/lib/api/jobs';
import { runToEnd } from '../support/child';
import { apacheCliCommand, startMember, type Member } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { uploaded } from './console-backups';
import { checkTree, createTree, timeJob, writeBackup, type TimedJob } from './job-tasks';
import { TreeConsole } from './tree-tasks';

/** Measures the console's jobs on one idle Apache member, beside a plain client and zkCli. The times include the plan. */

export interface JobsOptions {
  readonly nodes: number;
  /** Whether to measure `zkCli.sh deleteall`. */
  readonly peers: boolean;
}

const hourMs = 3_600_000;
const warmUpNodes = 200_000;
const otherEveryMs = 200;

async function deleteAll({ address, port }: Member, root: string): Promise<number> {
  const [program, ...args] = apacheCliCommand(address, ['deleteall', root]);
  const began = performance.now();
  // zkCli.sh does not have the flags that make the tests' short-lived JVMs start faster.
  await runToEnd(
    program,
    args.filter((arg) => !arg.startsWith('-X')),
    { timeoutMs: hourMs },
  );
  const seconds = (performance.now() - began) / 1_000;
  await checkTree(port, root, 0);
  return seconds;
}

async function measure(member: Member, file: string, { nodes, peers }: JobsOptions): Promise<string[]> {
  const rows: string[] = [];
  const note = (task: string, seconds: number, plan = '', ratio = ''): void => {
    rows.push(`| ${task} | ${seconds.toFixed(1)} | ${plan} | ${ratio} |`);
    console.error(rows.at(-1));
  };
  // The first tree lets Java compile the member's code.
  await createTree(member.port, '/first', peers ? nodes : Math.min(nodes, warmUpNodes));
  const plain = await createTree(member.port, '/m', nodes);
  note('a plain client creates them, in transactions of 1,000', plain);
  const cli = peers ? await deleteAll(member, '/first') : null;
  if (cli !== null) note('`zkCli.sh deleteall`', cli);
  const tree = await TreeConsole.start(member, 'members');
  const job = async (
    request: () => JobRequest | Promise<JobRequest>,
    confirm?: string,
  ): Promise<TimedJob> => {
    let timed!: TimedJob;
    await tree.timed(async () => void (timed = await timeJob(tree.ask, request, confirm)), otherEveryMs);
    console.error(`so far: ${tree.peakMb.toFixed(0)} MiB, ${tree.longestWaitMs.toFixed(0)} ms`);
    return timed;
  };
  const noteCreated = async (
    task: string,
    root: string,
    { seconds, planSeconds }: TimedJob,
  ): Promise<void> => {
    await checkTree(member.port, root, nodes);
    note(task, seconds, planSeconds.toFixed(1), `${(seconds / plain).toFixed(1)} × the plain client`);
  };
  try {
    const from = { cluster: 'bench', paths: ['/m'] };
    await noteCreated(
      'copy',
      '/copy',
      await job(() => ({ kind: 'copyTree', from, to: '/copy', into: false })),
    );
    const { view, seconds, planSeconds } = await job(
      () => ({ kind: 'deleteTree', paths: ['/copy'] }),
      'copy',
    );
    await checkTree(member.port, '/copy', 0);
    const hasUndo = view.undo.kept === 'all';
    const ratio = cli === null ? '' : `${(seconds / cli).toFixed(2)} × \`deleteall\``;
    note(
      `delete, ${hasUndo ? 'with undo kept' : 'too large for an undo'}`,
      seconds,
      planSeconds.toFixed(1),
      ratio,
    );
    if (hasUndo)
      await noteCreated(
        'undo of the deletion',
        '/copy',
        await job(() => ({ kind: 'restore', job: view.id })),
      );
    await writeBackup(file, nodes);
    const restore = async (): Promise<JobRequest> => {
      const upload = await uploaded(tree.ask, file);
      return { kind: 'import', path: '/restored', upload, overwrite: true, prune: false, keepTop: false };
    };
    await noteCreated('upload and restore a backup', '/restored', await job(restore));
    const move: JobRequest = {
      kind: 'moveTree',
      from: { ...from, paths: ['/restored'] },
      to: '/moved',
      into: false,
    };
    const moved = await job(() => move, 'restored');
    await checkTree(member.port, '/restored', 0);
    await noteCreated('move', '/moved', moved);
    await noteCreated(
      'undo of the move',
      '/restored',
      await job(() => ({ kind: 'restore', job: moved.view.id })),
    );
    const { peakMb, longestWaitMs } = tree;
    return [
      ...rows,
      '',
      `The console's peak memory: ${peakMb.toFixed(0)} MiB. The longest wait of another request: ${longestWaitMs.toFixed(0)} ms.`,
    ];
  } finally {
    await tree.running.stop();
  }
}

export async function benchLargeJobs(options: JobsOptions): Promise<string> {
  const dir = await tempDir('bench-jobs');
  const member = await startMember('apache', { heapMb: 1_000 + Math.ceil(options.nodes / 300) });
  try {
    return [
      `| ${options.nodes.toLocaleString('en')} znodes of 100 B | time (s) | of which the plan | ratio |`,
      '| --- | ---: | ---: | ---: |',
      ...(await measure(member, path.join(dir, 'backup.jsonl.gz'), options)),
    ].join('\n');
  } finally {
    await member.stop();
    await removeDir(dir);
  }
}
