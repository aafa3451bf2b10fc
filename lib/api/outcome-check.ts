import { isApiError } from './errors';
import type { OutcomeCheck } from './znodes';

/** Returns the result of the check after a write's response was lost. Null for other errors, or if there is no result. */
export function outcomeCheckOf(error: unknown): OutcomeCheck | null {
  if (!isApiError(error, 'OUTCOME_UNKNOWN')) return null;
  return (error.details['check'] as OutcomeCheck | undefined) ?? null;
}
