import { dayMs } from '@/lib/base/duration';

/** A problem that can no longer be checked stays open for this time. */
export const uncheckedMs = dayMs;
