import type { StreamedChange, StreamedGap, WatchedChange } from '@/lib/api/saved-watches';
import type { SentEvent } from '../../support/saved-watches';

/** The rows of a watch and the events of a script's stream, in one form. */

export interface ShownChange {
  readonly kind: string;
  readonly path: string;
  /** Undefined if there is none, or if it is unknown. */
  readonly old: string | undefined;
  readonly value: string | undefined;
  readonly merged: number;
  readonly zxid: string | null;
}

export interface ShownGap extends StreamedGap {
  /** If above 0, it only counts the creations and deletions of children that have no row. */
  readonly missed: number;
}

export interface Shown {
  /** Oldest first. */
  readonly changes: readonly ShownChange[];
  readonly gaps: readonly ShownGap[];
}

export function shownByRows(rows: readonly WatchedChange[]): Shown {
  const changes = [] as ShownChange[];
  const gaps = [] as ShownGap[];
  for (const { kind, path, at, zxid = null, preview, recorded } of rows) {
    const { since, thinned, compared = false } = recorded!;
    if (kind === 'gap') gaps.push({ path, from: since, to: at, compared, missed: thinned });
    else changes.push({ kind, path, old: preview?.before, value: preview?.after, merged: thinned, zxid });
  }
  return { changes, gaps };
}

export function shownByEvents(events: readonly SentEvent[]): Shown {
  const dataOf = (name: string) => events.filter((event) => event.name === name).map(({ data }) => data);
  return {
    changes: dataOf('change').map(({ kind, path, old, new: now, merged, zxid }: StreamedChange) => ({
      kind,
      path,
      merged,
      zxid,
      old: old?.text ?? undefined,
      value: now?.text ?? undefined,
    })),
    gaps: dataOf('gap').map((gap: StreamedGap) => ({ ...gap, missed: 0 })),
  };
}
