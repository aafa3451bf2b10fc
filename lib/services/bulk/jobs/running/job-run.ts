import 'server-only';
import { jobKindOf, ruleKindOf, type JobKind } from '@/lib/api/job-kinds';
import type { ItemOp, JobState } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { roundTrip } from '@/lib/client/presence';
import type { ClusterSettings } from '@/lib/config/settings';
import { restorerIn } from '@/lib/services/core/acls/identities';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { AddedItems } from './added-items';
import { dependencyFailure, notDone, type AppliedItem, type CheckedChunk } from '../items/apply';
import { sendAtomically } from './apply-atomically';
import { checkChunk, sendChunk, type ChunkContext } from './apply-chunk';
import { CopyUndoGuard } from './copy-undo-guard';
import { FailedPaths } from './failed-paths';
import { FinishRun } from './finish-run';
import { outlineOf, type JobItem } from '../items/item';
import type { JobRecord } from '../store/job-store';
import { JobWriter, type RunContext } from './job-writer';
import { MoveGuard } from './move-guard';
import { ParentKeeper } from './parent-keeper';
import { requireStillPermitted } from './still-permitted';
import { isSkipped, liveSourcesOf, takesCurrentValue } from './live-sources';
import { settleSent } from './settle-sent';
import { UpcomingItems } from './upcoming-items';

/**
 * Runs a plan chunk by chunk. Each chunk is compared with the plan just before it is sent. After a lost reply or a restart of
 * the console, the unanswered transaction is settled before anything else is sent.
 */

/** This many failed znodes indicate a general problem, so the job stops. */
export const faultsMax = 100;

/** A delete has no value and many fit in one transaction, so it costs members less than other changes. */
export const deleteCost = 0.5;

/** This many lost replies in a row interrupt the job. The sender needs some of them to find the members' limit. */
const lossesMax = 10;
/** After this many, a move no longer tries to be one transaction. */
const atomicLossesMax = 2;

/** A plan lists only its first losses, so beyond those any znode may be one. */
function mayBeUnreadable({ facts: { lost, lostCount } }: JobRecord, path: string): boolean {
  return lostCount > lost.length || lost.some((one) => one.path === path && one.why === 'unreadable');
}

export class JobRun {
  private faults = 0;
  /** These do not indicate a general problem, so a copy goes on. */
  private changedSources = 0;
  private losses = 0;
  /** A move deletes no source unless everything was copied. */
  private isCopyIncomplete = false;
  /** After a lost reply, in this run or an earlier one, the next member may not have that write yet. */
  private mayBeBehind = true;
  private readonly failed = new FailedPaths();
  private readonly writer: JobWriter;
  private readonly upcoming: UpcomingItems;
  private readonly added: AddedItems;
  private readonly keeper: ParentKeeper;
  private readonly guard: MoveGuard | undefined;
  private undoGuard: CopyUndoGuard | null = null;
  private readonly ruleKind: JobKind;

  constructor(private readonly context: RunContext) {
    const { job, store } = context;
    this.ruleKind = ruleKindOf(job.kind, job.facts);
    this.writer = new JobWriter(context, (results) => this.note(results));
    this.upcoming = new UpcomingItems(store.items, job.id);
    this.added = new AddedItems(context);
    this.keeper = new ParentKeeper(context);
    this.guard = job.facts.pairs && new MoveGuard(job.facts.pairs, this.writer);
  }

  async run(): Promise<JobState> {
    const { job, store, cancelled } = this.context;
    const isCopy = job.kind === 'copyTree';
    // The cause of a copy's failures may be gone. If not, each run still gets further than the one before.
    const faultsAllowed = faultsMax + (isCopy ? store.counts(job.id).faults : 0);
    if (faultsAllowed > faultsMax) await store.items.retryFailed(job.id);
    for (const { op, path, code } of store.items.faults(job.id, store.counts(job.id).faults))
      this.noteFault({ op, path }, code);
    this.undoGuard = await CopyUndoGuard.of(this.writer);
    await this.writer.journal.reserve();
    const finish = new FinishRun(this.context);
    for (;;) {
      if (cancelled()) return 'cancelled';
      if (this.isAtomic) {
        const changes = [...store.items.all(job.id)];
        if (changes.length === 0) return 'done';
        await this.perform(changes, true);
        if (this.faults > 0 && store.counts(job.id).done === 0) return 'failed';
        continue;
      }
      const failedSteps = this.upcoming.isLoaded ? null : await finish.runNext();
      this.faults += failedSteps ?? 0;
      this.isCopyIncomplete ||= (failedSteps ?? 0) > 0;
      if (failedSteps !== null) continue;
      const first = this.upcoming.first();
      if (first === undefined) return this.faults === 0 ? 'done' : 'failed';
      if (this.guard !== undefined && first.op === 'delete' && this.isCopyIncomplete) return 'failed';
      await this.perform(await this.nextChunk(first), false);
      if (this.faults - (isCopy ? this.changedSources : 0) < faultsAllowed) continue;
      await finish.runRest();
      return 'failed';
    }
  }

  /** Whether all changes are still to be sent, in one transaction. The steps of a move then follow it. */
  private get isAtomic(): boolean {
    const { job, store } = this.context;
    const isMove = job.facts.pairs?.isAtomic === true && this.losses < atomicLossesMax;
    if (!isMove && jobKindOf(this.ruleKind).isAtomic !== true) return false;
    const { done, faults } = store.counts(job.id);
    return done + faults === 0;
  }

  private async nextChunk({ cluster, op }: JobItem): Promise<readonly JobItem[]> {
    const { job, store, clusterOf } = this.context;
    const { items, done, faults } = store.counts(job.id);
    const load = loadMonitorOf(clusterOf(cluster));
    const size = await load.transactionSize(items - done - faults);
    // Each ACL is a request of its own.
    return this.upcoming.take(op === 'acl' ? Math.min(size, load.pace.batchSize) : size);
  }

  /** Items that it leaves pending are loaded again. */
  private async perform(chunk: readonly JobItem[], isAtomic: boolean): Promise<void> {
    const { job, store, clusterOf, cancelled } = this.context;
    const cluster = clusterOf(chunk[0]!.cluster);
    // The wait comes before the reads, so that the writes follow them at once.
    const cost = chunk.reduce((sum, { op }) => sum + (op === 'delete' ? deleteCost : 1), 0);
    await pacesOf(cluster).writes.wait(cost, cancelled);
    if (cancelled()) return;
    // Each transaction is checked in full. This ends a run whose items would all fail without one.
    requireStillPermitted(this.context, [outlineOf(chunk[0]!)]);
    const prepared = await withReconnectRetry(cluster, cancelled, (client) =>
      this.prepare(client, cluster, chunk),
    );
    if (prepared === null) return this.upcoming.reset();
    const { client, checked, context } = prepared;
    const hasNewSteps = this.added.followCounters(checked.sources);
    try {
      await (isAtomic ? sendAtomically : sendChunk)(client, checked, context);
      if (hasNewSteps || isAtomic) this.upcoming.reset();
    } catch (error) {
      if (!isConnectionFault(error) || store.unansweredOf(job) === 0 || (this.losses += 1) >= lossesMax)
        throw error;
      this.mayBeBehind = true;
      await settleSent(this.writer);
      this.upcoming.reset();
    }
  }

  /** Makes all reads of a chunk, so it can be repeated. Returns null if other items must run first. */
  private async prepare(client: ZooKeeperClient, cluster: ClusterSettings, chunk: readonly JobItem[]) {
    const { op, path } = chunk.at(-1)!;
    // Members do not check the czxid, so the console must compare it with the leader's state. A new session may
    // connect to a replaced cluster, so wait for a reply before checking that.
    await (this.mayBeBehind || op !== 'create' ? client.sync(path) : roundTrip(client));
    this.mayBeBehind = false;
    await lineageOf(cluster.id).requireSameSince(this.context.job.at, 'The plan');
    if (await this.added.restoreParents(client, chunk)) return null;
    const context = await this.chunkContext(client, cluster, chunk);
    const checked: CheckedChunk = { sending: [], decided: [], sources: new Map() };
    const groups = new Map<ItemOp, JobItem[]>();
    for (const item of chunk) {
      const dependency = this.failed.dependencyOf(item);
      if (dependency !== null)
        checked.decided.push(notDone({ item, now: null, data: null }, dependencyFailure(dependency)));
      else if (groups.get(item.op)?.push(item) === undefined) groups.set(item.op, [item]);
    }
    await this.keeper.keep(client, context.reader, groups.get('delete') ?? []);
    for (const items of groups.values()) {
      const { sending, decided, sources } = await checkChunk(client, items, context);
      checked.sending.push(...sending);
      checked.decided.push(...decided);
      for (const [item, source] of sources) checked.sources.set(item, source);
      // The delete of a source that cannot be copied would only repeat that failure.
      if (decided.some(({ fault }) => fault !== null)) break;
    }
    return { client, context, checked: (await (this.guard ?? this.undoGuard)?.check(checked)) ?? checked };
  }

  private async chunkContext(
    client: ZooKeeperClient,
    cluster: ClusterSettings,
    chunk: readonly JobItem[],
  ): Promise<ChunkContext> {
    const { writer, guard } = this;
    const { job } = this.context;
    const { archivedAt, omittedCount, undo } = job.facts;
    // Earlier releases, whose plans lack `omittedCount`, noted what they sent only in the journal.
    const mayHaveRunFurther =
      archivedAt !== undefined || (omittedCount === undefined && undo.kept === 'nothing');
    const hasTemporaryAcl = chunk.some(({ args }) => args.temporaryAcl !== undefined);
    return {
      ...writer.linkTo(cluster),
      readSources: (copies) => writer.readSources(copies),
      skipsSource: liveSourcesOf(job) && ((item, from) => isSkipped(job, item, from)),
      isLive: (item) => takesCurrentValue(job, item),
      begin: (sending) => {
        requireStillPermitted(
          this.context,
          sending.map(({ item }) => outlineOf(item)),
        );
        writer.begin(sending);
        this.upcoming.prefetch();
      },
      settle: (results) =>
        writer.settle(
          guard === undefined || mayHaveRunFurther
            ? results
            : results.map((one) => guard.reportVanished(one)),
        ),
      keepsImages: writer.journal.keepsImages,
      wasUnreadable: (path) => mayBeUnreadable(job, path),
      isImplicitParent: (path) => job.kind === 'change' && path !== job.path,
      mayHaveRunFurther,
      restorer: hasTemporaryAcl ? await restorerIn(cluster, client) : undefined,
      guard,
    };
  }

  private note(results: readonly AppliedItem[]): void {
    if (results.length > 0) this.losses = 0;
    for (const { item, fault } of results) if (fault !== null) this.noteFault(item, fault.code);
  }

  private noteFault(change: { readonly op: ItemOp; readonly path: string }, code: string): void {
    this.faults += 1;
    if (code === 'SOURCE') this.changedSources += 1;
    this.isCopyIncomplete ||= change.op !== 'delete';
    this.failed.add(change, code);
  }
}
