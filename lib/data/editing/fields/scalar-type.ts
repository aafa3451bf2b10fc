import type { Field, FieldDocument, FieldShape } from './document';

/** The types of scalars. A YAML scalar is text only if both YAML 1.1 and 1.2 read it as text. Pure. */

export type ScalarType = 'text' | 'number' | 'boolean' | 'null' | 'date';

type Patterns = readonly (readonly [ScalarType, RegExp])[];

const patterns: Readonly<Record<FieldShape, Patterns>> = {
  json: [
    ['null', /^null$/],
    ['boolean', /^(?:true|false)$/],
    ['number', /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?$/i],
  ],
  yaml: [
    ['null', /^(?:[Nn]ull|NULL|~|)$/],
    ['boolean', /^(?:[Tt]rue|TRUE|[Ff]alse|FALSE|[Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF|[YyNn])$/],
    ['number', /^[-+]?(?:\d[\d_]*(?::[0-5]?\d)*(?:\.[\d_]*)?|\.[\d_]+)(?:e[-+]?\d+)?$/i],
    ['number', /^[-+]?(?:0x[\da-f_]+|0o[0-7]+|0b[01_]+|\.inf|\.nan)$/i],
    [
      'date',
      /^\d{4}-\d\d?-\d\d?(?:(?:[Tt]|\s+)\d\d?:\d\d:\d\d(?:\.\d*)?(?:\s*(?:Z|[-+]\d\d?(?::\d\d)?))?)?$/,
    ],
  ],
  properties: [],
};

/** The type that a text has without quotes. */
export const bareTypeOf = (shape: FieldShape, text: string): ScalarType =>
  patterns[shape].find(([, pattern]) => pattern.test(text))?.[0] ?? 'text';

export const typeOf = ({ format }: FieldDocument, { meaning, text }: Field): ScalarType =>
  meaning.endsWith('"') ? 'text' : bareTypeOf(format.shape, text);

/** Spellings that all versions of YAML read in the same way, unlike `0755`, `1e3` and `no`. */
const portable = /^(?:[-+]?(?:0|[1-9]\d*)(?:\.\d*(?:e[-+]\d+)?)?|0x[\da-f]+|true|false|null|~|)$/i;

/** The type that typed text gets: the wanted one if the text fits it, and otherwise text. Null and `auto` accept every type. */
export function typeFor(
  document: FieldDocument,
  field: Field,
  text: string,
  wanted: ScalarType | 'auto',
): ScalarType {
  const { shape } = document.format;
  const type = bareTypeOf(shape, text);
  if (wanted === 'auto' ? text === '' : type !== wanted && wanted !== 'null') return 'text';
  if (shape === 'json' || portable.test(text)) return type;
  return typeOf(document, field) === type && !portable.test(field.text) ? type : 'text';
}
