import type { ZooKeeperClient } from '@/lib/client/client';
import { advanceCounter, readCounter } from '@/lib/data/subtree/advance-counter';
import {
  CounterBudget,
  counterLimits,
  ParentCounters,
  wantedStep,
  type CounterStep,
  type ParentCounter,
} from '@/lib/data/subtree/counter-plan';
import { aclOf, aclView, hiddenDigest, type NamedAcl } from '@/lib/protocol/acl';
import { permissions } from '@/lib/protocol/data';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import {
  anyone,
  isOpenToRestores,
  isTemporaryAcl,
  needsTemporaryAcl,
  restorerOf,
  temporaryAcl,
  type Restorer,
} from '@/lib/services/core/acls/temporary-acl';
import type { ClusterClientHandle } from './cluster-client';
import { Progress } from './progress';

/**
 * The last steps of `zkData restore` and `zkData apply`: advances sequence counters, and sets the ACLs that would have
 * kept the children out. Both start from the cluster's state, so running the command again completes them.
 */

/** A counter that stays too low. `why` is a member's error, or the limit. */
export interface MissedCounter extends CounterStep {
  readonly why: ErrorName | 'limit';
}

export interface ParentsPlan {
  readonly steps: readonly CounterStep[];
  readonly missed: readonly MissedCounter[];
  /** Existing parents whose counters may not be read. */
  readonly unchecked: readonly string[];
  readonly lateAcls: readonly string[];
  /** The temporary ACLs cannot be limited to this client. */
  readonly opensToAnyone: boolean;
}

export interface ParentsResult {
  readonly advanced: number;
  readonly missed: readonly MissedCounter[];
  readonly failedAcls: readonly { readonly path: string; readonly why: ErrorName }[];
}

/** The parents that had a temporary ACL when the run was abandoned. */
export interface AbandonedParents {
  readonly closed: readonly string[];
  /** Nobody could add the missing children after their final ACLs. */
  readonly kept: readonly string[];
  readonly failedAcls: ParentsResult['failedAcls'];
}

export class RestoredParents {
  readonly counters = new ParentCounters();
  /** The restrictive ACLs that the run sets. Equal ones share one array. */
  private readonly acls = new Map<string, readonly NamedAcl[]>();
  private readonly shared = new Map<string, readonly NamedAcl[]>();
  /** The parents that get a temporary ACL, and whether their counters advance. */
  private readonly late = new Map<string, boolean>();
  /** The znodes that have a temporary ACL, or are about to get one. */
  private readonly unfinished = new Map<string, readonly NamedAcl[]>();
  private readonly steps: CounterStep[] = [];
  private restorer: Restorer | null = null;

  constructor(private readonly cluster: ClusterClientHandle) {}

  /** Records the ACL that the run gives a znode. */
  noteAcl(path: string, acl: readonly NamedAcl[]): void {
    if (isOpenToRestores(aclOf(acl))) return;
    const text = JSON.stringify(acl);
    if (!this.shared.has(text)) this.shared.set(text, acl);
    this.acls.set(path, this.shared.get(text)!);
  }

  /** Records a znode that an earlier run left with a temporary ACL. */
  noteUnfinished(path: string, acl: readonly NamedAcl[]): void {
    this.unfinished.set(path, acl);
  }

  /** Changes nothing. `limit` replaces the limit for one counter. Unlike a job's plan, it does not warn of a full quota. */
  async plan(limit?: number): Promise<ParentsPlan> {
    const raised = (total: number) => ({ each: limit!, total: Math.max(total, 10 * limit!) });
    const { needed, optional } = counterLimits;
    const budget = new CounterBudget(
      limit === undefined
        ? counterLimits
        : { needed: raised(needed.total), optional: raised(optional.total) },
    );
    const missed: MissedCounter[] = [];
    const unchecked: string[] = [];
    for (const parent of this.counters.behind()) {
      await this.cluster.pace.wait(2);
      const now = await this.stateOf(parent);
      const wanted = now && wantedStep(parent, now.counter);
      if (now === null) unchecked.push(parent.path);
      if (now === null || wanted === null) continue;
      const planned = now.isAllowed ? budget.plan(parent, now.counter) : { step: null, missed: wanted };
      if (planned.step !== null) this.steps.push(planned.step);
      if (planned.missed !== null)
        missed.push({ ...planned.missed, why: now.isAllowed ? 'limit' : 'NOAUTH' });
    }
    const advancing = new Set(this.steps.map(({ path }) => path));
    for (const [path, acl] of this.acls) {
      const advances = advancing.has(path);
      if (!advances && (this.counters.get(path)?.created ?? 0) === 0) continue;
      if (needsTemporaryAcl(aclOf(acl), await this.identify(), advances)) this.late.set(path, advances);
    }
    this.acls.clear();
    return {
      steps: this.steps,
      missed,
      unchecked,
      lateAcls: [...new Set([...this.late.keys(), ...this.unfinished.keys()])],
      opensToAnyone: this.late.size > 0 && this.restorer?.grantee === anyone,
    };
  }

  /** Returns the ACL to write now. `finish` replaces a temporary one. */
  aclFor(path: string, acl: readonly NamedAcl[]): readonly NamedAcl[] {
    const advances = this.late.get(path);
    if (advances === undefined || this.restorer === null) return acl;
    this.unfinished.set(path, acl);
    return aclView(temporaryAcl(aclOf(acl), this.restorer, advances));
  }

  async finish(): Promise<ParentsResult> {
    const { cluster, steps } = this;
    const progress = new Progress();
    const missed: MissedCounter[] = [];
    for (const step of steps) {
      const pace = {
        wait(count: number): Promise<void> {
          progress.show(`advancing the sequence counter of ${step.path}`);
          return cluster.pace.wait(2 * count);
        },
      };
      const why = await errorOf(advanceCounter({ run: cluster.run, pace }, step.path, step.next));
      if (why !== null) missed.push({ ...step, why });
    }
    progress.clear();
    const failedAcls: { path: string; why: ErrorName }[] = [];
    for (const [path, acl] of this.unfinished) {
      await cluster.pace.wait(2);
      const why = await errorOf(cluster.run(finalAclWriter(path, acl)));
      if (why !== null && why !== 'NONODE') failedAcls.push({ path, why });
      else this.unfinished.delete(path);
    }
    return { advanced: steps.length - missed.length, missed, failedAcls };
  }

  /** Stops all other work on the cluster. An entry for everyone never stays. */
  async abandon(): Promise<AbandonedParents> {
    const closed: string[] = [];
    const kept: string[] = [];
    const failedAcls: { path: string; why: ErrorName }[] = [];
    if (this.unfinished.size === 0) return { closed, kept, failedAcls };
    const run = await this.cluster.halt();
    const { CREATE, ADMIN } = permissions;
    const close = async (path: string, acl: readonly NamedAcl[]): Promise<void> => {
      const current = (await run((client) => client.getACL(path))).value.acl;
      if (!isTemporaryAcl(current, aclOf(acl))) return;
      const isFrozen = aclOf(acl).every(({ perms }) => (perms & (CREATE | ADMIN)) === 0);
      if (isFrozen && !aclGrants(current, ADMIN, [])) return void kept.push(path);
      await run(finalAclWriter(path, acl));
      closed.push(path);
    };
    for (const [path, acl] of this.unfinished) {
      const why = await errorOf(close(path, acl));
      if (why !== null && why !== 'NONODE') failedAcls.push({ path, why });
    }
    return { closed, kept, failedAcls };
  }

  private async identify(): Promise<Restorer> {
    const { cluster } = this;
    return (this.restorer ??= await cluster.run((client) => restorerOf(client, cluster.logins)));
  }

  /** Returns null if the parent's Stat is hidden. */
  private async stateOf({ path }: ParentCounter): Promise<{ counter: number; isAllowed: boolean } | null> {
    const { cluster } = this;
    const unlessDenied = (error: unknown): 'denied' => {
      if (isKeeperError(error, 'NOAUTH')) return 'denied';
      throw error;
    };
    const counter = await cluster.run((client) => readCounter(client, path)).catch(unlessDenied);
    if (counter === 'denied') return null;
    if (counter === null || this.acls.has(path)) return { counter: counter ?? 0, isAllowed: true };
    const read = await cluster.run((client) => client.getACL(path)).catch(unlessDenied);
    // If the ACL is not known, the member decides.
    if (read === 'denied' || isOpenToRestores(read.value.acl)) return { counter, isAllowed: true };
    const isMasked = hiddenDigest(read.value.acl) !== null;
    return {
      counter,
      isAllowed: isMasked || !needsTemporaryAcl(read.value.acl, await this.identify(), true),
    };
  }
}

/** Leaves an ACL alone if it is not the temporary one: it is final already, or another client has set it. */
function finalAclWriter(path: string, acl: readonly NamedAcl[]): (client: ZooKeeperClient) => Promise<void> {
  let wasSent = false;
  return async (client) => {
    try {
      const { value } = await client.getACL(path);
      if (!isTemporaryAcl(value.acl, aclOf(acl))) return;
      wasSent = true;
      await client.setACL(path, aclOf(acl), value.stat.aversion);
    } catch (error) {
      // After a lost reply, the final ACL may hide the znode.
      if (!(wasSent && isKeeperError(error, 'NOAUTH'))) throw error;
    }
  };
}

async function errorOf(work: Promise<unknown>): Promise<ErrorName | null> {
  try {
    await work;
    return null;
  } catch (error) {
    if (isKeeperError(error)) return error.code;
    throw error;
  }
}
