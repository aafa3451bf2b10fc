import type { Plain } from '../plain';
import { readableText } from '../protobuf';
import { attempt } from '../reading';
import { shownPart, type Level } from './object';
import { standard, type Written } from './standard';

/** Bytes that hold a text, such as JSON, show as that text. Two or three may look like one by chance. */
export function legible(value: Plain): Plain {
  return value instanceof Uint8Array && value.length > 3 ? (readableText(value) ?? value) : value;
}

/** An object by what it means if its class is Java's own; else by its fields, and by what it means to a parent class. */
export function shown(levels: readonly Level[]): Plain {
  if (levels.some(({ name }) => name === 'java.lang.Throwable')) return failure(levels);
  const known = levels.findLastIndex(({ name }) => standard.has(name));
  const show = standard.get(levels[known]?.name ?? '');
  const meant = show && attempt(() => ({ value: show(merged(levels.slice(0, known + 1))) }));
  if (!meant) return byFields(levels);
  return known === levels.length - 1
    ? meant.value
    : byFields(levels.slice(known + 1)).set('content', meant.value);
}

function merged(levels: readonly Level[]): Written {
  return {
    fields: new Map(levels.flatMap(({ fields }) => [...fields])),
    own: levels.flatMap(({ own }) => own),
  };
}

/** A field of a parent that the class hides is named with the parent. */
function byFields(levels: readonly Level[]): Map<string, Plain> {
  const found = new Map<string, Plain>([['class', levels.at(-1)!.name]]);
  levels.forEach(({ name, fields }, index) => {
    const hidden = levels.slice(index + 1);
    for (const [field, value] of fields)
      found.set(
        hidden.some((level) => level.fields.has(field)) ? `${field} (${name})` : field,
        legible(value),
      );
  });
  const own = levels.flatMap((level) => level.own).map(shownPart);
  if (own.length > 0) found.set('written', own.length === 1 ? own[0]! : own);
  return found;
}

/** An exception without what Java fills in where there is nothing: itself as its cause, and an empty list. */
function failure(levels: readonly Level[]): Plain {
  const { fields } = levels.find(({ name }) => name === 'java.lang.Throwable')!;
  const { name } = levels.at(-1)!;
  const cause = fields.get('cause') ?? null;
  const suppressed = fields.get('suppressedExceptions') ?? [];
  const rest = byFields(levels.filter((level) => level.name !== 'java.lang.Throwable'));
  return new Map<string, Plain>([
    ['class', name],
    ['message', fields.get('detailMessage') ?? null],
    ...(cause === null || cause === `(the ${name} above)` ? [] : [['cause', cause] as const]),
    ...(Array.isArray(suppressed) && suppressed.length > 0 ? [['suppressed', suppressed] as const] : []),
    ...rest,
    ['stackTrace', fields.get('stackTrace') ?? []],
  ]);
}
