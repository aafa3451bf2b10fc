import type { Span } from './field';

/** Replaces parts of a text and leaves every other character as it is. Pure. */

export interface Edit {
  readonly span: Span;
  readonly text: string;
}

export const sortEdits = <Some extends Edit>(edits: readonly Some[]): Some[] =>
  [...edits].sort(({ span: one }, { span: other }) => one[0] - other[0] || one[1] - other[1]);

/** Applies edits, which must be sorted and must not overlap. */
export function applyEdits(source: string, edits: readonly Edit[]): string {
  let [result, done] = ['', 0];
  for (const { span, text } of edits) {
    result += source.slice(done, span[0]) + text;
    done = span[1];
  }
  return result + source.slice(done);
}
