import type { MemberFault } from '@/lib/base/staged-faults';

/**
 * What guided scenes and rolling restarts may do to the members that this process started, and to no others. The launcher offers it, and
 * Next's copy of this module finds it in the same process. Every fault ends by itself after at most `faultMsMax`.
 */
export interface BundledControl {
  /** `host:port` of the members, as the console's pages name them. */
  readonly members: readonly string[];
  /** Kills the member's process and starts it again later. False where none runs here now. */
  stop(member: string, forMs: number): boolean;
  /** False where the member does not run here now, or takes no faults. */
  disturb(member: string, fault: MemberFault, forMs: number): boolean;
  /** Ends all faults now. */
  restore(): void;
}

const key = Symbol.for('zoodeck.bundledControl');
type Holder = Record<symbol, unknown>;

export function installBundledControl(control: BundledControl): void {
  (globalThis as Holder)[key] = control;
}

/** Null where `npm start` started no members. */
export function bundledControl(): BundledControl | null {
  return ((globalThis as Holder)[key] as BundledControl | undefined) ?? null;
}
