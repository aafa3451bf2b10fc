import { isAttribute, type Field, type TextSpan } from './field';

/** Replaces parts of a text and leaves every other character as it is. Pure. */

export interface Edit {
  readonly span: TextSpan;
  readonly text: string;
}

export const sortEdits = <Some extends Edit>(edits: readonly Some[]): Some[] =>
  [...edits].sort(({ span: one }, { span: other }) => one[0] - other[0] || one[1] - other[1]);

/** Applies edits, which must be sorted and must not overlap. */
export function applyEdits(source: string, edits: readonly Edit[]): string {
  let result = '';
  let done = 0;
  for (const { span, text } of edits) {
    result += source.slice(done, span[0]) + text;
    done = span[1];
  }
  return result + source.slice(done);
}

/** Removes each field with the separator after it, or with the one before it if no field follows. */
export function removalEdits({ children, kind }: Field, removed: ReadonlySet<Field>): Edit[] {
  if (removed.size === 0 || children.some(({ entry }) => entry === null)) return [];
  const lastKept = children.findLastIndex((child) => !removed.has(child));
  return children.flatMap((child, index) => {
    if (!removed.has(child)) return [];
    const [start, end] = child.entry!;
    let span: TextSpan = [children[index - 1]?.entry![1] ?? start, end];
    if (kind === 'element') span = [isAttribute(child) ? start - 1 : start, end];
    else if (index < lastKept) span = [start, children[index + 1]!.entry![0]];
    return [{ span, text: '' }];
  });
}

/** Inserts entries after the last child. Null if the parent cannot have more children. */
export function appendEdit(parent: Field, entries: readonly string[], hasSiblings: boolean): Edit | null {
  const { separator, children, value } = parent;
  // Only `{}` and `[]` have no children.
  const at = children.length > 0 ? children.at(-1)!.entry?.[1] : value === null ? undefined : value[0] + 1;
  if (separator === undefined || at === undefined) return null;
  const text = entries.join(separator);
  return { span: [at, at], text: hasSiblings ? separator + text : text };
}
