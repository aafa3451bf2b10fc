import 'server-only';
import { jobListedMax, type CounterGapReason } from '@/lib/api/jobs';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ClusterSettings } from '@/lib/config/settings';
import {
  CounterBudget,
  wantedStep,
  withKeptCounter,
  type CounterStep,
  type ParentCounter,
} from '@/lib/data/subtree/counter-plan';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclOf, hiddenDigest } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { restorerIn } from '@/lib/services/core/acls/identities';
import { anyone, needsTemporaryAcl, type Restorer } from '@/lib/services/core/acls/temporary-acl';
import { findCluster } from '@/lib/services/core/clusters/find';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { settingInForce } from '@/lib/services/ensemble/members/line-in-force';
import type { PlanBuilder } from './plan';
import type { PlannedParents } from './planned-parents';

/** Plans the steps that follow a plan's creates: sequence counters advance, and then restrictive ACLs are set. */

const batchParents = 500;

/** Must be called after the last create in a cluster. */
export async function finishCreates(plan: PlanBuilder): Promise<void> {
  const parents = plan.takeParents();
  if (parents.cluster === null || plan.cancelled()) return;
  const finish = new FinishPlanner(findCluster(parents.cluster), parents, plan);
  await finish.planAcls(await finish.planCounters());
}

class FinishPlanner {
  private known: Restorer | null = null;
  private readonly slice = new TimeSlice();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly parents: PlannedParents,
    private readonly plan: PlanBuilder,
  ) {}

  /** Returns the parents whose counters advance. */
  async planCounters(): Promise<Set<string>> {
    const { cluster, plan } = this;
    const behind = this.parents.counters.behind();
    const budget = new CounterBudget();
    const advancing = new Set<string>();
    for (let at = 0; at < behind.length && !plan.cancelled(); at += batchParents) {
      const batch = behind.slice(at, at + batchParents);
      const paths = batch.map(({ path }) => path);
      const found = await readZnodes(await plan.treeOf(cluster), paths, { acl: true });
      for (const [index, source] of batch.entries()) {
        await this.slice.yieldIfDue();
        const now = found[index] ?? null;
        if (now?.stat && isEphemeral(now.stat.ephemeralOwner)) continue;
        const existing = now?.stat ? nextSequence(now.stat) : 0;
        const parent = withKeptCounter(source, plan.keptCounters);
        const wanted = wantedStep(parent, existing);
        if (wanted === null && parent !== source) this.noteUnnumbered(source, existing);
        if (wanted === null) continue;
        const obstacle = await this.obstacleAt(parent.path, now);
        const isTried = obstacle === null || obstacle === 'maybeQuota';
        const { step, missed } = isTried ? budget.plan(parent, existing) : { step: null, missed: wanted };
        if (obstacle !== null && (step !== null || !isTried)) this.noteGap(wanted, obstacle);
        else if (missed !== null) this.noteGap(missed, 'limit');
        if (step === null) continue;
        this.addCounter(step);
        advancing.add(step.path);
      }
    }
    return advancing;
  }

  async planAcls(advancing: ReadonlySet<string>): Promise<void> {
    const { cluster, parents, plan } = this;
    for (const [path, { seq, acl }] of parents.restricted) {
      await this.slice.yieldIfDue();
      const advances = advancing.has(path);
      if (!advances && (parents.counters.get(path)?.created ?? 0) === 0) continue;
      const restorer = await this.restorer();
      if (!needsTemporaryAcl(aclOf(acl), restorer, advances)) continue;
      plan.amend(seq, { temporaryAcl: advances ? 'counter' : 'children' });
      plan.addStep({ cluster: cluster.id, op: 'finalAcl', path, args: { acl } });
      const facts = (plan.facts.temporaryAcls ??= { listed: [], opensToAnyone: restorer.grantee === anyone });
      if (facts.listed.length < jobListedMax) facts.listed.push(path);
    }
  }

  /** `now` is null for a parent that the plan creates, whose ACL can wait. */
  private async obstacleAt(path: string, now: WalkedZnode | null): Promise<CounterGapReason | null> {
    const { cluster, plan } = this;
    if (!plan.permits({ cluster: cluster.id, op: 'counter', path, args: {} })) return 'role';
    if (now !== null && now.stat === null) return 'acl';
    // If the ACL is not fully known, the member decides.
    const acl = now?.acl && hiddenDigest(now.acl) === null ? now.acl : null;
    if (acl !== null && needsTemporaryAcl(acl, await this.restorer(), true)) return 'acl';
    if (!(await plan.quotas.isFullAt(cluster, path, plan.cancelled))) return null;
    return ({ on: 'quota', unknown: 'maybeQuota', off: null } as const)[
      await settingInForce(cluster, 'enforceQuota')
    ];
  }

  private addCounter({ path, next, distance }: CounterStep): void {
    const { cluster, plan } = this;
    plan.addStep({ cluster: cluster.id, op: 'counter', path, args: { next } });
    const facts = (plan.facts.counterSteps ??= { numbers: 0, listed: [] });
    facts.numbers += distance;
    if (facts.listed.length < jobListedMax) facts.listed.push({ path, next });
  }

  private noteUnnumbered(parent: ParentCounter, existing: number): void {
    const step = wantedStep(parent, existing);
    if (step === null) return;
    const facts = (this.plan.facts.unnumbered ??= { count: 0, empty: 0, numbers: 0, listed: [] });
    facts.count += 1;
    facts.numbers += step.distance;
    // An empty parent may be a queue.
    facts.listed.splice(parent.sourceChildren === 'none' ? facts.empty++ : Infinity, 0, parent.path);
    facts.listed.length = Math.min(facts.listed.length, jobListedMax);
  }

  private noteGap({ path, next, isNeeded }: CounterStep, why: CounterGapReason): void {
    const { facts } = this.plan;
    facts.counterCount += 1;
    if (facts.counters.length >= jobListedMax) return;
    facts.counters.push(path);
    (facts.counterGaps ??= []).push({ path, next, why, breaksOrder: isNeeded });
  }

  private async restorer(): Promise<Restorer> {
    const { cluster, plan } = this;
    return (this.known ??= await withReconnectRetry(cluster, plan.cancelled, (client) =>
      restorerIn(cluster, client),
    ));
  }
}
