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
}
