import { keepsType, plainTypeOf, type ScalarType } from '@/lib/data/formats/yaml-plain';
import type { Field, FieldDocument, FieldShape } from './document';

/** The types of scalars. Pure. */

export type { ScalarType };

const jsonTypes: readonly (readonly [ScalarType, RegExp])[] = [
  ['null', /^null$/],
  ['boolean', /^(?:true|false)$/],
  ['number', /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?$/i],
];

/** The type that a text has without quotes. */
function bareTypeOf(shape: FieldShape, text: string): ScalarType {
  if (shape !== 'json') return shape === 'yaml' ? plainTypeOf(text) : 'text';
  return jsonTypes.find(([, pattern]) => pattern.test(text))?.[0] ?? 'text';
}

export const typeOf = ({ format }: FieldDocument, { meaning, text }: Field): ScalarType =>
  meaning.endsWith('"') ? 'text' : bareTypeOf(format.shape, text);

/**
 * Returns the type of a typed value: `wanted` if the text fits it, and otherwise `text`.
 * With `null` or `auto`, the text decides.
 */
export function typeFor(
  document: FieldDocument,
  field: Field,
  text: string,
  wanted: ScalarType | 'auto',
): ScalarType {
  const { shape } = document.format;
  const type = bareTypeOf(shape, text);
  if (wanted === 'auto' ? text === '' : type !== wanted && wanted !== 'null') return 'text';
  return shape === 'json' || keepsType(text, field.meaning) ? type : 'text';
}
