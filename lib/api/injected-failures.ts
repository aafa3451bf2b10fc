/**
 * Failures that guided scenes inject into a member started by `npm start`. The launcher sends them over the member's
 * IPC channel, and the member ends them after a timeout.
 */

/** The launcher sets this variable. Members without it ignore these messages. */
export const failureInjectionVariable = 'ZOODECK_TAKES_FAULTS';

/** Caps the duration that a message requests. */
export const injectedFailureMsMax = 30_000;

/** `cutOff`: no connection to other members. `slowDisk`: each write to the log takes `slowDiskMs` longer. */
export const injectedFailures = ['cutOff', 'slowDisk'] as const;
export type InjectedFailure = (typeof injectedFailures)[number];
export const slowDiskMs = 400;

export interface InjectedFailureMessage {
  readonly fault: InjectedFailure;
  /** 0 ends the failure immediately. */
  readonly forMs: number;
}

/** Returns the validated message, or null for any other message. */
export function parseInjectedFailure(message: unknown): InjectedFailureMessage | null {
  if (typeof message !== 'object' || message === null) return null;
  const { fault, forMs } = message as Partial<InjectedFailureMessage>;
  if (!injectedFailures.some((known) => known === fault) || typeof forMs !== 'number') return null;
  if (!Number.isFinite(forMs) || forMs < 0) return null;
  return { fault: fault!, forMs: Math.min(forMs, injectedFailureMsMax) };
}
