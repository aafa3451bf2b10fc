import type { RecorderFailure, RecorderState } from '@/lib/api/recorder';
import { minuteMs } from '@/lib/base/duration';

/** Decides when a recorder that is turned on has stopped recording. Pure. */

/** A recorder reconnects within seconds after an election or an exit. */
const failingMs = minuteMs;
/** The first sync of a large tree takes minutes. */
const catchingUpMs = 30 * minuteMs;
const exits = { count: 3, withinMs: 10 * minuteMs, forgottenAfterMs: 5 * minuteMs };

export interface RecorderReading {
  readonly state: RecorderState;
  readonly fault: RecorderFailure | null;
  readonly reason: string | null;
  readonly behindSeconds: number | null;
  readonly pause: 'slowLink' | 'snapshots' | null;
}

export interface RecorderInterruption {
  readonly since: number;
  readonly why: RecorderFailure | 'crashing' | 'slowLink' | 'snapshots' | 'lagging' | 'other';
  readonly reason: string | null;
}

export class Interruptions {
  private since: number | null = null;
  private exits: { readonly at: number; readonly reason: string }[] = [];
  private crashingSince: number | null = null;

  noteExit(now: number, reason: string): void {
    if (!this.isCrashing(now)) this.crashingSince = null;
    const recent = this.exits.filter(({ at }) => Math.abs(now - at) < exits.withinMs);
    this.exits = [...recent, { at: now, reason }].slice(-exits.count);
    if (this.exits.length === exits.count) this.crashingSince ??= this.exits[0]!.at;
  }

  /** Call this when the recorder is in sync, or cannot be because the ensemble is down. */
  reset(): void {
    this.since = null;
  }

  read(
    now: number,
    { state, fault, reason, behindSeconds, pause }: RecorderReading,
  ): RecorderInterruption | null {
    if (state === 'level') this.since = null;
    else this.since = Math.min(this.since ?? now, now);
    if (this.isCrashing(now))
      return { since: this.crashingSince!, why: 'crashing', reason: this.exits.at(-1)!.reason };
    const { since } = this;
    if (since === null || now - since < failingMs) return null;
    if (state === 'lagging')
      return (behindSeconds ?? 0) * 1_000 < failingMs ? null : { since, why: state, reason: null };
    const isSyncing = state === 'receiving' || state === 'behind';
    const why = pause ?? (isSyncing ? null : fault);
    return why === null && now - since < catchingUpMs ? null : { since, why: why ?? 'other', reason };
  }

  private isCrashing(now: number): boolean {
    return this.crashingSince !== null && Math.abs(now - this.exits.at(-1)!.at) < exits.forgottenAfterMs;
  }
}
