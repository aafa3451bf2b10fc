import type { SavedWatch } from '@/lib/api/saved-watches';

/** Helpers for the unread counts on the Watches page and in the top bar. */

/** Since when a watch's differences are listed. */
export const readAt = ({ seenAt, since }: SavedWatch): number => seenAt ?? since;

export const hasNews = ({ isMuted, unread }: SavedWatch): boolean => !isMuted && unread > 0;

/** Returns null while a watch is being counted. */
export const differencesOf = (watches: readonly SavedWatch[]): number | null =>
  watches.reduce<number | null>(
    (sum, { differences }) => (sum === null || differences === null ? null : sum + differences),
    0,
  );

const badgeMax = 99;

export const badgeText = (count: number): string => (count > badgeMax ? `${badgeMax}+` : String(count));
