import type { ExpectedValue } from '@/lib/api/checks';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import type { Stat } from '@/lib/protocol/data';

/** How a check reads a tree. Each method may throw `UnreadableError`. */
export interface CheckedTree {
  stat(path: string): Promise<Stat | null>;
  children(path: string, stat: Stat): Promise<readonly string[]>;
  /** Returns null if the znode was deleted in the meantime. */
  value(path: string, stat: Stat): Promise<CheckedValue | null>;
  /** Describes how a value differs from the expectation, or returns null if it matches. */
  valueMismatch(path: string, text: string, expected: ExpectedValue): Promise<LocalizedText | null>;
}

export interface CheckedValue {
  readonly hash: string;
  /** The text that the Tree page shows, or null if the value cannot be decoded. */
  readonly text: string | null;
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
