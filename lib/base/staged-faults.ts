/**
 * Failures that guided scenes inject into a member started by `npm start`. The launcher sends them over the member's
 * IPC channel, and the member ends them after a timeout.
 */

/** The launcher sets this variable. Members without it ignore these messages. */
export const takesFaultsVariable = 'ZOODECK_TAKES_FAULTS';

/** Caps the duration that a message requests. */
export const faultMsMax = 30_000;

/** `cutOff`: no connection to other members. `slowDisk`: each write to the log takes `slowDiskMs` longer. */
export const memberFaults = ['cutOff', 'slowDisk'] as const;
export type MemberFault = (typeof memberFaults)[number];
export const slowDiskMs = 400;

export interface FaultMessage {
  readonly fault: MemberFault;
  /** 0 ends the failure immediately. */
  readonly forMs: number;
}

/** Returns the validated message, or null for any other message. */
export function faultMessage(message: unknown): FaultMessage | null {
  if (typeof message !== 'object' || message === null) return null;
  const { fault, forMs } = message as Partial<FaultMessage>;
  if (!memberFaults.some((known) => known === fault) || typeof forMs !== 'number') return null;
  if (!Number.isFinite(forMs) || forMs < 0) return null;
  return { fault: fault!, forMs: Math.min(forMs, faultMsMax) };
}
