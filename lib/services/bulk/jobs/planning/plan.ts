import 'server-only';
import { LRUCache } from 'lru-cache';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import { jobListedMax } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import type { KeptCounters } from '@/lib/data/subtree/counter-plan';
import type { SourceWalkOptions, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { hiddenDigest } from '@/lib/protocol/acl';
import type { Stat } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { findCluster } from '@/lib/services/core/clusters/find';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { undoBytesMax } from '@/lib/services/core/disk/allowances';
import { aclHash } from '@/lib/services/core/journal/image';
import { OpenTrees } from '@/lib/services/core/trees/open-trees';
import { someMemberLacks } from '@/lib/services/tree/edit/create-modes';
import type { Lack } from '@/lib/data/values/encode-text';
import { AccessCheck } from '../checks/access-check';
import { FormatCheck } from '../checks/format-check';
import { expiringKindOf, ItemChecks } from '../checks/item-checks';
import { JournalForecast } from '../checks/journal-forecast';
import { expiringParentsOf, missingParentsOf } from '../checks/needed-parents';
import type { SeenZnode } from '../checks/parent-states';
import { QuotaForecast } from '../checks/quota-forecast';
import { transactionRoom } from '../items/request-size';
import {
  beforeAllItems,
  largeReadBytes,
  lastStage,
  stages,
  valueBytesOf,
  type FinishStep,
  type ItemArgs,
  type NewItem,
} from '../items/item';
import { movedAtOnceMax } from '../items/pairs';
import { PlanFacts } from './plan-facts';
import { PlanWriter, type PlanStore } from './plan-writer';
import { PlannedParents } from './planned-parents';
import { createOf, reservedMax, type SavedParent } from '../store/saved-parents';
import type { ItemAccess } from '../store/touched';

/**
 * Collects the items of a plan. It is the only way to add one, so every kind of job gets the same checks. Memory use grows
 * only with the number of parents that it fills.
 */

/** A handle with which an item can be removed from the plan. */
export interface Planned {
  readonly seq: number;
  readonly item: NewItem;
  /** How much it grows the znode's data. */
  readonly bytes: number;
  readonly isLost: boolean;
}

type Order = 'given' | 'found' | 'last';

/** How many skipped paths are remembered, in order to skip the creates below them. */
const skippedMax = 100_000;
/** A longer ACL is read again when the job runs, to keep the plan small. */
const seenEntriesMax = 8;

export class PlanBuilder extends PlanFacts {
  readonly quotas = new QuotaForecast();
  parents = new PlannedParents();
  access = new AccessCheck();
  keptCounters: KeptCounters = 'all';
  /** For an undo: returns a missing parent as the undone job found it. */
  savedParent: (path: string) => SavedParent | null = () => null;
  /** The API shows the numbers of items. With this, they count from 0 whatever their stages are. */
  isNumberedFromZero = false;
  private readonly writer: PlanWriter;
  private readonly trees = new OpenTrees(() => this.cancelled());
  private readonly checks = new Map<string, ItemChecks>();
  private readonly formats = new Map<string, FormatCheck>();
  private readonly history = new JournalForecast(undoBytesMax());
  private readonly skipped = new LRUCache<string, true>({ max: skippedMax });
  private readonly reserved = new Set<string>();
  private requestBytes = 0;

  constructor(
    private readonly store: PlanStore,
    readonly cancelled: () => boolean,
    /** Whether a change at this path needs approval. */
    private readonly needsApprovalAt: (cluster: string, path: string) => boolean = () => false,
  ) {
    super();
    this.writer = new PlanWriter(store);
  }

  /** Returns the tree from which the whole plan reads a cluster. The plan names the origin of the first one. */
  async treeOf(cluster: ClusterSettings): Promise<TreeSource> {
    const tree = await this.trees.of(cluster);
    if (this.facts.source === undefined) Object.assign(this.facts, tree.origin);
    return tree;
  }

  async checksOf(id: string): Promise<ItemChecks> {
    const known = this.checks.get(id);
    if (known !== undefined) return known;
    const cluster = findCluster(id);
    const checks = await ItemChecks.of(cluster, await this.treeOf(cluster));
    await this.quotas.loadQuotas(cluster, checks.tree);
    this.checks.set(id, checks);
    this.formats.set(id, new FormatCheck(checks, this.facts));
    return checks;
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

  /** Checks the syntax of the last values. That reads their znodes, so call it before `close`. */
  async checkFormats(): Promise<void> {
    for (const formats of this.formats.values()) if (!this.cancelled()) await formats.flush();
  }

  /** Call this when planning has ended. An open copy would keep the earlier state of all that the job changes. */
  close(): void {
    this.trees.close();
  }

  /**
   * Adds an item that runs after all earlier ones. Returns null if it is skipped. Pass the znode if you have read it with its
   * ACL, which saves a request. A create brings its missing parents along.
   */
  add(item: NewItem, seen?: SeenZnode): Promise<Planned | null> {
    return this.put(item, seen, 'given');
  }

  /**
   * Like `add`, in walk order, parents first. Items then run by stage: creates, values, ACLs, and finally deletes,
   * children first. Do not mix this with `add`, except for creates.
   */
  addFound(item: NewItem, seen?: SeenZnode): Promise<Planned | null> {
    return this.put(item, seen, 'found');
  }

  /** Like `add`, for an item that runs after all stages and steps. */
  addLast(item: NewItem, seen?: SeenZnode): Promise<Planned | null> {
    return this.put(item, seen, 'last');
  }

  /** Makes the plan need approval if a change at this path does. */
  noteApprovalAt(cluster: string, path: string): void {
    this.facts.needsApproval ||= this.needsApprovalAt(cluster, path);
  }

  override skip(path: string, why: PlanSkipReason, lack?: Lack): void {
    this.skipped.set(path, true);
    super.skip(path, why, lack);
  }

  private async put(given: NewItem, seen: SeenZnode | undefined, order: Order): Promise<Planned | null> {
    const { cluster, op, path } = given;
    const checks = this.checks.get(cluster) ?? (await this.checksOf(cluster));
    if (op === 'acl' && hiddenDigest(given.args.acl ?? []) !== null) return this.leaveOut(path, 'aclHidden');
    let stage = order === 'given' ? 0 : order === 'last' ? lastStage : stages[op];
    const above = parentPath(path);
    const parent =
      op === 'set' || op === 'acl' ? null : (checks.parents.known(above) ?? (await checks.parents.at(above)));
    const needsParent =
      op === 'create' && parent!.is !== 'new' && !(parent!.is === 'existing' && parent!.children > 0);
    if (needsParent && !(await this.provideParents(given, checks, order)))
      return this.leaveOut(path, 'noParent');
    const now = op === 'create' ? null : (seen ?? (await checks.read(path)));
    const args = this.argsOf(given, now, parent, checks);
    if (op === 'create') {
      const acl = await this.access.create(given, checks, this.onlyRenames());
      if (acl === null) return this.leaveOut(path, 'aclHidden');
      args.acl = acl;
    } else if (op === 'acl') this.access.setAcl(given, now!, stage, checks);
    else if (op === 'delete' && order === 'given') this.access.noteDelete(path, now!);
    if (args.source !== undefined && args.acl !== given.args.acl)
      args.source = { ...args.source, aclHash: aclHash(given.args.acl!) };
    if (op === 'create' && args.kind !== undefined && !(await checks.canCreate(args.kind))) {
      this.facts.madePersistent += 1;
      args.kind = undefined;
    }
    const item = { cluster, op, path, args, data: given.data, bytes: given.bytes, counter: given.counter };
    const found = await checks.check(item, now, { stage, isMove: this.facts.pairs !== undefined });
    // Writes that lock the console out run children first, so that a new plan can reach the rest of a stopped job.
    // Those that will probably be denied run last, because too many failures end a job.
    const isAcl = order === 'found' && op === 'acl';
    if (isAcl && found.isDenied) stage = lastStage;
    const isReversed = stage === stages.delete || (isAcl && !found.isDenied && found.lockout.length > 0);
    const seq = this.writer.nextSeq(stage, isReversed);
    const bytes = op === 'acl' ? 0 : valueBytesOf(item) - (now?.stat?.dataLength ?? 0);
    this.noteApprovalAt(cluster, path);
    this.writer.add({ seq, cluster, op, path, args: item.args, data: item.data ?? null });
    checks.note(item, now, stage);
    this.noteItem(item, found, seq);
    if (given.data?.length) {
      const formats = this.formats.get(cluster)!;
      const encoding = formats.encodingAt(path);
      if (encoding !== 'utf-8') this.noteEncoding('encodings', path, encoding);
      await formats.note(given);
    }
    this.quotas.grow(item, bytes, stage);
    if (op === 'create' && stage !== lastStage) this.parents.noteCreate(item, seq);
    this.facts.undo = this.history.add(item, bytes);
    // The delete of a move may come with a check of its copy.
    this.requestBytes += op === 'delete' ? 2 * found.requestBytes : found.requestBytes;
    return { seq, item, bytes, isLost: found.loss !== null };
  }

  /** A rename does not change who can access the children of a parent. */
  private onlyRenames(): boolean {
    const { from, to, roots } = this.facts.pairs ?? {};
    return (
      roots?.length === 1 &&
      from!.cluster === to!.cluster &&
      parentPath(roots[0]!.from) === parentPath(roots[0]!.to)
    );
  }

  private leaveOut(path: string, why: PlanSkipReason): null {
    this.skip(path, why);
    return null;
  }

  /** Adds what the run and the undo need to know about the znode. */
  private argsOf(item: NewItem, now: SeenZnode | null, parent: SeenZnode | null, checks: ItemChecks) {
    const args: { -readonly [Key in keyof ItemArgs]: ItemArgs[Key] } = { ...item.args };
    const reads = now === null ? (item.bytes ?? 0) : (now.stat?.dataLength ?? 0);
    if (reads > largeReadBytes) args.reads = reads;
    if (item.op !== 'delete') return args;
    const { stat, acl } = now!;
    args.kind ??= expiringKindOf(now!);
    if (checks.tree.origin.source === 'recorder') args.parentKind = expiringKindOf(parent!);
    else if (args.undoes === undefined)
      this.facts.hasUnknownKinds ??= !someMemberLacks(checks.cluster, ops.createContainer);
    const { kept } = this.facts.undo;
    const isWorthStoring = acl !== null && acl.length <= seenEntriesMax && hiddenDigest(acl) === null;
    if (isWorthStoring && stat?.aversion === args.aversion && (kept === 'all' || kept === 'versions'))
      args.seenAcl = acl;
    return args;
  }

  /**
   * Returns false if the znode cannot have a parent. A missing parent gets no value, unless an undo has saved it. It gets
   * the ACL of its first child if that has the same users and was meant for this place.
   */
  private async provideParents(item: NewItem, checks: ItemChecks, order: Order): Promise<boolean> {
    const { cluster, path, args } = item;
    const missing = await missingParentsOf(checks, path, (at) => this.skipped.has(at));
    if (missing === null) return false;
    if (missing.length === 0 && order !== 'last') await this.reserveParents(item, checks);
    const acl = ['elsewhere', 'backup'].includes(this.access.origin) ? undefined : args.acl;
    for (const at of missing) {
      const saved = this.savedParent(at);
      const implied = { cluster, op: 'create', path: at, data: null, args: { acl } } as const;
      await this.put(saved === null ? implied : createOf(cluster, saved), undefined, order);
      const listed = (this.facts.newParents ??= []);
      if (listed.length < jobListedMax) listed.push(at);
    }
    return true;
  }

  /** The job may create these parents again, so they need the same permissions and approval as its items. */
  private async reserveParents({ cluster, path }: NewItem, checks: ItemChecks): Promise<void> {
    if (this.reserved.size >= reservedMax) return;
    const isApproved = (at: string): boolean =>
      this.facts.needsApproval || this.needsApprovalAt(cluster, path) || !this.needsApprovalAt(cluster, at);
    const parents = (await expiringParentsOf(checks, path)).filter(
      ({ path: at }) =>
        !this.reserved.has(at) &&
        isApproved(at) &&
        this.permits({ cluster, op: 'create', path: at, args: {} }),
    );
    const first = beforeAllItems + 1 + this.reserved.size;
    for (const parent of parents) this.reserved.add(parent.path);
    this.store.reserve?.(parents.map((parent, index) => ({ ...parent, seq: first + index })));
  }

  /** Call this after a new znode's last child, to save memory. */
  closeParent(cluster: string, path: string): void {
    this.parents.close(path);
    this.access.newAcls.close(path);
    this.checks.get(cluster)?.parents.close(path);
  }

  /** Returns the parents of the creates so far, and starts a new collection. */
  takeParents(): PlannedParents {
    const { parents } = this;
    this.parents = new PlannedParents();
    return parents;
  }

  /** Adds a step that runs after all creates so far. */
  addStep(step: Omit<FinishStep, 'seq'>): void {
    this.noteApprovalAt(step.cluster, step.path);
    this.facts.ops[step.op] = (this.facts.ops[step.op] ?? 0) + 1;
    this.writer.add({ ...step, seq: this.writer.nextSeq(stages.create) });
  }

  permits(item: ItemAccess): boolean {
    return this.store.permits?.(item) ?? true;
  }

  amend(seq: number, args: ItemArgs): void {
    this.writer.amend(seq, args);
  }

  /** Removes a delete, because a descendant turned out to stay. */
  remove({ seq, item, bytes, isLost }: Planned): void {
    if (isLost) {
      this.facts.lostCount -= 1;
      this.facts.lost = this.facts.lost.filter(({ path }) => path !== item.path);
    }
    this.checks.get(item.cluster)?.noteKept(item.path);
    this.facts.ops[item.op] -= 1;
    this.facts.undo = this.history.add(item, bytes, -1);
    this.writer.remove(seq);
  }

  /** Stores the last items, and runs the checks that need all of them. */
  async finish(): Promise<void> {
    const { facts } = this;
    this.writer.flush();
    if (this.isNumberedFromZero) await this.writer.renumber(0, lastStage);
    else if (facts.lockout.length > 0) await this.writer.renumber(stages.acl, stages.acl);
    Object.assign(facts, this.access.facts());
    if (!this.cancelled()) this.access.requireDecided();
    for (const checks of this.checks.values())
      for (const { paths, count } of checks.uncreatableDeletes())
        this.noteLosses(paths, 'createDenied', count);
    facts.quotas = await this.quotas.excesses(this.cancelled);
    this.noteLosses(await this.quotas.exceededByUndo(this.cancelled), 'quota');
    if (facts.pairs !== undefined) facts.pairs = { ...facts.pairs, isAtomic: this.fitsOneTransaction() };
    // Other jobs are not split by a source that changes.
    if (facts.pairs === undefined ? !facts.needsApproval : facts.pairs.isAtomic)
      facts.recentlyWritten = undefined;
  }

  /** One denied change would keep a transaction from making the others. */
  private fitsOneTransaction(): boolean {
    const { pairs, ops: counts, refusedCount } = this.facts;
    if (pairs!.from.cluster !== pairs!.to.cluster || refusedCount > 0) return false;
    const { id, juteMaxBuffer } = findCluster(pairs!.to.cluster);
    const room = transactionRoom(juteMaxBuffer ?? knownRequestLimit(id));
    return counts.create + counts.delete <= 2 * movedAtOnceMax && this.requestBytes <= room;
  }
}

export function zxidsOf(stat: Stat): Required<Pick<ItemArgs, 'czxid' | 'mzxid'>> {
  return { czxid: formatZxid(stat.czxid), mzxid: formatZxid(stat.mzxid) };
}
