import 'server-only';
import { isEphemeral } from '@/lib/protocol/owners';
import type { ImageParts } from '@/lib/services/core/journal/image';
import { copyFailure, notDone, type AppliedItem, type CheckedChunk, type PreparedItem } from '../items/apply';
import type { JobWriter } from './job-writer';
import { copyPaths, type Pairs } from '../items/pairs';

/**
 * Lets a move delete a source only while its copy exists with the same value, and notices sources that others have
 * deleted. The order of the items alone would not ensure that. A move's undo is planned from the destination, because
 * inverting each change alone deletes the copy even where the original cannot return.
 */

export function isCopyOf(copy: ImageParts | null, { data }: ImageParts): boolean {
  if (!copy?.stat || isEphemeral(copy.stat.ephemeralOwner) || copy.data === 'noAuth' || data === 'noAuth')
    return false;
  return copy.data === null || data === null ? copy.data === data : Buffer.compare(copy.data, data) === 0;
}

export class MoveGuard {
  private readonly copyPathOf: (path: string) => string | null;

  constructor(
    private readonly pairs: Pairs,
    private readonly writer: JobWriter,
  ) {
    this.copyPathOf = copyPaths(pairs.roots);
  }

  /**
   * Takes the deletes without a copy out of a chunk. Within one cluster, the transaction checks the copy's version again. A
   * copy that the chunk itself creates needs no check.
   */
  async check({ sending, decided, sources }: CheckedChunk): Promise<CheckedChunk> {
    const { from, to } = this.pairs;
    const created = new Set(sending.flatMap(({ item }) => (item.op === 'create' ? item.path : [])));
    const wanted = sending.flatMap((one) => {
      const path = one.item.op === 'delete' ? this.copyPathOf(one.item.path) : null;
      return path === null || created.has(path) ? [] : { one, path, bytes: one.item.args.reads };
    });
    if (wanted.length === 0) return { sending, decided, sources };
    const copies = await this.writer.readPaired(to.cluster, wanted, from.cluster);
    const guarded = new Map<PreparedItem, PreparedItem | null>();
    const failed: AppliedItem[] = [];
    wanted.forEach(({ one, path }, at) => {
      const copy = copies[at]!;
      if (!isCopyOf(copy, one.now!)) {
        guarded.set(one, null);
        failed.push(notDone(one, copyFailure(path)));
      } else if (from.cluster === to.cluster)
        guarded.set(one, { ...one, copy: { path, version: copy!.stat!.version } });
    });
    return {
      sending: sending.flatMap((one) => (guarded.has(one) ? (guarded.get(one) ?? []) : one)),
      decided: [...decided, ...failed],
      sources,
    };
  }

  /** The copy of a consumed queue item must not pass for a success. Members delete an emptied container themselves. */
  reportVanished(result: AppliedItem): AppliedItem {
    const { item, how } = result;
    if (item.op !== 'delete' || (how !== 'stood' && how !== 'gone') || item.args.kind !== undefined)
      return result;
    const copy = this.copyPathOf(item.path);
    if (copy === null) return result;
    const message = `It was deleted after it was copied, and not by this job. Its copy is still at ${copy}.`;
    return { item, how: 'not', fault: { code: 'SOURCE_GONE', message }, before: null, after: null };
  }
}
