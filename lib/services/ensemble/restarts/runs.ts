import 'server-only';
import { setTimeout as delay } from 'node:timers/promises';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, type Actor } from '@/lib/services/core/access/actor';
import { changeRefusal, currentPermissions } from '@/lib/services/core/access/decide';
import { presentActor } from '@/lib/services/core/access/still-valid';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { journalFirst, journalOutcome, journalSafely } from '@/lib/services/core/journal/journal';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { takeEnsembleSnapshot, settingsOf, type Targets } from './ensemble-snapshot';
import { restartMember } from './restart-method';
import type { Plan } from './plan';
import { plansKept, putPlan, storedPlans } from './plan-store';
import type { EnsembleSnapshot } from './readiness';
import { reason, type Reason } from './reasons';
import { type RollingPorts, RollingRestart } from './rolling';

/** The plans of one cluster, and the one that runs. */

const snapshotEveryMs = 1_000;

class ClusterRestarts {
  /** The newest first. Only that one can run. */
  plans: Plan[];
  private rolling: RollingRestart | null = null;

  constructor(private readonly cluster: ClusterSettings) {
    this.plans = storedPlans(cluster.id);
    // A plan never continues automatically after the console restarts.
    for (const plan of this.plans.filter(({ state }) => state === 'running')) {
      interrupt(plan);
      journalSafely(() => putPlan(cluster.id, plan));
    }
  }

  /** Saves the plan as the newest. Throws if it cannot be saved. A step is durable before its command runs. */
  save(plan: Plan): void {
    journalFirst(() => putPlan(this.cluster.id, plan));
    this.plans = [plan, ...this.plans.filter(({ id }) => id !== plan.id)].slice(0, plansKept);
  }

  /** Runs the plan on behalf of the current user. */
  run(plan: Plan, first: EnsembleSnapshot, targets: Targets): void {
    const { id, restart } = this.cluster;
    const rolling = new RollingRestart(plan, first, restart.calmSeconds * 1000, this.ports(plan, targets));
    this.rolling = rolling;
    asPurpose(id, 'probe', () => rolling.run()).catch((error: Error) => {
      consoleHost().log.error(
        { event: 'restartFailed', cluster: id, err: error },
        'a rolling restart failed',
      );
      if (this.rolling === rolling) this.stop(reason('failed', { message: error.message }));
    });
  }

  /** Works even if the disk is full. */
  stop(why: Reason): void {
    journalSafely(() => this.rolling?.stop(why, clock.now()));
  }

  /** Does not save, because the database may already be closed. The next start loads the last saved state. */
  end(): void {
    if (this.rolling?.plan.state === 'running') interrupt(this.rolling.plan);
    this.rolling = null;
  }

  private ports(plan: Plan, targets: Targets): RollingPorts {
    const { cluster } = this;
    const actor = currentActor();
    const entry = { cluster: cluster.id, kind: 'restart', actor, before: null, after: null } as const;
    return {
      snapshot: () => delay(snapshotEveryMs, cluster, { ref: false }).then(takeEnsembleSnapshot),
      settings: (member) => settingsOf(cluster, member),
      forbidden: () => (mayRestart(cluster, actor) ? null : reason('accountGone')),
      note: (member) => journalFirst((store) => store.add({ ...entry, path: member, at: clock.now() })),
      restart: (member) => restartMember(cluster, targets.get(member)!, plan.options.returnSeconds),
      transact: () => void clusterSession(cluster).causeTransactions(),
      settle({ attempt }, stopped) {
        const outcome = attempt.isRestarted
          ? 'done'
          : stopped?.cause === 'commandFailed'
            ? 'failed'
            : 'unknown';
        // The reason may quote the command's output, which readers of the history have no permission to see.
        const message = stopped === null ? undefined : `The rolling restart stopped here (${stopped.cause}).`;
        journalOutcome((store) => store.settle(attempt.change, { outcome, message }));
      },
      save: () => (hasEnded(cluster) ? undefined : putPlan(cluster.id, plan)),
    };
  }
}

/** A reload can take the permission away, or make the cluster read-only, while a plan runs. */
function mayRestart(cluster: ClusterSettings, starter: Actor): boolean {
  const actor = presentActor(starter);
  return (
    actor !== null &&
    changeRefusal(cluster) === null &&
    currentPermissions(cluster.id, actor).hasAll('members')
  );
}

function interrupt(plan: Plan): void {
  Object.assign(plan, {
    state: 'stopped',
    endedAt: clock.now(),
    reason: reason('interrupted'),
  } satisfies Partial<Plan>);
}

export const clusterRestarts = perCluster(
  'restarts',
  (cluster: ClusterSettings) => new ClusterRestarts(cluster),
  (restarts) => restarts.end(),
);
