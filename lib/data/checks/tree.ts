import type { EveryoneCan, ExpectedValue } from '@/lib/api/checks';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import type { Stat } from '@/lib/protocol/data';

export const findingsMax = 20;
/** Only a check of ACLs can exceed this, because all other findings need a read of their own. */
export const failuresMax = 5_000;

export interface CheckFinding {
  readonly path: string;
  readonly is: LocalizedText;
  readonly isUnread: boolean;
}

export interface CheckVerdict {
  readonly total: number;
  readonly wrong: number;
  readonly unread: number;
  /** The first `findingsMax` findings. Failing znodes come before unreadable ones. */
  readonly findings: readonly CheckFinding[];
  readonly firstUnread: CheckFinding | null;
  /** The findings of all failing znodes by their paths, up to `failuresMax` for ACLs. */
  readonly failures: ReadonlyMap<string, LocalizedText>;
  /** The subtrees in which more znodes may fail than `failures` lists. */
  readonly unjudged: ReadonlySet<string>;
}

/** How a check reads a tree. Each method may throw `UnreadableError`. */
export interface CheckedTree {
  stat(path: string): Promise<Stat | null>;
  children(path: string, stat: Stat): Promise<readonly string[]>;
  /** Returns null if the znode was deleted in the meantime. */
  value(path: string, stat: Stat): Promise<CheckedValue | null>;
  /** Describes how a value differs from the expectation, or returns null if it matches. */
  valueMismatch(path: string, text: string, expected: ExpectedValue): Promise<LocalizedText | null>;
  /** Judges the ACLs of whole subtrees. */
  openZnodes(roots: readonly string[], allowed: EveryoneCan): Promise<CheckVerdict>;
}

export interface CheckedValue {
  readonly hash: string;
  /** The text that the Tree page shows, or null if the value cannot be decoded. */
  readonly text: string | null;
  /** It is stored as text, in the encoding of its path. */
  readonly isPlain?: boolean;
  /** Decoding it exceeds a limit of the parser. */
  readonly exceedsLimit?: true;
}

/** A znode cannot be read. It never counts as passing. */
export class UnreadableError extends Error {
  readonly words: LocalizedText;

  constructor(path: string, why: LocalizedText | string) {
    const words = localize('checks.unreadable', { path, why });
    super(words.en);
    this.words = words;
  }
}
