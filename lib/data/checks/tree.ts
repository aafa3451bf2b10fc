import type { ExpectedValue } from '@/lib/api/checks';
import { say, type Words } from '@/lib/base/words';
import type { Stat } from '@/lib/protocol/data';

/** How a check reads a tree. Each method may throw `Unread`. */
export interface CheckedTree {
  stat(path: string): Promise<Stat | null>;
  children(path: string, stat: Stat): Promise<readonly string[]>;
  /** Null where the znode has gone since. */
  value(path: string, stat: Stat): Promise<CheckedValue | null>;
  /** How the text of a value differs from what is expected. */
  valueFault(path: string, text: string, expected: ExpectedValue): Promise<Words | null>;
}

export interface CheckedValue {
  readonly hash: string;
  /** As the tree page shows it; null where no decoder reads it. */
  readonly text: string | null;
  /** Decoding it exceeds a limit of the parser. */
  readonly exceedsLimit?: true;
}

export const parserLimit = say(
  'parsing its value takes too much time or memory',
  '解析它的值所需的时间或内存超出限制',
);

/** A znode that cannot be judged. It never counts as right. */
export class Unread extends Error {
  readonly words: Words;

  constructor(place: string, why: Words) {
    super(`${place} cannot be read: ${why.en}`);
    this.words = say(this.message, `无法读取 ${place}：${why.zh}`);
  }
}
