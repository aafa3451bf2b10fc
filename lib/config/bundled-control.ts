import type { InjectedFailure } from '@/lib/api/injected-failures';

/**
 * Lets guided scenes and rolling restarts control the members that this process started. The launcher installs it on
 * `globalThis`, where Next's copy of this module finds it. Injected failures end after at most `injectedFailureMsMax`.
 */
export interface BundledControl {
  /** The `host:port` of each member. */
  readonly members: readonly string[];
  /** Kills the member's process and restarts it after `forMs`. Returns false if it is not running. */
  stop(member: string, forMs: number): boolean;
  /** Injects a failure. Returns false if the member is not running or does not accept failures. */
  inject(member: string, fault: InjectedFailure, forMs: number): boolean;
  /** Ends all injected failures. */
  restore(): void;
}

const key = Symbol.for('zoodeck.bundledControl');
type Holder = Record<symbol, unknown>;

export function installBundledControl(control: BundledControl | null): void {
  (globalThis as Holder)[key] = control;
}

/** Returns null if no bundled members run. */
export function bundledControl(): BundledControl | null {
  return ((globalThis as Holder)[key] as BundledControl | undefined) ?? null;
}
