import { joinPath } from '@/lib/protocol/path';
import { say, type LensReader, type LocalizedText } from '../lens';
import { backlogNames } from '../lists';
import { listSome } from '../phrases';
import { isName } from '../values';

/** Resolves the part that a queued task wants to fetch to the replicas that have it (MergeTreePartInfo.h). */

interface Source {
  readonly name: string;
  readonly path: string;
  readonly isActive: boolean;
}

/** Part names look like `202601_0_5_1`: partition, first block, last block, level, and optionally a mutation. */
function rangeOf(part: string): { partition: string; first: number; last: number } | null {
  const match = /^([^_]+)_(\d+)_(\d+)_\d+(?:_\d+)?$/.exec(part);
  return match && { partition: match[1]!, first: Number(match[2]), last: Number(match[3]) };
}

/** Returns why no replica can serve the part, or null if one can or if that is unknown. */
export async function missingSource(
  reader: LensReader,
  part: string,
  replicas: readonly Source[],
): Promise<LocalizedText | null> {
  const wanted = rangeOf(part);
  if (wanted === null || !isName(part)) return null;
  const active = replicas.filter(({ isActive }) => isActive);
  for (const { path } of active) {
    const [exact] = await reader.stats([joinPath(path, `parts/${part}`)]);
    if (exact !== null) return null;
  }
  // A merge replaces parts with one that covers their blocks.
  const covers = (name: string): boolean => {
    const own = rangeOf(name);
    return own?.partition === wanted.partition && own.first <= wanted.first && own.last >= wanted.last;
  };
  const holders: Source[] = [];
  for (const replica of [...active, ...replicas.filter(({ isActive }) => !isActive)]) {
    const path = joinPath(replica.path, 'parts');
    const parts = await backlogNames(reader, path);
    if (parts === null) {
      reader.noteSkipped(path);
      return null;
    }
    if (!parts.some(covers)) continue;
    if (replica.isActive) return null;
    holders.push(replica);
  }
  if (holders.length === 0)
    return say(`No replica has the part ${part} any more.`, `所有副本上都已没有 Part ${part}。`);
  const names = listSome(holders.map(({ name }) => name));
  return say(
    `No active replica has the part ${part}. Start ${names.en}, which has it.`,
    `活跃的副本上都没有 Part ${part}。${names.zh} 上有，请将其启动。`,
  );
}
