import type { CheckView } from '@/lib/api/checks';
import { isWithin } from '@/lib/protocol/path';

export interface ZnodeCheck {
  readonly id: string;
  readonly name: string;
  readonly state: 'passing' | 'failing' | 'unknown';
  readonly isSevere: boolean;
  /** What the check found wrong with this znode. */
  readonly finding: string | null;
}

/** Returns a check's result for one of its znodes. A result lists only the first findings, so it may be unknown. */
export function checkAt({ id, check, result }: CheckView, path: string, isStale: boolean): ZnodeCheck {
  const known = { id, name: check.name, isSevere: check.severity === 'danger' };
  if (result === null || isStale) return { ...known, state: 'unknown', finding: null };
  const coversSubtree = check.expect.everyoneCan !== undefined;
  const finding =
    result.findings.find((one) => (coversSubtree ? isWithin(one.path, path) : one.path === path))?.text ??
    null;
  // A finding can also mean that the znode was unreadable, so it proves a failure only if all znodes were read.
  if (finding !== null) return { ...known, state: result.unread === 0 ? 'failing' : 'unknown', finding };
  const isListComplete = result.findings.length >= result.wrong + result.unread;
  return { ...known, state: isListComplete ? 'passing' : 'unknown', finding };
}
