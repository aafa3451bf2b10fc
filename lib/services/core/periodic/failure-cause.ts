import { isApiError } from '@/lib/api/errors';
import { causeChain } from '@/lib/base/cause-chain';
import { isConnectionFault } from '@/lib/client/faults';

/** Classifies the errors of background work. Pure. */

/** Whether the work failed because a cluster cannot be reached, which is a problem of that cluster. */
export const isClusterUnreachable = (error: unknown): boolean =>
  causeChain(error).some((one) => isConnectionFault(one) || isApiError(one, 'SCAN_INTERRUPTED'));

export interface FailureCause {
  readonly cause: 'stored' | 'code' | 'other';
  /** The kind of stored data, or the error's code. */
  readonly what: string;
}

/** An error's message may name znodes and hosts, so only this much of it leaves the log. */
export function failureCauseOf(error: unknown): FailureCause {
  for (const one of causeChain(error).reverse()) {
    const { code, storedSubject } = one as { code?: unknown; storedSubject?: unknown };
    if (typeof storedSubject === 'string') return { cause: 'stored', what: storedSubject };
    if (typeof code === 'string' && /^[A-Z][A-Z\d_]{1,40}$/.test(code)) return { cause: 'code', what: code };
  }
  return { cause: 'other', what: '' };
}
