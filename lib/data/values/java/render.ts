import type { Plain } from '../plain';
import { readableText } from '../protobuf';
import { attempt } from '../decoded-value';
import { shownPart, type JavaClassData } from './object';
import { javaClassRenderers, type Written } from './standard';

/** Shows bytes as text if they are readable. Up to three bytes could be readable by chance. */
export function legible(value: Plain): Plain {
  return value instanceof Uint8Array && value.length > 3 ? (readableText(value) ?? value) : value;
}

/**
 * Renders a standard Java class as its logical value. Other classes show their fields, and the value of a standard
 * superclass as `content`.
 */
export function renderJavaObject(levels: readonly JavaClassData[]): Plain {
  if (levels.some(({ name }) => name === 'java.lang.Throwable')) return renderThrowable(levels);
  const known = levels.findLastIndex(({ name }) => javaClassRenderers.has(name));
  const show = javaClassRenderers.get(levels[known]?.name ?? '');
  const rendered = show && attempt(() => ({ value: show(merged(levels.slice(0, known + 1))) }));
  if (!rendered) return byFields(levels);
  return known === levels.length - 1
    ? rendered.value
    : byFields(levels.slice(known + 1)).set('content', rendered.value);
}

function merged(levels: readonly JavaClassData[]): Written {
  return {
    fields: new Map(levels.flatMap(({ fields }) => [...fields])),
    own: levels.flatMap(({ own }) => own),
  };
}

/** A shadowed field is qualified with the name of its class. */
function byFields(levels: readonly JavaClassData[]): Map<string, Plain> {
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

/** Omits Java's placeholders: the exception as its own cause, and an empty list of suppressed exceptions. */
function renderThrowable(levels: readonly JavaClassData[]): Plain {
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
