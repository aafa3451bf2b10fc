import 'server-only';
import { LRUCache } from 'lru-cache';
import { certaintyOf, type Doubt } from '@/lib/api/certainty';
import { jobListedMax, type PlanSkipReason, type IrreversibleReason } from '@/lib/api/jobs';
import { isWithin, parentPath } from '@/lib/protocol/path';
import { limitsName, quotaRoot } from '@/lib/protocol/quota';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import type { Stat } from '@/lib/protocol/data';
import { hiddenDigest } from '@/lib/protocol/acl';
import type { ClusterSettings } from '@/lib/config/settings';
import type { SourceWalkOptions, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { OpenTrees } from '@/lib/services/core/trees/open-trees';
import { JournalForecast } from './journal-forecast';
import {
  largeReadBytes,
  lastStage,
  stages,
  stageSize,
  type FinishStep,
  type ItemArgs,
  type JobItem,
  type NewItem,
} from './job-items';
import type { JobFacts } from './job-store';
import { PlannedParents } from './planned-parents';
import { QuotaForecast } from './quota-forecast';
import type { ItemAccess } from './touched';
import { undoBytesMax } from '@/lib/services/core/disk/allowances';

/** Collects the facts and items of a plan. Memory use grows only with the number of parents that it fills. */

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

export interface PlanStore {
  readonly add: (items: readonly (JobItem | FinishStep)[]) => void;
  readonly remove: (seqs: readonly number[]) => void;
  readonly amend?: (seq: number, args: ItemArgs) => void;
  /** Whether the user's role allows an item. */
  readonly permits?: (item: ItemAccess) => boolean;
}

/** A handle with which an item can be removed from the plan. */
export interface Planned {
  readonly seq: number;
  readonly item: NewItem;
  readonly bytes: number;
}

/** The limits of a batch for the store: items, and bytes of their values. */
const batchItems = 1_000;
const batchBytes = 8 * 1_048_576;

/** How many skipped creates are remembered, in order to skip their descendants. */
const absentMax = 100_000;

export class PlanBuilder {
  readonly facts: Mutable<JobFacts> = {
    roots: 1,
    copy: null,
    read: 0,
    expected: null,
    ops: { create: 0, set: 0, acl: 0, delete: 0 },
    unchanged: 0,
    bytes: 0,
    ephemeralCount: 0,
    lacksAcls: false,
    ephemerals: [],
    leftCount: 0,
    left: [],
    madePersistent: 0,
    counterCount: 0,
    counters: [],
    busyCount: 0,
    busy: [],
    refusedCount: 0,
    refused: [],
    quotas: [],
    lostCount: 0,
    lost: [],
    undo: { bytes: 0, isTooLarge: false, kept: 'all' },
    lockout: [],
    sample: [],
    needsApproval: false,
    approval: null,
  };
  readonly quotas = new QuotaForecast();
  parents = new PlannedParents();
  private readonly trees = new OpenTrees(() => this.cancelled());
  private readonly history = new JournalForecast(undoBytesMax());
  private batch: (JobItem | FinishStep)[] = [];
  private batchedBytes = 0;
  private removed: number[] = [];
  /** The number of items in each stage. */
  private readonly counts = [0, 0, 0, 0, 0];
  /** Skipped creates, by cluster and path. Their descendants cannot be created either. */
  private readonly absent = new LRUCache<string, true>({ max: absentMax });

  constructor(
    private readonly store: PlanStore,
    readonly cancelled: () => boolean,
    /** Whether a change at this path needs approval. */
    private readonly needsApprovalAt: (cluster: string, path: string) => boolean = () => false,
  ) {}

  /** Returns the tree from which the whole plan reads a cluster. The plan names the origin of the first one. */
  async treeOf(cluster: ClusterSettings): Promise<TreeSource> {
    const tree = await this.trees.of(cluster);
    if (this.facts.source === undefined) Object.assign(this.facts, tree.origin);
    return tree;
  }

  /** Visits the roots and their descendants, parents first, until the plan is cancelled. */
  async visit(
    cluster: ClusterSettings,
    roots: readonly string[],
    options: SourceWalkOptions,
    visit: (node: WalkedZnode) => void | Promise<void>,
  ): Promise<void> {
    const slice = new TimeSlice();
    for await (const nodes of (await this.treeOf(cluster)).walk(roots, options)) {
      for (const node of nodes) {
        await visit(node);
        await slice.yieldIfDue();
      }
      if (this.cancelled()) return;
    }
  }

  /** Call this when planning has ended. An open copy would keep the earlier state of all that the job changes. */
  close(): void {
    this.trees.close();
  }

  /**
   * Adds an item that runs after all earlier ones. `bytes` is how much it grows the znode's data. Returns null if the
   * item is skipped.
   */
  add(item: NewItem, bytes = 0): Planned | null {
    return this.put(item, bytes, 0);
  }

  /**
   * Adds an item in walk order, parents first. Items then run by stage: creates, values, ACLs, and finally deletes,
   * children first. Do not mix this with `add`, except for creates.
   */
  addFound(item: NewItem, bytes = 0): Planned | null {
    return this.put(item, bytes, stages[item.op]);
  }

  /** Like `addFound`, but the item runs after the others of its stage, and before its parent. */
  addChildrenFirst(item: NewItem): void {
    this.put(item, 0, stages[item.op], true);
  }

  /** Adds an item that runs after all stages and steps. */
  addLast(item: NewItem): void {
    this.put(item, 0, lastStage);
  }

  /** Makes the plan need approval if a change at this path does. */
  noteApprovalAt(cluster: string, path: string): void {
    this.facts.needsApproval ||= this.needsApprovalAt(cluster, path);
  }

  private put(
    item: NewItem,
    bytes: number,
    stage: number,
    isReversed = stage === stages.delete,
  ): Planned | null {
    const { cluster, op, path } = item;
    if (op === 'create' && this.absent.get(`${cluster}\n${parentPath(path)}`) === true) {
      this.absent.set(`${cluster}\n${path}`, true);
      this.skip(path, 'noParent');
      return null;
    }
    if (hiddenDigest(item.args.acl ?? []) !== null) {
      if (op === 'create') this.absent.set(`${cluster}\n${path}`, true);
      this.skip(path, 'aclHidden');
      return null;
    }
    this.noteApprovalAt(cluster, path);
    const count = this.counts[stage]!;
    this.counts[stage] = count + 1;
    const seq = isReversed ? (stage + 1) * stageSize - 1 - count : stage * stageSize + count;
    const reads = bytesRead(item, bytes);
    const args = reads > largeReadBytes ? { ...item.args, reads } : item.args;
    this.batch.push({ seq, cluster, op, path, args, data: item.data ?? null });
    this.quotas.grow(item, bytes, stage);
    this.facts.ops[op] += 1;
    if (op === 'create' && stage !== lastStage) this.parents.noteCreate(item, seq);
    this.noteRules(item);
    if (isWithin(path, quotaRoot)) this.noteQuotaChange(path);
    this.facts.undo = this.history.add(item, bytes);
    this.batchedBytes += item.data?.byteLength ?? 0;
    if (this.batch.length >= batchItems || this.batchedBytes >= batchBytes) this.flush();
    return { seq, item, bytes };
  }

  /** Returns the parents of the creates so far, and starts a new collection. */
  takeParents(): PlannedParents {
    const { parents } = this;
    this.parents = new PlannedParents();
    return parents;
  }

  /** Adds a step that runs after all creates so far. */
  addStep(step: Omit<FinishStep, 'seq'>): void {
    const { facts, counts } = this;
    facts.needsApproval ||= this.needsApprovalAt(step.cluster, step.path);
    facts.ops[step.op] = (facts.ops[step.op] ?? 0) + 1;
    this.batch.push({ ...step, seq: counts[stages.create]!++ });
    if (this.batch.length >= batchItems) this.flush();
  }

  permits(item: ItemAccess): boolean {
    return this.store.permits?.(item) ?? true;
  }

  amend(seq: number, args: ItemArgs): void {
    if (this.batch.some((item) => item.seq === seq)) this.flush();
    this.store.amend?.(seq, args);
  }

  private noteQuotaChange(path: string): void {
    const total = (this.facts.quotaChanges ??= { quotas: 0, znodes: 0 });
    total.znodes += 1;
    if (path.endsWith(limitsName)) total.quotas += 1;
  }

  private noteRules({ path, args: { substitutions = [], copiesIgnored = false } }: NewItem): void {
    if (substitutions.length > 0) {
      const total = (this.facts.substitutions ??= { count: 0, znodes: 0, listed: [] });
      total.count += substitutions.length;
      total.znodes += 1;
      if (total.listed.length < jobListedMax) total.listed.push({ path, count: substitutions.length });
    }
    if (copiesIgnored) {
      const total = (this.facts.ignoredCopied ??= { count: 0, listed: [] });
      total.count += 1;
      if (total.listed.length < jobListedMax) total.listed.push(path);
    }
  }

  /** Removes a delete, because a descendant turned out to stay. `isLost` means that undo could not have restored it. */
  remove({ seq, item, bytes }: Planned, isLost: boolean): void {
    if (isLost) {
      this.facts.lostCount -= 1;
      this.facts.lost = this.facts.lost.filter(({ path }) => path !== item.path);
    }
    this.removed.push(seq);
    this.facts.ops[item.op] -= 1;
    this.facts.undo = this.history.add(item, bytes, -1);
    if (this.removed.length >= batchItems) this.flush();
  }

  flush(): void {
    if (this.batch.length > 0) this.store.add(this.batch);
    if (this.removed.length > 0) this.store.remove(this.removed);
    this.batch = [];
    this.batchedBytes = 0;
    this.removed = [];
  }

  noteEphemeral(path: string, owner: bigint): void {
    this.facts.ephemeralCount += 1;
    if (this.facts.ephemerals.length < jobListedMax) {
      this.facts.ephemerals.push({ path, owner: formatSessionId(owner) });
    }
  }

  skip(path: string, why: PlanSkipReason): void {
    this.facts.leftCount += 1;
    if (this.facts.left.length < jobListedMax) this.facts.left.push({ path, why });
  }

  /** Records why the history that the plan is based on may be incomplete. */
  addDoubts(reasons: Iterable<Doubt>): void {
    this.facts.certainty = certaintyOf([...(this.facts.certainty?.reasons ?? []), ...reasons]);
  }

  /** Records that undo will not restore the znode's current state. */
  noteLoss(path: string, why: IrreversibleReason): void {
    this.facts.lostCount += 1;
    if (this.facts.lost.length < jobListedMax) this.facts.lost.push({ path, why });
  }

  /** Records a znode that an application writes constantly. */
  busy(path: string): void {
    this.facts.busyCount += 1;
    if (this.facts.busy.length < jobListedMax) this.facts.busy.push(path);
  }

  noteDenied(path: string): void {
    this.facts.refusedCount += 1;
    if (this.facts.refused.length < jobListedMax) this.facts.refused.push(path);
  }
}

/** Returns the bytes that an item reads: the previous value, or the value to copy. */
function bytesRead({ op, args, data }: NewItem, bytes: number): number {
  if (op === 'create') return args.source === undefined ? 0 : bytes;
  return (data?.byteLength ?? 0) - bytes;
}

/** An ACL change reads the value for the journal. */
export const aclReadsOf = ({ dataLength }: Stat): Pick<ItemArgs, 'reads'> =>
  dataLength > largeReadBytes ? { reads: dataLength } : {};

export function zxidsOf(stat: Stat): Required<Pick<ItemArgs, 'czxid' | 'mzxid'>> {
  return { czxid: formatZxid(stat.czxid), mzxid: formatZxid(stat.mzxid) };
}
