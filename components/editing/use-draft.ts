'use client';

import { useMemo, useSyncExternalStore } from 'react';
import { useVisitor } from '@/components/account/visitor';
import type { DraftKey, DraftPart, MemoryOnlyCause, StoredPart } from '@/lib/queries/draft-store';
import { drafts, useDraftKeys } from '@/lib/queries/drafts';
import { usePointInTime } from '@/lib/queries/point-in-time';

export interface KeptDraft<Value, Part = DraftPart> {
  readonly key: DraftKey<Part>;
  /** Null without a draft, and while the page shows the past. */
  readonly value: Value | null;
  readonly memoryOnly: MemoryOnlyCause | null;
  /** The value must be plain JSON. Later releases have to read it. */
  readonly keep: (value: Value, isSecret?: boolean) => void;
  readonly drop: () => void;
}

const useUser = (): string => useVisitor().person?.name ?? '';

/** Returns the user's draft of one part of a znode. `isValid` checks the shape of what browser storage contains. */
export function useDraft<Value extends object, Part extends StoredPart>(
  cluster: string,
  path: string,
  part: Part,
  isValid: (stored: unknown) => stored is Value,
): KeptDraft<Value, Part> {
  const user = useUser();
  const isPast = usePointInTime() !== null;
  const key = useMemo(() => ({ user, cluster, path, part }), [user, cluster, path, part]);
  const stored = useSyncExternalStore(
    drafts.subscribe,
    () => (isPast ? null : drafts.read(key)),
    () => null,
  );
  const memoryOnly = useSyncExternalStore(
    drafts.subscribe,
    () => drafts.memoryOnlyCause(key),
    () => null,
  );
  return {
    key,
    value: stored !== null && isValid(stored) ? stored : null,
    memoryOnly,
    keep: (value, isSecret = false) => drafts.keep(key, value, isSecret),
    drop: () => drafts.drop(key),
  };
}

/** Lists the user's drafts in a cluster. Typing does not change the list. */
export function useClusterDrafts(cluster: string): readonly DraftKey[] {
  const user = useUser();
  const keys = useDraftKeys();
  const isPast = usePointInTime() !== null;
  return useMemo(
    () => keys.filter((key) => !isPast && key.user === user && key.cluster === cluster),
    [keys, user, cluster, isPast],
  );
}
