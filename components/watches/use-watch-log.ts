'use client';

import { useMemo, useSyncExternalStore } from 'react';
import { useStorageOwner } from '@/components/account/visitor';
import { useVisibility } from '@/lib/queries/permissions';
import { covers } from './coverage';
import { logStore, seenStore } from './log-store';
import { useWatchList } from './use-watch-list';
import { emptyLog, unseenCount, type WatchEntry, type WatchLog } from './watch-log';

export interface ShownLog extends Pick<WatchLog, 'entries' | 'marks' | 'seq'> {
  /** The position up to which the user has read. */
  readonly seen: number;
  readonly unseen: number;
  readonly markSeen: () => void;
  readonly clear: () => void;
}

/** Returns the changes of the current watches, as far as the user's present roles show them. */
export function useWatchLog(cluster: string): ShownLog {
  const owner = useStorageOwner(cluster);
  const { watches } = useWatchList(cluster);
  const visibility = useVisibility(cluster);
  const log = useSyncExternalStore(
    logStore.subscribe,
    () => logStore.read(owner),
    () => emptyLog,
  );
  const seen = useSyncExternalStore(
    seenStore.subscribe,
    () => seenStore.read(owner),
    () => 0,
  );
  return useMemo(() => {
    const { sees, showsName } = visibility;
    const entries = log.entries
      .filter((entry) => entry.path === '' || showsName(entry.path))
      .filter((entry) => watches.some((watch) => covers(watch, entry)))
      .map((entry): WatchEntry =>
        entry.preview === undefined || sees(entry.path)
          ? entry
          : { ...entry, preview: undefined, omitted: 'noAuth' },
      );
    return {
      entries,
      marks: log.marks,
      seq: log.seq,
      seen,
      unseen: unseenCount(entries, seen),
      markSeen: () => {
        if (log.seq > seenStore.read(owner)) seenStore.write(owner, String(log.seq));
      },
      clear: () => logStore.write(owner, JSON.stringify({ ...logStore.read(owner), entries: [] })),
    };
  }, [owner, watches, visibility, log, seen]);
}
