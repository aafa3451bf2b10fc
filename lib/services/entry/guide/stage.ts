import 'server-only';
import type { SceneEvent } from '@/lib/api/guide';
import type { LeaderTerm, MemberRole } from '@/lib/api/overview';
import type { SceneEventOf, SceneId } from '@/lib/api/scenes';
import type { InjectedFailure } from '@/lib/api/injected-failures';
import type { BundledControl } from '@/lib/config/bundled-control';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { ensembleHistoryOf, clusterProber } from '@/lib/services/core/probes/prober';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** The environment of a scene's script: controls the members, probes them, and reports the scene's steps. */

const pollEveryMs = 400;
/** No step should take longer on a single machine. */
const stepTimeoutMs = 40_000;

export type Readings = ReadonlyMap<string, ProbeReading>;

/** Stops a scene. The guide shows its message. */
export class SceneError extends Error {
  override readonly name = 'SceneError';
}

/**
 * A scene's script. It may report only the steps that the scene defines, and starts with a healthy ensemble. Injected
 * failures end by themselves, and `guide.ts` clears any that remain after every script.
 */
export type Script<Id extends SceneId> = (stage: Stage<SceneEventOf<Id>>) => Promise<void>;

export interface StageOptions {
  readonly cluster: ClusterSettings;
  readonly control: BundledControl;
  /** Aborts when the user ends the scene. */
  readonly signal: AbortSignal;
  readonly report: (event: SceneEvent) => void;
  /** Resolves when the user continues. */
  readonly cued: Promise<void>;
}

export class Stage<EventId extends string = string> {
  readonly cluster: ClusterSettings;

  constructor(private readonly options: StageOptions) {
    this.cluster = options.cluster;
  }

  report(id: EventId, facts: SceneEvent['facts'] = {}): void {
    this.options.report({ id, at: clock.now(), facts });
  }

  /** Returns fresh readings, which all pages share. */
  probe(): Promise<Readings> {
    return clusterProber(this.cluster).refresh(pollEveryMs / 2);
  }

  until<Found>(find: (readings: Readings) => Found | null, what: string): Promise<Found> {
    return this.waitFor(async () => find(await this.probe()), what);
  }

  async waitFor<Found>(
    check: () => Promise<Found | null> | Found | null,
    what: string,
    { everyMs = pollEveryMs, forMs = stepTimeoutMs } = {},
  ): Promise<Found> {
    const deadline = performance.now() + forMs;
    while (performance.now() < deadline) {
      this.options.signal.throwIfAborted();
      const found = await check();
      if (found !== null) return found;
      await this.pause(everyMs);
    }
    throw new SceneError(`Within ${forMs / 1000} s the console did not see that ${what}.`);
  }

  /** Rejects when the user ends the scene. */
  pause(ms: number): Promise<void> {
    const { signal } = this.options;
    return new Promise((resolve, reject) => {
      const end = (): void => {
        clearTimeout(timer);
        reject(signal.reason as Error);
      };
      const timer = setTimeout(() => {
        signal.removeEventListener('abort', end);
        resolve();
      }, ms);
      if (signal.aborted) end();
      signal.addEventListener('abort', end, { once: true });
    });
  }

  async cue(): Promise<void> {
    await Promise.race([this.options.cued, this.pause(stepTimeoutMs * 10)]);
  }

  untilAllServe(): Promise<Readings> {
    return this.until((readings) => (isEnsembleServing(readings) ? readings : null), 'all members serve');
  }

  async leader(): Promise<LeaderTerm> {
    return this.until(() => this.currentTerm(), 'a member leads');
  }

  private currentTerm(): LeaderTerm | null {
    const [term] = ensembleHistoryOf(this.cluster).terms(1);
    return term !== undefined && term.to === null && term.epoch !== null ? term : null;
  }

  async leaderAfter({ epoch }: LeaderTerm): Promise<LeaderTerm> {
    return this.until(() => {
      const term = this.currentTerm();
      return term !== null && term.epoch! > epoch! ? term : null;
    }, 'another member leads');
  }

  /** Kills the members' processes, which restart after `forMs`. Resolves when the probes show them as down. */
  async stop(members: readonly string[], forMs: number): Promise<void> {
    for (const member of members) {
      if (!this.options.control.stop(member, forMs)) throw notOurs(member);
    }
    const areGone = (readings: Readings) =>
      members.every((member) => readings.get(member)?.up === false) ? true : null;
    await this.until(areGone, `${members.join(', ')} stopped`);
  }

  injectFailure(member: string, fault: InjectedFailure, forMs: number): void {
    if (!this.options.control.inject(member, fault, forMs)) throw notOurs(member);
  }

  restore(): void {
    this.options.control.restore();
  }

  /** Returns the names of the members with these roles, in port order. */
  withRole(readings: Readings, ...roles: readonly MemberRole[]): string[] {
    return [...readings].filter(([, { role }]) => roles.includes(role)).map(([member]) => member);
  }
}

function notOurs(member: string): SceneError {
  return new SceneError(`${member} is not managed by this console now, so it was not changed.`);
}

const serving = ['leader', 'follower', 'observer', 'standalone'];

export function isEnsembleServing(readings: Readings): boolean {
  const roles = [...readings.values()].map(({ role }) => role);
  return (
    roles.every((role) => serving.includes(role)) && roles.some((role) => /^(leader|standalone)$/.test(role))
  );
}
