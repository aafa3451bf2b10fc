import { rm } from 'node:fs/promises';
import path from 'node:path';
import { startChild } from '../support/child';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { startLeader, writeLargeTree } from './large-tree';
import { median } from './median';

/** Times `zkData recover build` for three members, and the start of our server on the same folder. */

async function buildSeconds(source: string, out: string): Promise<number> {
  const beganMs = performance.now();
  const child = startChild(path.join(root, 'server/bin/zkData'), ['recover', 'build', source, '--out', out]);
  if ((await child.exited) !== 0) throw new Error(`the build failed:\n${child.output()}`);
  const seconds = (performance.now() - beganMs) / 1000;
  await rm(out, { recursive: true });
  return seconds;
}

async function startSeconds(source: string, nodes: number): Promise<number> {
  const beganMs = performance.now();
  const member = await startLeader('zoodeck', source, nodes);
  const seconds = (performance.now() - beganMs) / 1000;
  await member.stop();
  return seconds;
}

export async function benchRecover(options: { rounds: number; nodes: number }): Promise<string> {
  const { rounds, nodes } = options;
  const folder = await tempDir('recover');
  const source = path.join(folder, 'source');
  const builds: number[] = [];
  const starts: number[] = [];
  try {
    await writeLargeTree(source, { nodes });
    for (let round = 0; round < rounds; round += 1) {
      starts.push(await startSeconds(source, nodes));
      builds.push(await buildSeconds(source, path.join(folder, 'out')));
      console.error(`start ${starts.at(-1)!.toFixed(1)} s, build ${builds.at(-1)!.toFixed(1)} s`);
    }
  } finally {
    await removeDir(folder);
  }
  const build = median(builds);
  const start = median(starts);
  const ratio = `${(build / start).toFixed(2)}${build <= 3 * start ? '' : ' ✗'}`;
  return [
    '| znodes | recover build, 3 members (s) | server start (s) | ratio (at most 3) |',
    '| ---: | ---: | ---: | ---: |',
    `| ${nodes.toLocaleString('en')} | ${build.toFixed(1)} | ${start.toFixed(1)} | ${ratio} |`,
  ].join('\n');
}
