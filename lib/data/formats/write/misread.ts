import { changeOf } from '../change';
import type { KeyValueFormat } from '../detect';
import type { ScalarType } from '../yaml-plain';

/** The choices of a replacement, and what the writer reports about it. */

/** `auto` adds quotes and escapes unless the new text has its own. */
export type Escapes = 'auto' | 'always' | 'never';

export interface WriteOptions {
  readonly escapes?: Escapes;
  /** What a text is whose name and content allow both formats. */
  readonly keyValueFormat?: KeyValueFormat;
}

/** A key or a value that an application reads as something other than what was typed. */
export interface Misread {
  readonly typed: string;
  /** Null if it is not one valid value. */
  readonly reads: string | null;
  readonly type: ScalarType;
  /** The text has its own quotes or escapes, so this reading is probably the intended one. */
  readonly isSpelled?: boolean;
  /** Set if the format is unknown. `reads` is then what Java reads. */
  readonly dotenv?: string | null;
}

const contextChars = 24;
const shownChars = 200;

/** Cuts long texts around their first difference, because a plan stores them. */
export function shortened({ typed, reads, dotenv, ...rest }: Misread): Misread {
  const same = Math.min(
    ...[reads, dotenv].map((text) =>
      text === undefined || text === typed ? Infinity : changeOf(typed, text ?? '')[0],
    ),
  );
  const start = typed.length > shownChars / 2 && Number.isFinite(same) ? Math.max(0, same - contextChars) : 0;
  const cut = (text: string): string =>
    `${start > 0 ? '…' : ''}${text.slice(start, start + shownChars)}${text.length > start + shownChars ? '…' : ''}`;
  return {
    typed: cut(typed),
    reads: reads && cut(reads),
    ...rest,
    ...(dotenv !== undefined && { dotenv: dotenv && cut(dotenv) }),
  };
}
