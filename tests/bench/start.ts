import { copyFile, mkdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { writeTree } from '../support/big-tree';
import { mntr } from '../support/four-letter';
import { startMember, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { apacheHeapMb, type MemoryBenchOptions } from './memory';
import { cpuMs, residentMb } from './proc';
import type { Results } from './table';

/** Measures startup from a snapshot of many small znodes. */

async function measure(results: Results, kind: MemberKind, snapshot: string, nodes: number): Promise<void> {
  const dataDir = await tempDir('start');
  await mkdir(path.join(dataDir, 'version-2'));
  await copyFile(snapshot, path.join(dataDir, 'version-2', path.basename(snapshot)));
  const heapMb = Math.max(apacheHeapMb, Math.round(nodes * 0.0008));
  const beganMs = performance.now();
  const member = await startMember(kind, { dataDir, heapMb, readyMs: 600_000 });
  try {
    const seconds = (performance.now() - beganMs) / 1000;
    const what = `start from ${nodes.toLocaleString('en')} znodes, ${Math.round((await stat(snapshot)).size / 1e6)} MB`;
    console.error(`${what}, ${kind}: ${seconds.toFixed(1)} s`);
    results.add(what, 's', false, kind, seconds);
    results.add(`${what}: CPU`, 's', false, kind, cpuMs(member.child.pid) / 1000);
    results.add(`${what}: resident memory`, 'MiB', false, kind, residentMb(member.child.pid));
    const figures = await mntr(member.port);
    if (Number(figures.get('znode_count')) < nodes || Number(figures.get('digest_mismatches_count')) !== 0)
      throw new Error(`${kind} has not loaded the tree of the snapshot`);
  } finally {
    await member.stop();
    await removeDir(dataDir);
  }
}

export async function benchStart(
  results: Results,
  { rounds, nodes, kinds }: MemoryBenchOptions,
): Promise<void> {
  const folder = await tempDir('snapshot');
  try {
    const snapshot = await writeTree(folder, nodes);
    for (let round = 0; round < rounds; round += 1)
      for (const kind of round % 2 === 0 ? kinds : [...kinds].reverse())
        await measure(results, kind, snapshot, nodes);
  } finally {
    await removeDir(folder);
  }
}
