import { losesOldParsers } from '@/lib/data/formats/yaml-scalars';
import { appendEdit, applyEdits, removalEdits, sortEdits, type Edit } from '@/lib/data/formats/edits';
import { canonical, type Field } from '@/lib/data/formats/field';
import { select, type FieldPattern, type Selection } from './field-pattern';
import { structureOf } from '@/lib/data/formats/structure';

/**
 * Edits the left text so that its ignored fields are those of the right text. The result is read again and checked, so an edit that does
 * not fit the syntax around it is refused and never written. Pure.
 */

export interface SelectedText extends Selection<FieldPattern> {
  readonly text: string;
  readonly dialect: string;
  readonly root: Field;
}

/** Null if the text has no structure. */
export function selectedIn(text: string, patterns: readonly FieldPattern[]): SelectedText | null {
  const structure = structureOf(text);
  if (structure === null) return null;
  const { root, dialect } = structure;
  const selection = select(root, patterns);
  const top = root.children[0]?.children.find(({ kind }) => kind === 'element');
  if (top === undefined) return { text, dialect, root, ...selection };
  // A rule that lacks the name of the XML root element selects nothing, but its author expects protection.
  const likely = select({ ...root, children: [top] }, patterns);
  const opaque = new Set([...selection.opaque, ...likely.fields.keys()]);
  const ancestors = likely.above.size === 0 ? [] : [root, root.children[0]!, ...likely.above];
  return {
    text,
    dialect,
    root,
    fields: selection.fields,
    opaque,
    above: new Set([...selection.above, ...ancestors]),
  };
}

export const isSameApartFromIgnored = (one: SelectedText, other: SelectedText): boolean =>
  one.dialect === other.dialect && canonical(one.root, one.fields) === canonical(other.root, other.fields);

/** All ignored fields with their paths and meanings. */
function ignoredOf({ root, fields, opaque, above }: SelectedText): string {
  const linesOf = (field: Field, path: string): string[] => {
    if (fields.has(field) || opaque.has(field)) return [`${path}=${canonical(field)}`];
    if (!above.has(field)) return [];
    return field.children.flatMap((child) => linesOf(child, path + JSON.stringify(child.id)));
  };
  return JSON.stringify(linesOf(root, '').sort());
}

const byId = (field: Field | undefined): Map<string, Field> =>
  new Map(field?.children.map((child) => [child.id, child]));

const indentOf = ({ separator = '' }: Field): string | undefined => /\n([ \t]*)/.exec(separator)?.[1];

class Merger {
  readonly edits: Edit[] = [];

  constructor(
    private readonly left: SelectedText,
    private readonly right: SelectedText,
  ) {}

  /** False if it is unclear which list items belong together. */
  merge(own: Field, other: Field | undefined): boolean {
    const { left, right } = this;
    if (!left.above.has(own) && (other === undefined || !right.above.has(other))) return true;
    if (own.kind !== 'map' && other !== undefined && !this.itemsCorrespond(own, other)) return false;
    const twins = byId(other);
    const removed = new Set<Field>();
    for (const child of own.children) {
      const twin = twins.get(child.id);
      twins.delete(child.id);
      if (!left.fields.has(child)) {
        if (!this.merge(child, twin)) return false;
      } else if (twin === undefined) removed.add(child);
      else this.replace(child, own, twin, other!);
    }
    const added = [...twins.values()].filter((twin) => right.fields.has(twin));
    for (const edit of removalEdits(own, removed)) this.edits.push(edit);
    if (added.length > 0) this.append(own, added, other!, removed.size < own.children.length);
    return true;
  }

  /** Items are paired by position. After an insertion or a move, that would give one server the port of another. */
  private itemsCorrespond(own: Field, other: Field): boolean {
    const { left, right } = this;
    const itemsOf = (field: Field, side: SelectedText): Field[] =>
      field.children.filter((child) => child.kind !== 'scalar' && !side.fields.has(child));
    const ours = itemsOf(own, left);
    const theirs = itemsOf(other, right);
    const groupOf = (item: Field): string => (own.kind === 'element' ? item.name : '');
    const groups = new Set(
      [...ours, ...theirs].filter((item) => left.above.has(item) || right.above.has(item)).map(groupOf),
    );
    return [...groups].every((group) => {
      const [one, another] = [ours, theirs].map((items) =>
        items.filter((item) => groupOf(item) === group),
      ) as [Field[], Field[]];
      if (one.length === 1 && another.length === 1) return true;
      const ourTexts = one.map((item) => canonical(item, left.fields));
      const theirTexts = another.map((item) => canonical(item, right.fields));
      const ourSet = new Set(ourTexts);
      const theirSet = new Set(theirTexts);
      return one.every((item, index) => {
        const twin = another[index];
        if (twin === undefined) return !left.above.has(item);
        if (ourTexts[index] === theirTexts[index] || !(left.above.has(item) || right.above.has(twin)))
          return true;
        return (
          one.length === another.length && !theirSet.has(ourTexts[index]!) && !ourSet.has(theirTexts[index]!)
        );
      });
    });
  }

  /** The text of a field of the right side, indented for its new parent. */
  private textOf(field: Field, from: Field, into: Field): string {
    const text = field.entry === null ? '' : this.right.text.slice(...field.entry);
    const before = indentOf(from);
    const after = indentOf(into);
    return before === undefined || after === undefined ? text : text.replaceAll(`\n${before}`, `\n${after}`);
  }

  private replace(field: Field, parent: Field, twin: Field, twinParent: Field): void {
    if (field.entry === null) return;
    // An edit that changes nothing still shows that no substitution takes effect here.
    const isSame = canonical(field) === canonical(twin);
    const text = isSame ? this.left.text.slice(...field.entry) : this.textOf(twin, twinParent, parent);
    this.edits.push({ span: field.entry, text });
  }

  private append(parent: Field, fields: readonly Field[], from: Field, hasSiblings: boolean): void {
    // In a block of YAML, each comment stays on the line of its field.
    const isBlock = this.left.dialect.startsWith('YAML') && indentOf(parent) !== undefined;
    const commentAt = ({ text }: SelectedText, at: number | undefined): string =>
      isBlock && at !== undefined ? (/^[ \t]+#.*/.exec(text.slice(at))?.[0] ?? '') : '';
    const entries = fields.map(
      (field) => this.textOf(field, from, parent) + commentAt(this.right, field.entry?.[1]),
    );
    const edit = appendEdit(parent, entries, hasSiblings);
    if (edit === null) return;
    const at = edit.span[0] + (hasSiblings ? commentAt(this.left, edit.span[0]).length : 0);
    this.edits.push({ span: [at, at], text: edit.text });
  }
}

/** The edits of the left text, in order; null if the ignored fields cannot be kept exactly. */
export function editsKeepingIgnored(
  left: SelectedText,
  right: SelectedText,
  patterns: readonly FieldPattern[],
): Edit[] | null {
  const merger = new Merger(left, right);
  if (!merger.merge(left.root, right.root)) return null;
  const edits = sortEdits(merger.edits);
  const result = selectedIn(applyEdits(left.text, edits), patterns);
  // A field can move from a block into brackets.
  if (result === null || (left.dialect.startsWith('YAML') && losesOldParsers(result.text, left.text)))
    return null;
  return isSameApartFromIgnored(result, left) && ignoredOf(result) === ignoredOf(right) ? edits : null;
}
