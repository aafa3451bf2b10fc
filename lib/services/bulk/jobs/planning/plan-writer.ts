import { lastStage, stageSize, type FinishStep, type ItemArgs, type JobItem } from '../items/item';
import type { ReservedParent } from '../store/saved-parents';
import type { ItemAccess } from '../store/touched';

/** Numbers the items of a plan, and passes them to the store in batches. */

export interface PlanStore {
  readonly add: (items: readonly (JobItem | FinishStep)[]) => void;
  readonly remove: (seqs: readonly number[]) => void;
  readonly amend?: (seq: number, args: ItemArgs) => void;
  readonly renumber?: (first: number, last: number) => Promise<void>;
  readonly reserve?: (parents: readonly ReservedParent[]) => void;
  /** Whether the user's role allows an item. */
  readonly permits?: (item: ItemAccess) => boolean;
}

/** The limits of a batch: items, and bytes of their values. */
const batchItems = 1_000;
const batchBytes = 8 * 1_048_576;

export class PlanWriter {
  private batch: (JobItem | FinishStep)[] = [];
  private batchedBytes = 0;
  private removed: number[] = [];
  /** The numbers that each stage has used. */
  private readonly counts = Array.from({ length: lastStage + 1 }, () => 0);

  constructor(private readonly store: PlanStore) {}

  /** Reversed items run after the others of their stage, the last one first. */
  nextSeq(stage: number, isReversed = false): number {
    const count = this.counts[stage]!++;
    return isReversed ? (stage + 1) * stageSize - 1 - count : stage * stageSize + count;
  }

  add(item: JobItem | FinishStep): void {
    this.batch.push(item);
    if ('data' in item) this.batchedBytes += item.data?.byteLength ?? 0;
    if (this.batch.length >= batchItems || this.batchedBytes >= batchBytes) this.flush();
  }

  remove(seq: number): void {
    if (this.removed.push(seq) >= batchItems) this.flush();
  }

  amend(seq: number, args: ItemArgs): void {
    if (this.batch.some((item) => item.seq === seq)) this.flush();
    this.store.amend?.(seq, args);
  }

  /** Closes the gaps between the numbers of these stages. No item may be added to them afterwards. */
  async renumber(firstStage: number, finalStage: number): Promise<void> {
    this.flush();
    await this.store.renumber?.(firstStage * stageSize, (finalStage + 1) * stageSize - 1);
  }

  flush(): void {
    if (this.batch.length > 0) this.store.add(this.batch);
    if (this.removed.length > 0) this.store.remove(this.removed);
    this.batch = [];
    this.batchedBytes = 0;
    this.removed = [];
  }
}
