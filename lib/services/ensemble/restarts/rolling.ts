import { restartRank, restartRole } from '../members/restart-advice';
import { Bystanders } from './bystanders';
import { DigestCheck } from './digest-check';
import { nextStep, openStep, type OpenStep, type Plan, type Settings, type RestartStep } from './plan';
import { isNewProcess, markOf } from './process-mark';
import { absence, type EnsembleSnapshot, serves, whyNotReady, whyUnhealthy } from './readiness';
import { reason, type Reason } from './reasons';
import { latencyMs, whySlow, wrongSettings, wrongVersion, wrongZnodeCount } from './verify-member';

/**
 * Runs one plan until it finishes or stops. Invariants: a member restarts only directly after a snapshot showed a
 * healthy ensemble, and no step begins while another is open. Time and effects go through ports, so tests can simulate
 * the ensemble.
 */

export interface RestartOutcome {
  readonly output: string;
  readonly fault: Reason | null;
  /** The command failed because its reply was lost, so it may still restart the member. */
  readonly mayAct?: boolean;
  /**
   * Set if the command may leave its member running, as an idempotent script does. It may also restart the member after
   * it has ended, so the old process is accepted only from this time on.
   */
  readonly graceEndsAt?: number;
}

export interface RollingPorts {
  /** Reads all members, about once a second. */
  snapshot(): Promise<EnsembleSnapshot>;
  /** Returns null if the member does not allow `conf`, and undefined if it did not reply. */
  settings(member: string): Promise<Settings | null | undefined>;
  /** Returns why the plan is no longer authorized, or null. */
  forbidden(): Reason | null;
  /** Records the restart in the history before it happens, and returns the id of the entry. */
  note(member: string): number;
  /** Never rejects. */
  restart(member: string): Promise<RestartOutcome>;
  /** Causes a transaction that changes no znode. */
  transact(): void;
  /** Records that a step finished, or that the plan stopped during it. */
  settle(step: OpenStep, stopped: Reason | null): void;
  /** Throws if the plan cannot be saved. */
  save(): void;
}

/** Healthy snapshots needed in a row. A member that crashes soon after its start must not count as back. */
const healthySnapshotsNeeded = 3;
const readyMinutes = 10;

class Stopped extends Error {
  constructor(readonly reason: Reason) {
    super(reason.is.en);
  }
}

function stopIf(why: Reason | null): void {
  if (why !== null) throw new Stopped(why);
}

/** Sorts observers first, then followers, then the leader. Roles may change while a plan waits. */
function sortSteps(steps: RestartStep[], { members, config }: EnsembleSnapshot): void {
  for (const step of steps)
    if (step.doneAt === null)
      step.role = restartRole(
        members.find(({ name }) => name === step.member)!,
        config,
      );
  const rank = ({ doneAt, role }: RestartStep): number => (doneAt === null ? restartRank[role] : -1);
  steps.sort((left, right) => rank(left) - rank(right));
}

export function newSteps(snapshot: EnsembleSnapshot): RestartStep[] {
  const steps = snapshot.members.map(({ name }): RestartStep => ({
    member: name,
    role: 'follower',
    command: null,
    output: '',
    attempt: null,
    doneAt: null,
  }));
  sortSteps(steps, snapshot);
  return steps;
}

export class RollingRestart {
  private before: EnsembleSnapshot;
  /** Null until the restarted member serves. */
  private digests: DigestCheck | null = null;

  constructor(
    readonly plan: Plan,
    private last: EnsembleSnapshot,
    private readonly calmMs: number,
    private readonly ports: RollingPorts,
  ) {
    this.before = last;
  }

  /** Rejects only if a port throws. */
  async run(): Promise<void> {
    const { plan } = this;
    try {
      await this.resume();
      while (nextStep(plan) !== undefined) {
        const step = await this.begin();
        this.requireRunning();
        await this.awaitReturn(step, this.ports.restart(step.member));
      }
      Object.assign(plan, { state: 'done', endedAt: this.last.now, reason: null } satisfies Partial<Plan>);
      this.ports.save();
    } catch (error) {
      if (!(error instanceof Stopped)) throw error;
      this.stop(error.reason, this.last.now);
    }
  }

  /** Starts no further command. A running command may finish, because killing it could leave its member down. */
  stop(why: Reason, now: number): void {
    const { plan } = this;
    if (plan.state !== 'running') return;
    Object.assign(plan, { state: 'stopped', endedAt: now, reason: why } satisfies Partial<Plan>);
    const step = openStep(plan);
    if (step !== undefined) this.ports.settle(step, why);
    this.ports.save();
  }

  private requireRunning(): void {
    if (this.plan.state !== 'running') stopIf(this.plan.reason);
  }

  private async snapshot(): Promise<EnsembleSnapshot> {
    const previous = this.last;
    this.last = await this.ports.snapshot();
    this.before = previous;
    this.requireRunning();
    return this.last;
  }

  private async settings(member: string): ReturnType<RollingPorts['settings']> {
    const settings = await this.ports.settings(member);
    this.requireRunning();
    return settings;
  }

  /** A continued plan finishes its open step first. It retries only if the last attempt can no longer take effect. */
  private async resume(): Promise<void> {
    const step = openStep(this.plan);
    if (step === undefined) return;
    this.observe(step);
    const isUntouched = serves(this.last.readings.get(step.member)) && !step.attempt.isRestarted;
    if (isUntouched && this.last.now >= step.attempt.actsUntil) (step as RestartStep).attempt = null;
    else await this.awaitReturn(step, Promise.resolve({ output: step.output, fault: null }));
  }

  /** Waits until the next member may restart, and opens its step. */
  private async begin(): Promise<OpenStep> {
    const { plan, ports, calmMs } = this;
    const deadline = this.last.now + calmMs + readyMinutes * 60_000;
    const others = plan.steps.some(({ doneAt }) => doneAt !== null)
      ? new Bystanders(this.last, null, true)
      : null;
    let ready = null as { readonly step: RestartStep; readonly settings: Settings | null } | null;
    for (;;) {
      const snapshot = await this.snapshot();
      stopIf(ports.forbidden() ?? others?.fault(snapshot) ?? null);
      sortSteps(plan.steps, snapshot);
      const step = nextStep(plan)!;
      const wait = whyNotReady(snapshot, this.before, step.member, calmMs);
      if (wait === null && ready?.step === step) return this.open(step, ready.settings);
      // Reading the settings takes time, so another snapshot is checked before the restart.
      const settings: Settings | null | undefined =
        wait === null ? await this.settings(step.member) : undefined;
      ready = settings === undefined ? null : { step, settings };
      plan.reason =
        wait ?? (ready === null ? reason('settingsUnread', { member: step.member }) : reason('looking'));
      if (ready === null && snapshot.now > deadline)
        stopIf(reason('notReady', { minutes: readyMinutes, why: plan.reason.is, advice: plan.reason.next }));
    }
  }

  private open(step: RestartStep, settings: Settings | null): OpenStep {
    const { plan, last } = this;
    const reading = last.readings.get(step.member)!;
    const attempt = {
      beganAt: last.now,
      before: markOf(reading),
      version: reading.version,
      settings,
      latencyMs: latencyMs(this.before, last),
      change: this.ports.note(step.member),
      actsUntil: plan.way === 'person' ? 0 : last.now + plan.options.returnSeconds * 1000,
      wasGone: false,
      isRestarted: false,
    };
    const opened = Object.assign(step, { attempt, output: '' });
    this.ports.save();
    return opened;
  }

  private observe({ member, attempt }: OpenStep): void {
    const reading = this.last.readings.get(member)!;
    if (reading.silence === 'refused') attempt.wasGone = true;
    if (serves(reading))
      attempt.isRestarted ||= isNewProcess(attempt.before, markOf(reading), attempt.wasGone) !== false;
  }

  private async awaitReturn(step: OpenStep, command: Promise<RestartOutcome>): Promise<void> {
    const { plan, ports } = this;
    const { member, attempt } = step;
    const { returnSeconds } = plan.options;
    const others = new Bystanders(
      this.last,
      member,
      step.role === 'leader' || !serves(this.last.readings.get(member)),
    );
    let outcome = null as RestartOutcome | null;
    void command.then((result) => (outcome = result));
    let since = this.last.now;
    this.digests = null;
    for (let good = 0; good < healthySnapshotsNeeded;) {
      const snapshot = await this.snapshot();
      const reading = snapshot.readings.get(member)!;
      this.observe(step);
      if (!serves(reading)) this.digests = null;
      if (outcome !== null) step.output = outcome.output;
      if (outcome?.fault && outcome.mayAct !== true) attempt.actsUntil = 0;
      stopIf(others.fault(snapshot) ?? outcome?.fault ?? null);
      if (reading.role === 'standalone') stopIf(reason('alone', { member }));
      // In a manual restart and during a grace period, the timeout starts only when the member goes down.
      const mayGoDown = plan.way === 'person' || snapshot.now < (outcome?.graceEndsAt ?? 0);
      if (mayGoDown && serves(reading) && !attempt.isRestarted) {
        since = snapshot.now;
        plan.reason = whyUnhealthy(snapshot, this.before) ?? reason('person', { member });
        continue;
      }
      const wait =
        absence(member, reading) ??
        (outcome === null ? reason('commandRuns', { member }) : await this.verify(step, outcome, good));
      good = wait === null ? good + 1 : 0;
      plan.reason = wait ?? reason('looking');
      if (wait !== null && snapshot.now - since > returnSeconds * 1000)
        stopIf(reason('notBack', { member, seconds: returnSeconds, why: wait.is, advice: wait.next }));
    }
    step.doneAt = this.last.now;
    ports.settle(step, null);
    ports.save();
  }

  /** Verifies a serving member. Returns what to wait for, and stops the plan if waiting cannot help. */
  private async verify(step: OpenStep, outcome: RestartOutcome, good: number): Promise<Reason | null> {
    const { before, last, plan } = this;
    const { member, attempt } = step;
    if (!attempt.isRestarted && outcome.graceEndsAt === undefined) return reason('notRestarted', { member });
    const reading = last.readings.get(member)!;
    stopIf(wrongVersion(step, reading, plan.options) ?? wrongZnodeCount(step, before, last));
    this.digests ??= new DigestCheck(member, () => this.ports.transact());
    const verdict = this.digests.next(last);
    if (verdict?.isFinal === true) stopIf(verdict.reason);
    const wait = whyUnhealthy(last, before) ?? verdict?.reason ?? whySlow(step, before, last);
    if (wait !== null || good > 0 || attempt.settings === null) return wait;
    const settings = await this.settings(member);
    if (settings === null && plan.options.newSettings) return null;
    if (settings === null || settings === undefined) return reason('settingsUnread', { member });
    stopIf(wrongSettings(step, settings, plan.options));
    return null;
  }
}
