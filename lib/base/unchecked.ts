import { dayMs } from './duration';

/** A problem that can no longer be checked stays open for this time. */
export const uncheckedMs = dayMs;
