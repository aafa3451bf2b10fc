import 'server-only';
import type { JobState, SkippedChild } from '@/lib/api/jobs';
import { meter } from '@/lib/services/core/meter/meter';
import { failureForCode } from '../items/apply';
import { faultsMax } from '../running/job-run';
import type { RunContext } from '../running/job-writer';
import type { CleanupStore, Settlement, Skip } from '../store/cleanup-store';
import { batchValueBytes, CleanupWriter, LostTransaction, type FailedDelete } from './cleanup-writer';
import { deleteLargeChild } from './large-child';
import {
  findChange,
  plannedChildren,
  skipReasonOf,
  type PlannedChild,
  type ReadItem,
} from './planned-children';
import { endPartial, restoreChild } from './restore-child';

/**
 * Runs a cleanup by age. Each child is compared with the plan just before it is deleted, and is deleted completely or
 * skipped. Small children share a transaction. It has its own runner, because its unit is a child and not a znode.
 */

/** The values of a transaction are in memory until it is journaled. */
const transactionValueBytes = 64 * 1_048_576;

export class CleanupRun {
  private readonly writer: CleanupWriter;

  constructor(
    private readonly context: RunContext,
    private readonly store: CleanupStore,
  ) {
    this.writer = new CleanupWriter(context, store);
  }

  async run(): Promise<JobState> {
    const { writer, store, context } = this;
    await writer.journal.reserve();
    for (;;) {
      try {
        await writer.settleLost();
        const { partial } = store.progress;
        // The child's last transaction was applied, but its reply was lost or the console stopped.
        if (partial?.skip === null && !store.isPending(partial.last)) await endPartial(store);
        else if (partial !== null && (partial.skip !== null || context.cancelled()))
          await restoreChild(writer, { why: 'stopped', znode: partial.path });
        await this.deleteChildren();
        break;
      } catch (error) {
        if (!(error instanceof LostTransaction)) throw error;
      }
    }
    if (context.cancelled()) return 'cancelled';
    return this.faults === 0 ? 'done' : 'failed';
  }

  private get faults(): number {
    return this.context.store.counts(this.context.job.id).faults;
  }

  private mustEnd(): boolean {
    return this.context.cancelled() || this.faults >= faultsMax;
  }

  private async deleteChildren(): Promise<void> {
    const { writer, store, context } = this;
    const roomOf = async () => ({
      znodes: await writer.transactionZnodes(),
      requestBytes: await writer.transactionBytes(),
      valueBytes: batchValueBytes,
    });
    let room = await roomOf();
    const bytesMax = room.requestBytes;
    let batch: PlannedChild[] = [];
    for await (const child of plannedChildren(store, context.job.path, writer.cluster.chroot)) {
      const { path, seqs, requestBytes, valueBytes, isComplete } = child;
      const isLarge =
        requestBytes > bytesMax ||
        valueBytes > transactionValueBytes ||
        store.progress.partial?.path === path;
      if (
        isLarge ||
        seqs.length > room.znodes ||
        requestBytes > room.requestBytes ||
        valueBytes > room.valueBytes
      ) {
        await this.deleteBatch(batch);
        if (this.mustEnd() && store.progress.partial === null) return;
        batch = [];
        room = await roomOf();
      }
      if (!isComplete) this.skip([[child, { why: 'duringPlan', znode: path }]]);
      else if (isLarge) await deleteLargeChild(writer, child);
      else {
        batch.push(child);
        room.znodes -= seqs.length;
        room.requestBytes -= requestBytes;
        room.valueBytes -= valueBytes;
      }
    }
    await this.deleteBatch(batch);
  }

  private async deleteBatch(batch: readonly PlannedChild[]): Promise<void> {
    // After a refusal the children are read again, which shows whether a change was the cause.
    let refusal: FailedDelete | null = null;
    for (let left = batch; left.length > 0 && !this.mustEnd();) {
      const reads = await this.readChildren(left);
      const skipped = new Map<PlannedChild, Skip>();
      for (const [child, { znodes, change }] of reads) {
        if (znodes.at(-1)!.now === null) {
          // Another client has deleted the child, possibly after some of its znodes were read.
          reads.set(child, { znodes: znodes.map(({ item }) => ({ item, now: null })), change: null });
        } else if (change !== null) skipped.set(child, change);
        else if (refusal !== null && child.seqs.includes(refusal.item.seq)) {
          skipped.set(child, { why: 'failed', znode: refusal.item.path });
        }
      }
      this.skip([...skipped], refusal);
      left = left.filter((child) => !skipped.has(child));
      refusal = await this.writer.send(left.flatMap((child) => reads.get(child)!.znodes));
      if (refusal === null) return;
    }
  }

  private async readChildren(
    children: readonly PlannedChild[],
  ): Promise<Map<PlannedChild, { znodes: ReadItem[]; change: Skip | null }>> {
    const { writer } = this;
    const seqs = children.flatMap((child) => child.seqs);
    const reads = await writer.read(seqs, 'deletes');
    // A transaction cannot check ACLs or czxids, and reading the values of a big child takes long.
    const isSlow = children.length === 1 && seqs.length > (await writer.batchZnodes());
    const latest = isSlow ? await writer.read(seqs, 'stats') : reads;
    let end = 0;
    return new Map(
      children.map((child) => {
        const range = [end, (end += child.seqs.length)] as const;
        return [child, { znodes: reads.slice(...range), change: findChange(child, latest.slice(...range)) }];
      }),
    );
  }

  private skip(children: readonly [PlannedChild, Skip][], refusal: FailedDelete | null = null): void {
    if (children.length === 0) return;
    const settlements: Settlement[] = [];
    const listed: SkippedChild[] = [];
    for (const [{ path, seqs }, skip] of children) {
      if (skip.why === 'failed' && refusal !== null) {
        settlements.push({ seqs: [refusal.item.seq], state: 'failed', reason: failureForCode(refusal.code) });
        meter().jobItems(this.context.job.cluster, 0, 1);
      }
      settlements.push({ seqs, state: 'skipped', reason: skipReasonOf(path, skip) });
      listed.push({ path, ...skip, restored: 0 });
    }
    this.store.update({}, settlements, listed);
  }
}
