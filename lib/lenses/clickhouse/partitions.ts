import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LensReader } from '../lens';
import { backlogNames } from '../lists';
import { counted, figure } from '../phrases';
import type { Replica } from './replica';
import type { Table } from './sql';

/** ClickHouse keeps the subtree `block_numbers/<partition>` after the partition is dropped. */

/** Fewer stale partitions are not worth reporting. */
const staleMin = 100;

/** Part names look like `202601_0_5_1`, optionally followed by a mutation number. */
const partitionOf = (part: string): string => part.replace(/_\d+_\d+_\d+(?:_\d+)?$/, '');

/** Needs an active replica with an empty queue, whose parts are few enough to list. */
export async function partitionFindings(
  reader: LensReader,
  { root, name }: Table,
  replicas: readonly Replica[],
): Promise<Finding[]> {
  const path = joinPath(root, 'block_numbers');
  const [stat = null] = await reader.stats([path]);
  const replica = replicas.find(({ isActive, queue }) => isActive && queue === 0);
  if (stat === null || stat.numChildren < staleMin || replica === undefined) return [];
  const partsPath = joinPath(replica.path, 'parts');
  const parts = await backlogNames(reader, partsPath);
  if (parts === null) {
    // A healthy table can have this many parts, so they matter only if the counts already show leftovers.
    if (stat.numChildren - (replica.parts ?? 0) >= staleMin) reader.noteSkipped(partsPath);
    return [];
  }
  // Each partition in use has a znode in block_numbers, so that list need not be read.
  const stale = stat.numChildren - new Set(parts.map(partitionOf)).size;
  if (stale < staleMin) return [];
  return [
    {
      kind: 'partitions',
      tone: 'note',
      is: say(
        `${name}: ${counted(stale, 'dropped partition')} left znodes in block_numbers`,
        `${name}：${figure(stale).zh} 个已删除的分区在 block_numbers 下有残留节点`,
      ),
      next: say(
        'They are harmless, but use memory. Do not delete those of a partition that may get data again soon.',
        '残留节点没有危害，只是占用内存。如果分区可能很快再次写入，请勿删除对应的节点。',
      ),
      since: null,
      command: null,
      path,
      from: [path, joinPath(root, 'replicas')],
    },
  ];
}
