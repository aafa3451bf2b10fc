import { isBracketed, type Field, type FieldDocument } from './document';

/**
 * Finds the comments that describe the fields of YAML and properties. It searches only the text between the parsed keys and
 * values, so a `#` in a value is never a comment. Pure.
 */

const lengthMax = 1_000;

const syntaxes = {
  yaml: { mark: /^\s*#+/, setting: /^(?:- +)?["']?([a-z][\w./[\]-]*)["']?:(?:\s+(.*))?$/ },
  properties: { mark: /^\s*[#!]+/, setting: /^(?:export )?([a-z][\w./[\]-]*|[A-Z][A-Z\d_]+)\s*=\s*(.*)$/ },
};
type Syntax = (typeof syntaxes)[keyof typeof syntaxes];

/** These begin a description that looks like a setting, such as `default: 30`. */
const labels = /^(?:defaults?|units?|range|examples?|e\.?g\.?|note|see|todo|fixme|warning|deprecated)$/i;
const sentence = /^(?:\p{L}[^\s=]*\s+){2}\p{L}/u;
/** Spring's separator of the documents in properties. */
const documentEnd = /^[#!]---\s*$/;

/** Only markers of list items, anchors and tags may be on a field's line before it. */
const beforeField = /^\s*(?:(?:-|[&!]\S*)\s+)*$/;
const afterKey = /^[ \t]*:(?:[ \t]+(?:[&!]\S*|[[{]))*[ \t]+#+(.*)/;
const afterValue = /^(?:[ \t]*,)?[ \t]+#+(.*)/;
const blockHeader = /^[|>][-+\d]*[ \t]+#+(.*)/;

const indentOf = (line: string): number => line.length - line.trimStart().length;
/** A line such as `-----` says nothing. */
const hasWords = (line: string): boolean => /[\p{L}\p{N}]/u.test(line);

/** The key of a setting that is commented out, or undefined for a description. */
function disabledKey(line: string, { setting }: Syntax, name: string): string | undefined {
  const [, key, value = ''] = setting.exec(line.trim()) ?? [];
  if (key === undefined || sentence.test(value)) return undefined;
  return key !== name && labels.test(key) ? undefined : key;
}

/**
 * Drops commented-out settings, and the lines above them, which describe those settings. The lines above stay if the setting
 * has this field's key, because it is then only an earlier value of this field.
 */
function descriptionIn(lines: readonly string[], syntax: Syntax, name: string): string[] {
  let kept: string[] = [];
  let disabledIndent = Infinity;
  for (const line of lines) {
    const isItem = /^\s*- /.test(line) && disabledIndent !== Infinity;
    if (isItem || (indentOf(line) > disabledIndent + 1 && line.trim() !== '')) continue;
    const key = disabledKey(line, syntax, name);
    disabledIndent = key === undefined ? Infinity : indentOf(line);
    if (key === undefined) kept.push(line);
    else if (key !== name) kept = [];
  }
  return kept;
}

/** Java's tools write the comments of properties in ASCII. */
const unescaped = (text: string): string =>
  text.replace(/\\u([\da-f]{4})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));

export class CommentReader {
  /** The end of the last key or value. */
  private position = 0;

  constructor(private readonly document: FieldDocument) {}

  /** Must be called for the fields in the order of the text, parents first. */
  next(field: Field): string {
    const { shape } = this.document.format;
    const { entry, value } = field;
    if (shape === 'json' || entry === null || value === null) return '';
    const lines = this.above(field, entry[0], syntaxes[shape]);
    const isEmpty = shape === 'yaml' && value[0] === value[1];
    const isParent = field.children.some((child) => child.entry !== null);
    this.position = isParent || isEmpty ? (field.keyEnd ?? entry[0]) : entry[1];
    if (shape === 'yaml') lines.push(...this.atLineEnd(field, !isEmpty && (!isParent || isBracketed(field))));
    const text = lines
      .filter(hasWords)
      .map((line) => line.trim())
      .join('\n');
    const shown = shape === 'properties' ? unescaped(text) : text;
    return shown.length > lengthMax ? `${shown.slice(0, lengthMax)}…` : shown;
  }

  /** A blank line ends the search, so a file's header or a heading that is set apart belongs to no field. */
  private above({ name }: Field, start: number, syntax: Syntax): string[] {
    const gap = this.document.text.slice(this.position, start).split(/\r\n|\r|\n/);
    const own = gap.pop()!.replace(/export\s+$/, '');
    if (!beforeField.test(own)) return [];
    const isItem = own.includes('-');
    const isYaml = syntax === syntaxes.yaml;
    // In YAML, a comment that is indented further continues the block before it.
    const isOwn = (line: string): boolean =>
      syntax.mark.test(line) && (isYaml ? indentOf(line) <= indentOf(own) : !documentEnd.test(line));
    const first = Math.max(gap.findLastIndex((line) => !isOwn(line)) + 1, this.position === 0 ? 0 : 1);
    const lines = gap.slice(first).map((line) => line.replace(syntax.mark, ''));
    // The lines above a commented-out list item describe that item, so they are dropped with it.
    const disabled = isItem ? lines.findLastIndex((line) => /^\s*- /.test(line)) : -1;
    const rest = lines.slice(disabled + 1);
    const kept = disabled < 0 ? rest : rest.filter((line) => indentOf(line) <= indentOf(lines[disabled]!));
    return descriptionIn(kept, syntax, name);
  }

  /** `hasOwnEnd` is false if the value ends with its last child, to which a comment there belongs. */
  private atLineEnd({ keyEnd, value, kind }: Field, hasOwnEnd: boolean): string[] {
    const { text } = this.document;
    const [start, end] = value!;
    const find = (pattern: RegExp, from: number) => pattern.exec(text.slice(from))?.[1];
    return [
      keyEnd === undefined ? undefined : find(afterKey, keyEnd),
      kind === 'scalar' ? find(blockHeader, start) : undefined,
      hasOwnEnd ? find(afterValue, end) : undefined,
    ].filter((comment) => comment !== undefined);
  }
}
