'use client';

import { useTranslations } from 'use-intl';
import { useClock } from '@/components/change-row/use-clock';
import { useDisplay } from '@/components/ui/display';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchLimits } from '@/lib/api/watch-modes';
import { formatBytes } from '@/lib/base/format';

/** Each sentence says what is wrong and what to do, or is null if nothing is. */
export interface WatchTexts {
  readonly state: (watch: SavedWatch) => string | null;
  readonly limit: (watch: SavedWatch) => string | null;
  readonly target: (watch: SavedWatch) => string | null;
  /** The line below a watch's path. */
  readonly summary: (watch: SavedWatch) => { readonly text: string; readonly isWarning: boolean };
}

export const isInactive = ({ state }: SavedWatch): boolean => state !== 'active' && state !== 'starting';

export function useWatchTexts(): WatchTexts {
  const t = useTranslations('watches');
  const { locale } = useDisplay();
  const clock = useClock();
  return {
    state: ({ state, reason, behindSince }) => {
      if (state === 'active' && behindSince !== null)
        return t('stateNotes.behind', { time: clock(behindSince) });
      if (state === 'active' || state === 'starting') return null;
      return t(`stateNotes.${state}`, { days: watchLimits.idleDays, reason: reason ?? '' }).trim();
    },
    limit: ({ leavesOut, unreadable }) => {
      const denied = unreadable > 0 ? t('unreadable', { count: unreadable }) : null;
      if (leavesOut === null) return denied;
      const { what, limit, unit, isShared } = leavesOut;
      const size = unit === 'bytes' ? formatBytes(limit, locale) : t('znodes', { count: limit });
      const text = t(`${isShared ? 'sharedLimits' : 'limits'}.${what}`, { size });
      return denied === null ? text : `${text} ${denied}`;
    },
    target: ({ target, targetFault }) =>
      targetFault === null ? null : t(`targetFaults.${targetFault}`, { target: target ?? '' }),
    summary: (watch) => {
      const { mode, state, znodes, leavesOut, unreadable, isMuted, target, targetFault } = watch;
      const isBehind = state === 'active' && watch.behindSince !== null;
      const sizeOf = (count: number): string =>
        mode === 'subtree' ? t('znodes', { count }) : t('children', { count: Math.max(0, count - 1) });
      const size = mode === 'value' || znodes === null ? null : sizeOf(znodes);
      const parts = [
        state !== 'active' && t(`states.${state}`),
        isBehind && t('states.behind'),
        leavesOut !== null && t('aboveLimit'),
        unreadable > 0 && t('partlyUnreadable'),
        target !== null && targetFault !== null && t('notSentTo', { target }),
        size === null
          ? t(`modes.${mode}`)
          : mode === 'children'
            ? size
            : t('modeAndSize', { mode: t(`modes.${mode}`), size }),
        watch.ignored.length > 0 && t('ignored.count', { count: watch.ignored.length }),
        isMuted && t('muted'),
        target !== null && targetFault === null && t('alsoTo', { target }),
      ];
      return {
        text: parts.filter((part) => part !== false).join(' · '),
        isWarning:
          isInactive(watch) || isBehind || leavesOut !== null || unreadable > 0 || targetFault !== null,
      };
    },
  };
}
