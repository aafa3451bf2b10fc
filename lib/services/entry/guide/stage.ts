import 'server-only';
import type { SceneMoment } from '@/lib/api/guide';
import type { LeaderTerm, MemberRole } from '@/lib/api/overview';
import type { MomentOf, SceneId } from '@/lib/base/scenes';
import type { MemberFault } from '@/lib/base/staged-faults';
import type { BundledControl } from '@/lib/config/bundled-control';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterHistory, clusterProber } from '@/lib/services/core/probes/prober';
import type { Reading } from '@/lib/services/core/probes/reading';

/** What the script of a scene works with: the members, what the console reads of them, and the list of what happened. */

const lookEveryMs = 400;
/** What nothing on one machine should take longer than. */
const patienceMs = 40_000;

export type Readings = ReadonlyMap<string, Reading>;

/** What keeps a scene from going on; the guide shows the sentence. */
export class SceneFault extends Error {
  override readonly name = 'SceneFault';
}

/**
 * What a scene does, and which facts it tells: the moments that its data has, and no others. It begins with a whole ensemble.
 * Faults end by themselves, and `guide.ts` ends what is left of them after every script, however it went.
 */
export type Script<Id extends SceneId> = (stage: Stage<MomentOf<Id>>) => Promise<void>;

export interface StageOptions {
  readonly cluster: ClusterSettings;
  readonly control: BundledControl;
  /** The person ended the scene. */
  readonly signal: AbortSignal;
  readonly tell: (moment: SceneMoment) => void;
  /** Resolves when the person gives the cue. */
  readonly cued: Promise<void>;
}

export class Stage<Moment extends string = string> {
  readonly cluster: ClusterSettings;

  constructor(private readonly options: StageOptions) {
    this.cluster = options.cluster;
  }

  tell(id: Moment, facts: SceneMoment['facts'] = {}): void {
    this.options.tell({ id, at: clock.now(), facts });
  }

  /** Readings of now, which all pages show. */
  look(): Promise<Readings> {
    return clusterProber(this.cluster).refresh(lookEveryMs / 2);
  }

  /** Looks at the members until `find` finds something. */
  until<Found>(find: (readings: Readings) => Found | null, what: string): Promise<Found> {
    return this.waitFor(async () => find(await this.look()), what);
  }

  async waitFor<Found>(
    look: () => Promise<Found | null> | Found | null,
    what: string,
    { everyMs = lookEveryMs, forMs = patienceMs } = {},
  ): Promise<Found> {
    const deadline = performance.now() + forMs;
    while (performance.now() < deadline) {
      this.options.signal.throwIfAborted();
      const found = await look();
      if (found !== null) return found;
      await this.pause(everyMs);
    }
    throw new SceneFault(`Within ${forMs / 1000} s the console did not see that ${what}.`);
  }

  /** Rejects when the person ends the scene. */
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

  /** Waits until the person goes on. */
  async cue(): Promise<void> {
    await Promise.race([this.options.cued, this.pause(patienceMs * 10)]);
  }

  /** Every member serves, and one of them leads or stands alone. */
  whole(): Promise<Readings> {
    return this.until((readings) => (isWhole(readings) ? readings : null), 'all members serve');
  }

  /** Who leads now, with the beginning of its time. */
  async leader(): Promise<LeaderTerm> {
    return this.until(() => this.currentTerm(), 'a member leads');
  }

  private currentTerm(): LeaderTerm | null {
    const [term] = clusterHistory(this.cluster).terms(1);
    return term !== undefined && term.to === null && term.epoch !== null ? term : null;
  }

  /** The first leader of a later epoch. */
  async leaderAfter({ epoch }: LeaderTerm): Promise<LeaderTerm> {
    return this.until(() => {
      const term = this.currentTerm();
      return term !== null && term.epoch! > epoch! ? term : null;
    }, 'another member leads');
  }

  /** Kills the members' processes, which start again after that time. Resolves when the console has seen them gone. */
  async stop(members: readonly string[], forMs: number): Promise<void> {
    for (const member of members) {
      if (!this.options.control.stop(member, forMs)) throw notOurs(member);
    }
    const areGone = (readings: Readings) =>
      members.every((member) => readings.get(member)?.up === false) ? true : null;
    await this.until(areGone, `${members.join(', ')} stopped`);
  }

  disturb(member: string, fault: MemberFault, forMs: number): void {
    if (!this.options.control.disturb(member, fault, forMs)) throw notOurs(member);
  }

  /** Ends all disturbances. */
  restore(): void {
    this.options.control.restore();
  }

  /** Their names, in the order of their ports. */
  withRole(readings: Readings, ...roles: readonly MemberRole[]): string[] {
    return [...readings].filter(([, { role }]) => roles.includes(role)).map(([member]) => member);
  }
}

function notOurs(member: string): SceneFault {
  return new SceneFault(`${member} does not run under this console now, so it is left alone.`);
}

const serving = ['leader', 'follower', 'observer', 'standalone'];

export function isWhole(readings: Readings): boolean {
  const roles = [...readings.values()].map(({ role }) => role);
  return (
    roles.every((role) => serving.includes(role)) && roles.some((role) => /^(leader|standalone)$/.test(role))
  );
}
