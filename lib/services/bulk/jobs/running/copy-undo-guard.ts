import 'server-only';
import { isRecreated } from '@/lib/services/core/journal/recreated';
import { dependencyFailure, notDone, sourceGoneFailure, type CheckedChunk } from '../items/apply';
import { FailedPaths } from './failed-paths';
import type { JobWriter } from './job-writer';
import { undoneJobOf } from '../store/job-pairs';
import { isCopyOf } from './move-guard';
import { originalsOf, type Originals } from '../planning/only-copies';

/** An original can be deleted after the undo of its copy was planned, so the run checks it again before each delete. */

export class CopyUndoGuard {
  private constructor(
    private readonly originals: Originals,
    private readonly writer: JobWriter,
  ) {}

  /** Returns null unless the job is the undo of a copy. */
  static async of(writer: JobWriter): Promise<CopyUndoGuard | null> {
    const { job, store } = writer.context;
    const undone = job.kind === 'restore' ? undoneJobOf(job.id, job, null) : null;
    const originals = undone === null ? null : await originalsOf(store, undone);
    return originals && new CopyUndoGuard(originals, writer);
  }

  /** Takes the deletes of last copies, and of their ancestors, out of a chunk. */
  async check(chunk: CheckedChunk): Promise<CheckedChunk> {
    const { cluster, originalOf } = this.originals;
    const wanted = chunk.sending.flatMap((one) => {
      const original = one.item.op === 'delete' ? originalOf(one.item.path) : undefined;
      return original === undefined ? [] : { ...original, one, bytes: one.item.args.reads };
    });
    if (wanted.length === 0) return chunk;
    const states = await this.writer.readPaired(cluster.id, wanted, wanted[0]!.one.item.cluster);
    const gone = new Map(
      wanted.flatMap(({ one, path, czxid }, at) => {
        const now = states[at] ?? null;
        const isGone = now === null || (now.stat !== null && isRecreated(czxid, now.stat));
        return isGone && !isCopyOf(now, one.now!) ? [[one, path] as const] : [];
      }),
    );
    const checked: CheckedChunk = { ...chunk, sending: [], decided: [...chunk.decided] };
    const failed = new FailedPaths();
    for (const one of chunk.sending) {
      const original = gone.get(one);
      const dependency = failed.dependencyOf(one.item);
      if (original !== undefined) {
        failed.add(one.item, 'SOURCE');
        checked.decided.push(notDone(one, sourceGoneFailure(original)));
      } else if (dependency === null) checked.sending.push(one);
      else checked.decided.push(notDone(one, dependencyFailure(dependency)));
    }
    return checked;
  }
}
