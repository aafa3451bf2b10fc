/** One difference of a value, as rows, reviews and notifications show it. Pages load this without the diff. Pure. */

export interface MarkedChange {
  /** The field of a structured value that the texts belong to. */
  readonly field?: string | undefined;
  /** An excerpt, with `…` where it is cut. Absent if the znode, the field or the line did not exist. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** The number of characters at the start and the end of both excerpts that only surround the changed words. */
  readonly unchanged?: { readonly start: number; readonly end: number } | undefined;
}

export interface ChangeParts {
  readonly lead: string;
  readonly removed: string;
  readonly added: string;
  readonly trail: string;
}

/** Values up to this length are shown whole on both sides. */
export const shortLengthMax = 24;

export function partsOf({ before = '', after = '', unchanged }: MarkedChange): ChangeParts {
  const { start = 0, end = 0 } = unchanged ?? {};
  return {
    lead: before.slice(0, start),
    removed: before.slice(start, before.length - end),
    added: after.slice(start, after.length - end),
    trail: before.slice(before.length - end),
  };
}

export function fromParts({ lead, removed, added, trail }: ChangeParts): MarkedChange {
  return {
    before: lead + removed + trail || '""',
    after: lead + added + trail || '""',
    ...(lead + trail !== '' && { unchanged: { start: lead.length, end: trail.length } }),
  };
}

/** Returns the end of a text after an ellipsis. It drops a partial word or character, unless that is all there is. */
export function cutStart(text: string, from: number): string {
  const rest = text.slice(from);
  const partial = /\w/.test(text[from - 1] ?? '') ? /^\w+(?=\W)/ : /^[\udc00-\udfff…]/;
  return `…${rest.replace(partial, '')}`;
}

export function cutEnd(text: string, to: number): string {
  const rest = text.slice(0, to);
  const partial = /\w/.test(text[to] ?? '') ? /(?<=\W)\w+$/ : /[\ud800-\udbff…]$/;
  return `${rest.replace(partial, '')}…`;
}

/** Merges two changes of the same words. It keeps only the surrounding text that both have. */
export function withSharedContext<Change extends MarkedChange>(one: Change, other: MarkedChange): Change {
  const a = partsOf(one);
  const b = partsOf(other);
  if (a.lead === b.lead && a.trail === b.trail) return one;
  let start = 0;
  let end = 0;
  while (start < a.lead.length && a.lead.at(-1 - start) === b.lead.at(-1 - start)) start += 1;
  while (end < a.trail.length && a.trail[end] === b.trail[end]) end += 1;
  const lead = a.lead === b.lead ? a.lead : cutStart(a.lead, a.lead.length - start);
  const trail = a.trail === b.trail ? a.trail : cutEnd(a.trail, end);
  return { ...one, ...fromParts({ ...a, lead, trail }) };
}

/** Returns the parts to show, in which a name such as `db-old` is whole. Null if both sides are shown in full. */
export function shownParts(change: MarkedChange): ChangeParts | null {
  const { lead, removed, added, trail } = partsOf(change);
  const length = lead.length + Math.max(removed.length, added.length) + trail.length;
  const isCut = lead.startsWith('…') || trail.endsWith('…');
  if (change.unchanged === undefined || (length <= shortLengthMax && !isCut)) return null;
  const isWord = (edge: RegExp): boolean => edge.test(removed) && edge.test(added);
  const head = (isWord(/^\w/) && /(?:\w+-)+$/.exec(lead)?.[0]) || '';
  const tail = (isWord(/\w$/) && /^(?:-\w+)+/.exec(trail)?.[0]) || '';
  return {
    lead: lead.slice(0, lead.length - head.length),
    removed: head + removed + tail,
    added: head + added + tail,
    trail: trail.slice(tail.length),
  };
}

/** Returns a change as plain text, in which brackets mark the changed words: `url: mysql://[db-old → db-new]:3306`. */
export function changeText(change: MarkedChange): string {
  const name = change.field === undefined ? '' : `${change.field}: `;
  const parts = shownParts(change);
  if (parts === null)
    return name + [change.before, change.after].filter((side) => side !== undefined).join(' → ');
  const { lead, removed, added, trail } = parts;
  const words = removed === '' ? `+ ${added}` : added === '' ? `− ${removed}` : `${removed} → ${added}`;
  return `${name}${lead}[${words}]${trail}`;
}
