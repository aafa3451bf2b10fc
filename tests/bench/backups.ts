import path from 'node:path';
import { runZkData, type ToolRun } from '../support/big-log';
import { mntr } from '../support/four-letter';
import { startMember, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { apacheHeapMb, fill } from './memory';

/** Measures the time and memory that zkData needs to back up and restore a large tree. The results get their own table. */

const heapMb = 64;

async function succeed(...args: readonly string[]): Promise<ToolRun> {
  const run = await runZkData(args, heapMb);
  if (run.code !== 0) throw new Error(`zkData ${args[0]} ended with ${run.code}: ${run.output}`);
  return run;
}

/** Creates a tree on a dedicated server and backs it up. Returns the number of znodes. */
export async function backupOf(
  kind: MemberKind,
  nodes: number,
  file: string,
  onRun: (run: ToolRun) => void = () => undefined,
): Promise<number> {
  const member = await startMember(kind, { heapMb: apacheHeapMb });
  try {
    const own = Number((await mntr(member.port)).get('znode_count'));
    await fill(member.port, nodes);
    onRun(await succeed('backup', '/m', '--server', member.address, '--file', file));
    return Number((await mntr(member.port)).get('znode_count')) - own;
  } finally {
    await member.stop();
  }
}

export async function benchBackups({ nodes }: { readonly nodes: number }): Promise<string> {
  const dir = await tempDir('bench-backups');
  const file = path.join(dir, 'backup.jsonl.gz');
  const runs = new Map<string, ToolRun>();
  try {
    process.stderr.write('making and saving a tree …\n');
    await backupOf('zoodeck', nodes, file, (run) => runs.set('backup', run));
    process.stderr.write('restoring it …\n');
    const member = await startMember('zoodeck');
    try {
      runs.set('restore', await succeed('restore', file, '--server', member.address));
    } finally {
      await member.stop();
    }
    return [
      `| ${nodes.toLocaleString('en')} znodes of 100 B, --max-old-space-size=${heapMb} | time | peak resident memory |`,
      '| --- | ---: | ---: |',
      ...[...runs].map(
        ([name, { seconds, peakMiB }]) =>
          `| zkData ${name} | ${seconds.toFixed(0)} s | ${peakMiB.toFixed(0)} MiB |`,
      ),
    ].join('\n');
  } finally {
    await removeDir(dir);
  }
}
