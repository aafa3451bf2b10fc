import 'server-only';
import type { SkippedChild } from '@/lib/api/jobs';
import { advanceCounter } from '@/lib/data/subtree/advance-counter';
import { sequenceNumberOf } from '@/lib/base/sequence-numbers';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isKeeperError } from '@/lib/protocol/errors';
import { ancestorPaths, parentPath } from '@/lib/protocol/path';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { journalSafely } from '@/lib/services/core/journal/journal';
import type { AppliedItem, ItemFailure } from '../items/apply';
import { checkChunk, sendChunk, type ChunkContext } from '../running/apply-chunk';
import { ItemSender } from '../running/item-sender';
import type { JobItem } from '../items/item';
import { itemStates } from '../store/job-items';
import type {
  CleanupStore,
  ItemOutline,
  PartialChild,
  SavedZnode,
  Settlement,
  Skip,
} from '../store/cleanup-store';
import { batchValueBytes, type CleanupWriter } from './cleanup-writer';
import { mayBePlanned, skipReasonOf } from './planned-children';

/** Restores what a cleanup has deleted of a large child. Each step can be repeated after a crash. */

const chunkZnodes = 100;

/** Forgets the saved znodes of the child in progress. */
export async function endPartial(store: CleanupStore, skipped: readonly SkippedChild[] = []): Promise<void> {
  const slice = new TimeSlice();
  while (store.dropSaved()) await slice.yieldIfDue();
  store.update({ partial: null }, [], skipped);
}

async function* pagesOf(store: CleanupStore, partial: PartialChild): AsyncGenerator<ItemOutline[]> {
  const slice = new TimeSlice();
  for (const rows of store.pagesOf(partial)) {
    yield rows;
    await slice.yieldIfDue();
  }
}

const seqsIn = (rows: readonly ItemOutline[], ...states: number[]): number[] =>
  rows.filter(({ state }) => states.includes(state)).map(({ seq }) => seq);

const notRestored = ({ message }: ItemFailure): ItemFailure => ({
  code: 'NOT_RESTORED',
  message: `It was deleted, and could not be restored: ${message}`,
});

class ChildRestore {
  /** The ancestors of deleted znodes. Members may have deleted those that are containers. */
  private readonly parents = new Set<string>();
  /** The items of those parents. */
  private readonly parentSeqs = new Map<string, number>();
  /** The parents of deleted znodes that have sequence numbers. */
  private readonly queues = new Set<string>();

  constructor(
    private readonly writer: CleanupWriter,
    private readonly partial: PartialChild,
  ) {}

  /** Returns whether the job has deleted anything of the child. */
  async survey(): Promise<boolean> {
    const { parents, partial } = this;
    for await (const rows of pagesOf(this.writer.store, partial))
      for (const { path, state } of rows) {
        if (state !== itemStates.done) continue;
        if (sequenceNumberOf(path) !== null) this.queues.add(parentPath(path));
        for (
          let at = parentPath(path);
          at.length >= partial.path.length && !parents.has(at);
          at = parentPath(at)
        )
          parents.add(at);
      }
    return parents.size > 0;
  }

  async restore(reason: ItemFailure): Promise<void> {
    const { writer } = this;
    const { store } = writer;
    for await (const rows of pagesOf(store, this.partial)) {
      for (const { path, seq } of rows) if (this.parents.has(path)) this.parentSeqs.set(path, seq);
      const pending = rows.filter(({ state }) => state === itemStates.pending);
      const parents = pending.filter(({ path }) => this.parents.has(path)).map(({ seq }) => seq);
      const reads = await writer.read(parents, 'stats');
      const gone = new Set(reads.flatMap(({ item, now }) => (now === null ? item.seq : [])));
      const missing = rows.flatMap(({ seq, state }) =>
        state === itemStates.done || gone.has(seq) ? seq : [],
      );
      while (missing.length > 0) {
        const { count, znodes } = store.saved(missing.slice(0, chunkZnodes), batchValueBytes);
        // Nothing is saved of znodes that an earlier release deleted.
        const items = store.items(missing.splice(0, count).filter((seq) => znodes.has(seq)));
        await this.restoreChunk(items, znodes, reason);
      }
      store.update({}, [{ seqs: pending.map(({ seq }) => seq), state: 'skipped', reason }]);
    }
  }

  private async restoreChunk(
    deleted: readonly JobItem[],
    saved: ReadonlyMap<number, SavedZnode>,
    reason: ItemFailure,
  ): Promise<void> {
    const { store } = this.writer;
    const creates = deleted.map((item) => this.createOf(item, saved.get(item.seq)!));
    const faults = await this.create(creates);
    await this.retryOrphans(creates, faults);
    const settlements: Settlement[] = [];
    const whole: number[] = [];
    for (const item of deleted) {
      const fault = faults.get(item.seq);
      // A znode that another client has created in the meantime is newer than the saved one.
      if (fault === undefined || fault.code === 'NODEEXISTS') {
        await this.advance(item, saved.get(item.seq)!.counter);
        whole.push(item.seq);
      } else settlements.push({ seqs: [item.seq], state: 'failed', reason: notRestored(fault) });
    }
    const partial = store.progress.partial!;
    const restored = partial.restored + deleted.length - faults.size;
    store.update({ partial: { ...partial, restored } }, [
      ...settlements,
      { seqs: whole, state: 'skipped', reason },
    ]);
  }

  private createOf(item: JobItem, { acl, data }: SavedZnode): JobItem {
    const undoes = journalSafely((journal) => journal.findItem(this.writer.context.job.id, item))?.row.id;
    return { ...item, op: 'create', data, args: { acl, kind: item.args.kind, undoes } };
  }

  /** Members may delete an emptied container until its first child is back. It is then created again, together with its children. */
  private async retryOrphans(creates: readonly JobItem[], faults: Map<number, ItemFailure>): Promise<void> {
    const { writer, partial } = this;
    for (const tried = new Set<number>(); ;) {
      const orphans = creates.filter(({ seq }) => faults.get(seq)?.code === 'NONODE');
      const ancestors = new Set(orphans.flatMap(({ path }) => ancestorPaths(path)));
      const seqs = [...ancestors]
        .flatMap((path) => (path === partial.path ? [] : (this.parentSeqs.get(path) ?? [])))
        .filter((seq) => !tried.has(seq) && !faults.has(seq));
      const gone = (await writer.read(seqs, 'stats')).filter(({ now }) => now === null);
      const parents = gone.flatMap(({ item }) => {
        tried.add(item.seq);
        const saved = writer.store.saved([item.seq], batchValueBytes).znodes.get(item.seq);
        return saved === undefined
          ? []
          : { create: this.createOf(item, saved), counter: saved.counter, item };
      });
      if (parents.length === 0) return;
      const again = await this.create([...parents.map(({ create }) => create), ...orphans]);
      for (const { seq } of orphans) {
        const fault = again.get(seq);
        if (fault === undefined) faults.delete(seq);
        else faults.set(seq, fault);
      }
      for (const { item, counter } of parents) if (!again.has(item.seq)) await this.advance(item, counter);
    }
  }

  /** Returns the failures by item. */
  private async create(items: readonly JobItem[]): Promise<Map<number, ItemFailure>> {
    const { journal, reader, cluster, synced } = this.writer;
    const sender = new ItemSender(cluster);
    const faults = new Map<number, ItemFailure>();
    // The children of a znode that another client has just created fail with it, and are tried again.
    for (let left = items; left.length > 0;) {
      await pacesOf(cluster).writes.wait(left.length);
      const chunk = left;
      const bySeq = new Map<number, AppliedItem>();
      const context: ChunkContext = {
        reader,
        sender,
        begin: (sending) => journal.begin(sending),
        async settle(settled) {
          journal.settle(settled);
          for (const result of settled) bySeq.set(result.item.seq, result);
        },
        keepsImages: journal.keepsImages,
      };
      await synced(async (client) => sendChunk(client, await checkChunk(client, chunk, context), context));
      const results = [...bySeq.values()];
      for (const { item, fault } of results)
        if (fault !== null && fault.code !== 'DEPENDS') faults.set(item.seq, fault);
      const retried = new Set(
        results.flatMap(({ item, fault }) => (fault?.code === 'DEPENDS' ? item.seq : [])),
      );
      left = chunk.filter(({ seq }) => retried.has(seq));
    }
    return faults;
  }

  /** The child is in use, so a queue's counter must pass its children's numbers before they are all back. */
  private async advance({ path, args }: JobItem, counter: number): Promise<void> {
    if (counter <= (args.numChildren ?? 0) && !this.queues.has(path)) return;
    const { synced, cluster } = this.writer;
    await advanceCounter({ run: synced, pace: pacesOf(cluster).writes }, path, counter).catch(
      (error: unknown) => {
        // Another client has replaced the znode or its ACL. The remaining znodes must still be restored.
        if (!isKeeperError(error, 'NOAUTH') && !isKeeperError(error, 'NOCHILDRENFOREPHEMERALS')) throw error;
      },
    );
  }
}

/** Makes the child in progress whole again and skips it. A reason from before an interruption takes precedence. */
export async function restoreChild(writer: CleanupWriter, cause: Skip): Promise<void> {
  const { store } = writer;
  const partial = store.progress.partial!;
  const { path } = partial;
  const restore = new ChildRestore(writer, partial);
  const hasDeleted = await restore.survey();
  let skip = partial.skip ?? cause;
  // An untouched child can be deleted when the job is resumed.
  if (partial.skip === null && skip.why === 'stopped' && !hasDeleted) return endPartial(store);
  const settlePending = async (settlement: Omit<Settlement, 'seqs'>): Promise<void> => {
    for await (const rows of pagesOf(store, partial))
      store.update({}, [{ ...settlement, seqs: seqsIn(rows, itemStates.pending) }]);
  };
  const top = (await writer.read([partial.last], 'stats'))[0]!;
  if (top.now === null) {
    await settlePending({ state: 'done' });
    return endPartial(store);
  }
  if (!mayBePlanned(top)) skip = { why: 'recreated', znode: path };
  store.update({ partial: { ...partial, skip } });
  // The old znodes do not belong in a new child of the same name.
  if (mayBePlanned(top)) await restore.restore(skipReasonOf(path, skip));
  else await settlePending({ state: 'skipped', reason: skipReasonOf(path, skip) });
  await endPartial(store, [{ path, ...skip, restored: store.progress.partial!.restored }]);
}
