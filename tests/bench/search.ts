import { builtCheckout } from '../releases/checkout';
import type { Member } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { startLeader, writeLargeTree } from './large-tree';
import { median } from './median';
import { previewRows } from './previews';
import { untilIdle } from './proc';
import { TreeConsole } from './tree-tasks';

/** Measures a search of plain values and the previews of changes, in turns with an earlier release that reads the same source. */

export interface SearchBenchOptions {
  readonly nodes: number;
  readonly rounds: number;
  /** The commit of the earlier release. */
  readonly release: string;
}

async function rowsOf(
  member: Member,
  source: 'recorder' | 'members',
  checkout: string,
  { nodes, rounds }: SearchBenchOptions,
): Promise<string[]> {
  const digits = '7'.repeat(Math.max(1, String(nodes).length - 2));
  const consoles: TreeConsole[] = [];
  const rows: string[] = [];
  try {
    for (const folder of [checkout, undefined])
      consoles.push(await TreeConsole.start(member, source, folder));
    await untilIdle([member.child.pid, ...consoles.map(({ running }) => running.child.pid)]);
    for (const text of [`${digits}7`, `${digits},"id"`]) {
      const times: number[][] = [[], []];
      for (let round = 0; round < rounds; round += 1)
        for (const [index, tree] of consoles.entries())
          times[index]!.push((await tree.search(text, 'value')).ms);
      const [released, now] = times.map(median) as [number, number];
      const cells = [`${released.toFixed(0)} ms`, `${now.toFixed(0)} ms`, (now / released).toFixed(2)];
      rows.push(`| \`${text}\`, from the ${source} | ${cells.join(' | ')} |`);
    }
    return rows;
  } finally {
    await Promise.all(consoles.map(({ running }) => running.stop()));
  }
}

export async function benchSearch(options: SearchBenchOptions): Promise<string> {
  const { nodes, release } = options;
  const checkout = await builtCheckout(release);
  const dir = await tempDir('bench-search');
  let member: Member | undefined;
  try {
    await writeLargeTree(dir, { nodes, variant: 'a' });
    member = await startLeader('zoodeck', dir, nodes);
    return [
      `| search in ${nodes.toLocaleString('en')} values | ${release} | now | ratio |`,
      '| --- | ---: | ---: | ---: |',
      ...(await rowsOf(member, 'recorder', checkout, options)),
      ...(await rowsOf(member, 'members', checkout, options)),
      ...(await previewRows(checkout, dir, options.rounds)),
    ].join('\n');
  } finally {
    await member?.stop();
    await removeDir(dir);
  }
}
