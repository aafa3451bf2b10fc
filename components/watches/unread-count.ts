import { watchLimits } from '@/lib/api/watch-modes';

/** The console stops counting at its limit. */
export const unreadText = (count: number): string =>
  count >= watchLimits.unread ? `${watchLimits.unread - 1}+` : String(count);
