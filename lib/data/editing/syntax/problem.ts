/** Each code has a sentence in the catalogues. */
export type SyntaxCode =
  | 'unexpected'
  | 'needsQuotes'
  | 'wrongQuotes'
  | 'number'
  | 'key'
  | 'value'
  | 'colon'
  | 'yamlColon'
  | 'comma'
  | 'trailingComma'
  | 'missing'
  | 'afterEnd'
  | 'comment'
  | 'openQuote'
  | 'escape'
  | 'control'
  | 'indent'
  | 'tab'
  | 'nestedKey'
  | 'duplicateKey'
  | 'alias'
  | 'reserved'
  | 'inBrackets'
  | 'tag'
  | 'openElement'
  | 'wrongEndTag'
  | 'extraEndTag'
  | 'duplicateAttribute'
  | 'entity'
  | 'outsideRoot'
  | 'noRoot';

export interface SyntaxProblem {
  readonly code: SyntaxCode;
  readonly offset: number;
  readonly length: number;
  /** The text that the sentence names. By default, it is the marked text. */
  readonly subject?: string;
  /** A repeated key is marked at its last entry, which wins. This is the offset of its first. */
  readonly firstOffset?: number;
}

export interface KeyEntry extends Omit<SyntaxProblem, 'code'> {
  readonly key: unknown;
}

/** The entries are those of one map. */
export function repeatedKeyIn(entries: readonly KeyEntry[]): SyntaxProblem | null {
  const offsets = new Map<unknown, number>();
  for (const { key, offset } of entries) {
    const firstOffset = offsets.get(key);
    if (firstOffset !== undefined)
      return { ...entries.findLast((last) => Object.is(last.key, key))!, code: 'duplicateKey', firstOffset };
    offsets.set(key, offset);
  }
  return null;
}
