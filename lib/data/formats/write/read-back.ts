import { parse } from 'yaml';
import type { Field } from '../field';
import { readXml } from '../read/xml';
import { readYaml } from '../read/yaml';
import type { Scalar } from '../scalars';
import { breaksOldParsers, isPlainText, plainTypeOf, unprintable, type ScalarType } from '../yaml-plain';
import type { Escaping } from './escaping';
import { readByDotenv, readByJava } from './read-entry';

/** Reads one key or value as an application would, without the fields around it. Pure. */

export interface Reading {
  readonly text: string;
  readonly type: ScalarType;
}

const asText = (text: string | null): Reading | null => (text === null ? null : { text, type: 'text' });
const only = <Item>(items: readonly Item[] | undefined): Item | undefined =>
  items?.length === 1 ? items[0] : undefined;

function inYaml(source: string, { style, isInBrackets = false }: Scalar): Reading | null {
  if (source.replaceAll('\r\n', '\n').search(unprintable) >= 0) return null;
  // The parser is slow, and most values need none.
  if (/^(?:"[^"\\\n]*"|'[^'\n]*')$/.test(source)) return asText(source.slice(1, -1));
  if (isPlainText(source, source, isInBrackets)) return asText(source);
  if (/^[\w.]+$/.test(source)) return { text: source, type: plainTypeOf(source) };
  const isPlain = style === 'plain' && !/^["']/.test(source);
  // PyYAML rejects a tab without quotes.
  if (isPlain && (source.includes('\t') || breaksOldParsers(source, isInBrackets))) return null;
  const end = style === 'literal' || style === 'folded' ? '' : '\n';
  const read = readYaml(isInBrackets ? `{k: ${source}}` : `k: ${source}${end}`);
  const field: Field | undefined = only(only(read?.documents)?.children);
  if (field?.kind !== 'scalar' || /^(?:!|tag:)/.test(field.meaning)) return null;
  if (/^["'|>]/.test(source)) return asText(field.text);
  return /^(?:=|<<)$/.test(field.text) ? null : { text: field.text, type: plainTypeOf(field.text) };
}

function inXml(source: string, { style }: Scalar): Reading | null {
  const isAttribute = style === 'single' || style === 'double';
  // oxlint-disable-next-line no-control-regex -- XML cannot have these characters
  if (/[\0-\x08\v\f\x0e-\x1f]/.test(source)) return null;
  const element = only(
    only(readXml(isAttribute ? `<a b=${source}/>` : `<a>${source}</a>`)?.documents)?.children,
  );
  if (element?.children.length === 0) return asText('');
  const field = only(element?.children);
  return field?.kind === 'scalar' && field.name !== '?' ? asText(field.text) : null;
}

/** `source` includes the quotes. Null if it is not one valid key or value. */
export function readBack(
  { format, escapesLetters }: Escaping,
  scalar: Scalar,
  source: string,
): Reading | null {
  try {
    if (format === 'json') return asText(JSON.parse(source) as string);
    if (format === 'yaml') return inYaml(source, scalar);
    if (format === 'xml') return inXml(source, scalar);
    return asText(
      format === 'env'
        ? readByDotenv(scalar.isBeforeComment ? `${source} #` : source)
        : readByJava(source, escapesLetters, scalar.style === 'key'),
    );
  } catch {
    // The source has an invalid escape, or an unknown alias.
    return null;
  }
}

/** What an application prints for it, such as 42798 for `0123456`, or false for `no`. */
export function shownReading({ text, type }: Reading): string {
  if (type === 'text' || type === 'date') return text;
  return String(parse(`k: ${text}`, { version: '1.1', intAsBigInt: true, logLevel: 'silent' }).k);
}
