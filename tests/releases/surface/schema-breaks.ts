import { isDeepStrictEqual } from 'node:util';
import type { Schema } from '../../docs/settings-schema';

/** Compares two JSON Schemas. An input must accept all that it accepted, and an output must keep all that it had. */

export type Direction = 'input' | 'output';

const changed = (at: string, was: unknown, now: unknown): string =>
  `${at} changed from ${JSON.stringify(was) ?? 'none'} to ${JSON.stringify(now) ?? 'none'}`;

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Compares plain values. Objects may gain keys, and with `mayLoseKeys` also lose them. */
export function valueBreaks(was: unknown, now: unknown, at: string, mayLoseKeys = false): string[] {
  if (!isRecord(was) || !isRecord(now)) return isDeepStrictEqual(was, now) ? [] : [changed(at, was, now)];
  return Object.keys(was).flatMap((key) => {
    if (key in now) return valueBreaks(was[key], now[key], `${at} ${key}`, mayLoseKeys);
    return mayLoseKeys ? [] : [`${at} ${key} was removed`];
  });
}

/** Splits unions, lists of types and enums, so that their spelling does not matter. */
function formsOf(schema: Schema): Schema[] {
  const { anyOf, oneOf, enum: values, ...rest } = schema;
  const union = anyOf ?? oneOf;
  if (union) return union.flatMap((one) => formsOf({ ...rest, ...one }));
  if (values) return values.map((value) => ({ const: value }));
  if ('const' in schema) return [{ const: schema.const }];
  return [schema.type].flat().map((type) => ({ ...schema, type }));
}

function typeOf(form: Schema): string {
  if (!('const' in form)) return String(form.type ?? 'any');
  if (form.const === null) return 'null';
  return Number.isInteger(form.const) ? 'integer' : typeof form.const;
}

const includesType = (wide: Schema, narrow: Schema): boolean =>
  ['any', typeOf(narrow), typeOf(narrow) === 'integer' && 'number'].includes(typeOf(wide));

const propertiesOf = (form: Schema) => (form.properties ?? {}) as Record<string, Schema>;

/** The property that distinguishes an object from the others in a union. */
const tagOf = (form: Schema): [string, Schema] | undefined =>
  Object.entries(propertiesOf(form)).find(([key, one]) => 'const' in one && form.required?.includes(key));

function isSuccessor(was: Schema, now: Schema, direction: Direction): boolean {
  if ('const' in now) return was.const === now.const;
  return includesType(now, was) || (direction === 'output' && includesType(was, now));
}

const lowerLimits = ['minimum', 'exclusiveMinimum', 'minLength', 'minItems', 'minProperties'];
const upperLimits = ['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems', 'maxProperties'];
/** It cannot be decided whether a change of these accepts more or less. */
const otherRules = ['pattern', 'format', 'multipleOf', 'uniqueItems', 'not', 'allOf', 'if', 'then', 'else'];

function tightenedLimits(was: Schema, now: Schema): string[] {
  return [
    ...lowerLimits.filter((key) => Number(now[key]) > Number(was[key] ?? -Infinity)),
    ...upperLimits.filter((key) => Number(now[key]) < Number(was[key] ?? Infinity)),
    ...otherRules.filter((key) => key in now && !isDeepStrictEqual(was[key], now[key])),
    ...['additionalProperties', 'items'].filter((key) => now[key] === false && was[key] !== false),
  ];
}

function formBreaks(was: Schema, now: Schema, direction: Direction, at: string): string[] {
  if (typeOf(now) === 'any' && typeOf(was) !== 'any' && !('$ref' in now)) return [];
  const named = ['properties', 'patternProperties', 'prefixItems', '$defs', 'definitions'].flatMap((group) =>
    Object.entries((was[group] ?? {}) as Record<string, Schema>).flatMap(([key, schema]) => {
      const successor = (now[group] as Record<string, Schema> | undefined)?.[key];
      return successor
        ? schemaBreaks(schema, successor, direction, `${at}.${key}`)
        : `${at}.${key} was removed`;
    }),
  );
  const unnamed = ['items', 'additionalProperties', 'propertyNames'].flatMap((key) => {
    const before = was[key] ?? {};
    const after = now[key] ?? {};
    return isRecord(before) && isRecord(after) ? schemaBreaks(before, after, direction, `${at}[]`) : [];
  });
  const before = was.required ?? [];
  const after = now.required ?? [];
  const own =
    direction === 'input'
      ? [
          ...after.filter((key) => !before.includes(key)).map((key) => `${at}.${key} became required`),
          ...tightenedLimits(was, now).map((key) => changed(`${at} ${key}`, was[key], now[key])),
        ]
      : before
          .filter((key) => !after.includes(key) && (key in propertiesOf(now) || !(key in propertiesOf(was))))
          .map((key) => `${at}.${key} became optional`);
  return [...named, ...unnamed, ...own, ...valueBreaks(was.$ref, now.$ref, `${at} $ref`)];
}

export function schemaBreaks(was: Schema, now: Schema, direction: Direction, at: string): string[] {
  if (isDeepStrictEqual(was, now) || (direction === 'output' && Object.keys(was).length === 0)) return [];
  const before = formsOf(was);
  const after = formsOf(now);
  const lost = before.flatMap((form) => {
    const tag = before.length > 1 ? tagOf(form) : undefined;
    const place = tag ? `${at}(${String(tag[1].const)})` : at;
    const hasTag = (one: Schema): boolean =>
      !tag || formsOf(propertiesOf(one)[tag[0]] ?? {}).some((value) => value.const === tag[1].const);
    const [closest] = after
      .filter((one) => isSuccessor(form, one, direction) && hasTag(one))
      .map((one) => formBreaks(form, one, direction, place))
      .sort((one, other) => one.length - other.length);
    if (closest) return closest;
    if (direction === 'output' && typeOf(form) === 'null') return [];
    return tag
      ? `${place} was removed`
      : `${at} can no longer be ${JSON.stringify(form.const) ?? typeOf(form)}`;
  });
  if (direction === 'input')
    return [...new Set(lost), ...valueBreaks(was.default, now.default, `${at} default`)];
  // An output may gain values of an enum and kinds of objects, but no type that its readers do not expect.
  const gained = after.filter((form) => !before.some((one) => includesType(one, form)));
  return [...new Set([...lost, ...gained.map((form) => `${at} can now be ${typeOf(form)}`)])];
}
