import { childName } from '@/lib/data/formats/field';
import { CommentReader } from './comments';
import { topOf, type Field, type FieldDocument, type FieldNode } from './document';
import type { FieldInput } from './form';

/** The rows of the form. Pure. */

export interface Row extends FieldNode {
  readonly parent: FieldNode;
  /** Such as `routes[40].to`. */
  readonly name: string;
  readonly depth: number;
  /** The position among all rows. */
  readonly id: number;
  /** The comments above the field and at the end of its line. Empty if it has none. */
  readonly comment: string;
}

export function rowsOf(document: FieldDocument): Row[] {
  const rows: Row[] = [];
  const comments = new CommentReader(document);
  const addChildren = (parent: FieldNode, parentName: string, depth: number): void => {
    parent.field.children.forEach((field, index) => {
      // An empty YAML document has nothing to edit.
      if (parent.parent === null && field.kind === 'scalar') return;
      const row = {
        field,
        parent,
        index,
        depth,
        name: childName(parentName, parent.field, field),
        id: rows.length,
        comment: parent.parent === null ? '' : comments.next(field),
      };
      rows.push(row);
      addChildren(row, row.name, depth + 1);
    });
  };
  addChildren(topOf(document), '', 0);
  return rows;
}

/**
 * The fields whose name, value or comment contains the text, with their ancestors. A section's name and comment also count
 * for its contents. `count` leaves out the ancestors.
 */
export function matchesOf(
  rows: readonly Row[],
  inputs: ReadonlyMap<Field, FieldInput>,
  filter: string,
): { fields: Set<Field>; count: number } {
  const pattern = new RegExp(filter.trim().replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'i');
  const fields = new Set<Field>();
  const described = new Set<Field>();
  let count = 0;
  for (const row of rows) {
    const input = inputs.get(row.field);
    if (described.has(row.parent.field) || pattern.test(row.comment)) described.add(row.field);
    else if (
      !pattern.test(row.name) &&
      !pattern.test(input === undefined ? row.field.text : `${input.key}\n${input.value}`)
    )
      continue;
    count += 1;
    for (let node: FieldNode | null = row; node !== null && !fields.has(node.field); node = node.parent)
      fields.add(node.field);
  }
  return { fields, count };
}

export function visibleRows(
  rows: readonly Row[],
  collapsed: ReadonlySet<Field>,
  matches: ReadonlySet<Field> | undefined,
): Row[] {
  let depthMax = Infinity;
  return rows.filter(({ field, depth }) => {
    if (depth > depthMax) return false;
    depthMax = collapsed.has(field) ? depth : Infinity;
    return matches?.has(field) ?? true;
  });
}
