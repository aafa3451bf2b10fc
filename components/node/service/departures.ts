import type { ChangeRow } from '@/lib/api/changes';
import { dubboInstanceOf } from '@/lib/lenses/dubbo/instance';
import { wouldMatch, type Reference } from '@/lib/lenses/dubbo/matching';
import { nodeName, parentPath } from '@/lib/protocol/path';

/** Finds in the history when the last provider left. Pure. */

export interface Departure {
  readonly address: string;
  readonly at: number;
  /** Set if the history knows only that it left between this time and `at`. */
  readonly since: number | null;
}

/** A recorder that works by watches knows each time only to about a second. */
const exactMs = 5_000;

/**
 * Returns a provider's address, or null if it matches none of the `wanted` references. The name of an application's instance
 * is only an address, so it never matches one.
 */
function addressOf(path: string, wanted: readonly Reference[] | null): string | null {
  const name = nodeName(path);
  if (wanted !== null && !wanted.some((reference) => wouldMatch(reference, name))) return null;
  return dubboInstanceOf(parentPath(path), name)?.address ?? (/:\d+$/.test(name) ? name : null);
}

/**
 * `rows` are the changes below `folder`, the newest first. `wanted` is null if any provider counts. Returns `unknown` if a
 * later departure may be missing from the history.
 */
function lastIn(
  folder: string,
  rows: readonly ChangeRow[],
  wanted: readonly Reference[] | null,
): Departure | 'unknown' | null {
  for (const { kind, path, at, outcome, recorded } of rows) {
    if (kind === 'gap' && recorded?.compared !== true) return 'unknown';
    const address =
      path !== '/' && parentPath(path) === folder && outcome === 'done' ? addressOf(path, wanted) : null;
    if (address === null) continue;
    // The provider's newest entry is its creation, although it is gone now. So the history has missed its deletion.
    if (kind === 'create') return 'unknown';
    const since = recorded?.since ?? at;
    if (kind === 'delete') return { address, at, since: at - since > exactMs ? since : null };
  }
  return null;
}

export function lastDeparture(
  histories: readonly (readonly [folder: string, rows: readonly ChangeRow[]])[],
  wanted: readonly Reference[] | null,
): Departure | null {
  const found = histories.map(([folder, rows]) => lastIn(folder, rows, wanted));
  const known = found.filter((one) => one !== null && one !== 'unknown');
  const [last = null] = known.sort((one, other) => other.at - one.at);
  const isInDoubt = histories.some(
    ([, rows], index) => found[index] === 'unknown' && rows[0]!.at > (last?.at ?? 0),
  );
  return isInDoubt ? null : last;
}
