import { useEffect, useRef } from 'react';
import { consoleTime } from '@/lib/base/console-clock';
import {
  ownReadBytesMax,
  readingEveryMs,
  sessionsBytes,
  watchesBytes,
} from '@/lib/api/member-facts/reading-costs';
import { useOverview } from './overview';

/** Clocks and timers are not exact. */
const marginMs = 200;

interface Read {
  mutate(
    variables?: undefined,
    options?: { onSuccess?: (answer: { readonly reading: { readonly at: number } | null }) => void },
  ): void;
}

/**
 * Queries the members when a page opens or its `subject` changes, if that is cheap.
 * The console returns its last result if that is only seconds
 * old. The hook then queries once more as soon as allowed, so that the page includes everything up to its opening.
 * `bytes` is the estimated size of the members' output: undefined while loading, null if unknown. Returns whether the
 * user has to confirm the query first.
 */
export function useReadOnOpen(read: Read, subject: string, bytes: number | null | undefined): boolean {
  const opened = useRef<string | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const { mutate } = read;
  const isSmall = typeof bytes === 'number' && bytes <= ownReadBytesMax;
  useEffect(() => {
    if (!isSmall || opened.current === subject) return;
    opened.current = subject;
    const openedAt = consoleTime(Date.now());
    mutate(undefined, {
      onSuccess({ reading }) {
        const age = reading === null ? 0 : openedAt - reading.at;
        if (age > 0) timer.current = setTimeout(() => mutate(), Math.max(0, readingEveryMs - age) + marginMs);
      },
    });
  }, [isSmall, subject, mutate]);
  useEffect(() => () => clearTimeout(timer.current), [subject]);
  return bytes !== undefined && !isSmall;
}

/** Estimates the bytes that reading all sessions costs, from the probes' metrics. */
export function useSessionsBytes(cluster: string): number | null | undefined {
  const { data, error } = useOverview(cluster, { isPolled: false });
  if (data !== undefined) return sessionsBytes(data.members);
  return error === null ? undefined : null;
}

/** Estimates the bytes that reading all watches costs at most, assuming that each is on a different path. */
export function useWatchesBytes(cluster: string): number | null | undefined {
  const { data, error } = useOverview(cluster, { isPolled: false });
  if (data === undefined) return error === null ? undefined : null;
  const watches = data.members.reduce((sum, member) => sum + (member.watches ?? 0), 0);
  return watchesBytes({ watches, paths: watches });
}
