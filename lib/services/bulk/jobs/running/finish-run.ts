import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { advanceCounter, readCounter } from '@/lib/data/subtree/advance-counter';
import { counterLimits } from '@/lib/data/subtree/counter-plan';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { backgroundActor } from '@/lib/services/core/access/actor';
import { requireAllowed } from '@/lib/services/core/access/decide';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { aclHash } from '@/lib/services/core/journal/image';
import { journal as openJournal, journalFirst, journalOutcome } from '@/lib/services/core/journal/journal';
import { meter } from '@/lib/services/core/meter/meter';
import { changedFailure, failureForCode, sessionErrors, type ItemFailure } from '../items/apply';
import { stepsAtOnce, type FinishStep } from '../items/item';
import type { RunContext } from './job-writer';
import { requireStillPermitted } from './still-permitted';

/** Runs the steps that follow a job's creates. Each starts from the znode's current state, so it can be repeated. */

const lowCounter = 'New sequential children may reuse numbers, sort before restored ones, or be refused.';

export class FinishRun {
  constructor(private readonly context: RunContext) {}

  /** Runs the steps that are next in the plan. Returns how many failed, or null if a change is next. */
  async runNext(): Promise<number | null> {
    const { job, store } = this.context;
    const steps = store.items.nextSteps(job.id, stepsAtOnce);
    if (steps.length === 0) return null;
    // Wait for all of them, so that nothing is sent after the job has ended.
    const results = await Promise.allSettled(steps.map((step) => this.run(step)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return results.filter((result) => result.status === 'fulfilled' && result.value).length;
  }

  /** A job that gives up cannot be resumed, so it must not leave temporary ACLs and low counters behind. */
  async runRest(): Promise<void> {
    const { job, store, cancelled } = this.context;
    for (const step of store.items.pendingSteps(job.id)) if (!cancelled()) await this.run(step, true);
  }

  /** Sets the final ACLs of the parents that exist. That only takes back the job's own entry, so it needs no user's permission. */
  async abandon(): Promise<void> {
    const { job, store, clusterOf } = this.context;
    for (const step of store.items.pendingSteps(job.id)) {
      if (step.op !== 'finalAcl') continue;
      const cluster = clusterOf(step.cluster);
      requireAllowed(cluster, 'prepare', backgroundActor);
      await pacesOf(cluster).writes.wait(1);
      await this.requireLatest(cluster, step);
      if (await this.isRecreated(cluster, step)) continue;
      const fault = await this.setFinalAcl(cluster, step).catch(failureOf);
      // Other failures mean that the parent was never created, or that another client has set its ACL.
      if (fault === null || fault.code === 'NOAUTH') store.items.settle(job.id, [{ seq: step.seq, fault }]);
    }
  }

  /** A later job may have created the same parent, and need its entry. */
  private async isRecreated(cluster: ClusterSettings, step: FinishStep): Promise<boolean> {
    const czxid = openJournal().findItem(this.context.job.id, { ...step, op: 'create' })?.after?.czxid;
    const stat = await this.send(cluster, (client) => shownStat(client, step.path));
    return (
      typeof czxid === 'string' && stat !== null && stat !== 'hidden' && formatZxid(stat.czxid) !== czxid
    );
  }

  /** Finds out whether the final ACLs that were sent without a reply are set. It sets none. */
  async settleSent(): Promise<void> {
    const { job, store, clusterOf } = this.context;
    for (const step of store.items.nextSteps(job.id, stepsAtOnce)) {
      if (step.args.wasSent !== true) continue;
      const cluster = clusterOf(step.cluster);
      await this.requireLatest(cluster, step);
      const stat = await this.send(cluster, (client) => shownStat(client, step.path));
      // The final ACL may hide the znode.
      if (stat === 'hidden' || stat?.aversion === 1) {
        this.noteFinalAcl(step);
        store.items.settle(job.id, [{ seq: step.seq, fault: null }]);
      } else store.items.amend(job.id, step.seq, { wasSent: false });
    }
  }

  private requireLatest(cluster: ClusterSettings, { path }: FinishStep): Promise<void> {
    return this.send(cluster, async (client) => {
      await client.sync(path);
      await lineageOf(cluster.id).requireSameSince(this.context.job.at, 'The plan');
    });
  }

  /** Returns whether the step failed. */
  private async run(step: FinishStep, skipsMissing = false): Promise<boolean> {
    const { job, store, clusterOf } = this.context;
    const cluster = clusterOf(step.cluster);
    await pacesOf(cluster).writes.wait(1);
    this.requirePermitted(step);
    let fault: ItemFailure | null | 'stopped';
    try {
      await this.requireLatest(cluster, step);
      fault = await (step.op === 'counter' ? this.advance(cluster, step) : this.setFinalAcl(cluster, step));
    } catch (error) {
      fault = failureOf(error);
    }
    if (fault === 'stopped' || (skipsMissing && fault?.code === 'NONODE')) return false;
    // The copy has skipped this znode, because its source is gone.
    if (fault?.code === 'NONODE' && (this.context.job.facts.liveSources?.gone ?? 0) > 0) {
      store.items.settle(job.id, [{ seq: step.seq, fault: null, isSkipped: true }]);
      return false;
    }
    meter().jobItems(cluster.id, fault === null ? 1 : 0, fault === null ? 0 : 1);
    store.items.settle(job.id, [{ seq: step.seq, fault }]);
    return fault !== null;
  }

  private requirePermitted(step: FinishStep): void {
    requireStillPermitted(this.context, [{ ...step, hasData: false }]);
  }

  private send<T>(cluster: ClusterSettings, work: (client: ZooKeeperClient) => Promise<T>): Promise<T> {
    return withReconnectRetry(cluster, this.context.cancelled, work);
  }

  private async advance(cluster: ClusterSettings, step: FinishStep): Promise<ItemFailure | null | 'stopped'> {
    const { job, cancelled } = this.context;
    const {
      path,
      args: { next = 0, kind },
    } = step;
    const counter = await this.send(cluster, (client) => readCounter(client, path));
    if (counter === null) return failureForCode('NONODE');
    // These concern steps that the run has added. Members delete an empty container once its counter is above 0.
    if (counter === 0 && kind?.kind === 'container') return null;
    if (next - counter > 2 * counterLimits.needed.each)
      return { code: 'COUNTER', message: `Its sequence counter is too far behind ${next}. ${lowCounter}` };
    const entry = this.openEntry(step);
    const load = loadMonitorOf(cluster);
    let left = next;
    const wait = async (count: number): Promise<void> => {
      // The pace follows the members' load only while it is asked for batches.
      await load.batchSize((left -= count));
      load.noteBatch({ count, bytes: 0 });
      await pacesOf(cluster).writes.wait(count);
      this.requirePermitted(step);
    };
    const run = <T>(work: (client: ZooKeeperClient) => Promise<T>): Promise<T> =>
      this.send(cluster, async (client) => {
        await lineageOf(cluster.id).requireSameSince(job.at, 'The plan');
        return work(client);
      });
    let fault: ItemFailure | null = null;
    try {
      if ((await advanceCounter({ run, pace: { wait }, cancelled }, path, next)) === null) return 'stopped';
    } catch (error) {
      const { code, message } = failureOf(error);
      fault = { code, message: `${message} ${lowCounter}` };
    }
    const outcome = fault === null ? 'done' : 'failed';
    if (entry !== null) journalOutcome((journal) => journal.settle(entry, { outcome, ...fault }));
    return fault;
  }

  /** A resumed step continues its entry. */
  private openEntry(step: FinishStep): number | null {
    const { id, actor, facts } = this.context.job;
    if (facts.undo.kept === 'nothing') return null;
    const { cluster, path } = step;
    const entry = { cluster, path, at: clock.now(), job: id, actor: actor ?? backgroundActor };
    return journalFirst(
      (journal) =>
        journal.findItem(id, step)?.row.id ??
        journal.add({ ...entry, kind: 'counter', before: null, after: null }),
    );
  }

  private async setFinalAcl(cluster: ClusterSettings, step: FinishStep): Promise<ItemFailure | null> {
    const { job, store } = this.context;
    const {
      path,
      args: { acl = [] },
    } = step;
    let wasSent = step.args.wasSent === true;
    const isSet = await this.send(cluster, async (client) => {
      const now = await client.getACL(path).catch((error: unknown) => {
        // After a lost reply, the final ACL may hide the znode.
        if (wasSent && isKeeperError(error, 'NOAUTH')) return null;
        throw error;
      });
      if (now === null) return true;
      const { acl: current, stat } = now.value;
      if (stat.aversion !== 0 || !isTemporaryAcl(current, aclOf(acl)))
        return (wasSent && stat.aversion === 1) || aclHash(aclView(current)) === aclHash(acl);
      store.items.amend(job.id, step.seq, { wasSent: (wasSent = true) });
      await client.setACL(path, aclOf(acl), 0);
      return true;
    });
    if (!isSet) return changedFailure;
    if (wasSent) this.noteFinalAcl(step);
    return null;
  }

  /** The step is part of the create. Undo compares the znode with that entry, and must not see a conflict. */
  private noteFinalAcl(step: FinishStep): void {
    const { acl = [] } = step.args;
    journalOutcome((journal) => {
      const created = journal.findItem(this.context.job.id, { ...step, op: 'create' });
      if (created?.row.outcome !== 'done' || created.after === null) return;
      const after = { ...created.after, acl: [...acl], aclHash: aclHash(acl), aversion: 1 };
      journal.settle(created.row.id, { outcome: 'done', after });
    });
  }
}

/** Throws the errors that concern no single step. */
function failureOf(error: unknown): ItemFailure {
  if (isKeeperError(error) && !sessionErrors.includes(error.code)) return failureForCode(error.code);
  throw error;
}
