/** What YAML can have without quotes. Applications mostly use SnakeYAML or PyYAML, which follow YAML 1.1 and not 1.2. Pure. */

export type ScalarType = 'text' | 'number' | 'boolean' | 'null' | 'date';

const types: readonly (readonly [ScalarType, RegExp])[] = [
  ['null', /^(?:[Nn]ull|NULL|~|)$/],
  ['boolean', /^(?:[Tt]rue|TRUE|[Ff]alse|FALSE|[Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF|[YyNn])$/],
  ['number', /^[-+]?(?:\d[\d_]*(?::[0-5]?\d)*(?:\.[\d_]*)?|\.[\d_]+)(?:e[-+]?\d+)?$/i],
  ['number', /^[-+]?(?:0x[\da-f_]+|0o[0-7]+|0b[01_]+|\.inf|\.nan)$/i],
  ['date', /^\d{4}-\d\d?-\d\d?(?:(?:[Tt]|\s+)\d\d?:\d\d:\d\d(?:\.\d*)?(?:\s*(?:Z|[-+]\d\d?(?::\d\d)?))?)?$/],
];

/** A scalar is text only if both versions read it as text. */
export const plainTypeOf = (text: string): ScalarType =>
  types.find(([, pattern]) => pattern.test(text))?.[0] ?? 'text';

/** Spellings that both versions read in the same way, unlike `0755`, `1e3` and `no`. */
const portable =
  /^(?:[-+]?(?:0|[1-9]\d*)(?:\.\d*(?:[eE][-+]\d+)?)?|0x[\da-fA-F]+|[Tt]rue|TRUE|[Ff]alse|FALSE|[Nn]ull|NULL|~|)$/;

/** Each parser treats all spellings of one notation alike. `09:30` is text, but `10:30` is 630. */
const notations = [
  /^(?:yes|no|on|off)$/i,
  /^[yn]$/i,
  /^[-+]?0[0-7]+$/,
  /^0o[0-7]+$/,
  /^0b[01]+$/,
  /^[-+]?[1-9]\d*(?:_\d+)+(?:\.\d+)?$/,
  /^[-+]?[1-9]\d*(?::[0-5]?\d)+$/,
  /^[-+]?\d+(?:e[-+]?|\.\d*e)\d+$/i,
  /^\.\d+$/,
  /^[-+]?\.(?:inf|Inf|INF)$/,
  /^[1-9]\d{3}-\d\d-\d\d(?:[Tt ](?:[01]\d|2[0-3])(?::[0-5]\d){2}(?:\.\d+)?(?: ?(?:Z|[-+][01]?\d(?::[0-5]\d)?))?)?$/,
];

/** PyYAML rejects a whole document for the 30th of February. */
const isRealDay = (day: string): boolean => new Date(day).toJSON()?.startsWith(day) === true;

/** Whether a number, boolean, null or date may replace the source `old` without quotes. */
export function keepsType(text: string, old: string): boolean {
  if (text === old || portable.test(text)) return true;
  const type = plainTypeOf(text);
  if (type !== plainTypeOf(old) || (type === 'date' && !isRealDay(text.slice(0, 10)))) return false;
  return notations.some((notation) => notation.test(text) && notation.test(old));
}

/** Valid in YAML 1.2, but an error or a map in YAML 1.1. */
export const breaksOldParsers = (source: string, isInBrackets: boolean): boolean =>
  isInBrackets && /^:|\?/.test(source);

export const unprintable = /(?![\t\n])[\p{Cc}\p{Cs}\u2028\u2029\ufeff\ufffe\uffff]/gu;

const syntax = /^(?:=|<<|-)$|^(?:[ ?:,[\]{}#&*!|>'"%@`]|- |---|\.\.\.)|[\t\n]|: | #|[: ]$/;

/** Whether all parsers read the text as it is, if it replaces the source `old` without quotes. */
export function isPlainText(text: string, old: string, isInBrackets: boolean): boolean {
  if (plainTypeOf(text) !== 'text' || syntax.test(text) || text.search(unprintable) >= 0) return false;
  // Older releases of both parsers also reject a colon in brackets.
  return !isInBrackets || !(/[?,[\]{}]/.test(text) || (text.includes(':') && !old.includes(':')));
}
