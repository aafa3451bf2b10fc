/** The patterns of search and replace. Compiling one is cheap, but only a parser process may run it. */

export const searchSyntaxes = ['text', 'glob', 'regex'] as const;

export interface SearchPattern {
  readonly text: string;
  readonly syntax: (typeof searchSyntaxes)[number];
  readonly matchCase: boolean;
}

/** A replacement can name the groups `$1` to `$9`. */
export const groupsMax = 9;

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Between two texts, `*` matches as little as possible. At either end, it matches the rest of the line. */
function globSource(glob: string): string {
  return glob.replace(/\*+|\\[^]|\[!?[^\]]+\]|[^]/gu, (part: string, at: number) => {
    if (part.startsWith('*')) return `${at === 0 ? '^' : ''}.*${at + part.length === glob.length ? '' : '?'}`;
    if (part === '?') return '.';
    if (part.length > 1 && part.startsWith('\\')) return literal(part.slice(1));
    if (part.length === 1 || !part.startsWith('[')) return literal(part);
    const isNegated = part[1] === '!';
    const members = part.slice(isNegated ? 2 : 1, -1).replace(/[\\^[]/g, '\\$&');
    return isNegated ? `(?![${members}]).` : `[${members}]`;
  });
}

/** A glob must match a whole name or path, as in a shell. Throws a SyntaxError for an invalid pattern. */
export function compilePattern({ text, syntax, matchCase }: SearchPattern, place: 'name' | 'value'): RegExp {
  const inner = syntax === 'regex' ? text : syntax === 'glob' ? globSource(text) : literal(text);
  const source = syntax === 'glob' && place === 'name' ? `^${inner}$` : inner;
  const flags = `${place === 'value' ? 'gm' : ''}${matchCase ? '' : 'i'}`;
  try {
    return new RegExp(source, `${flags}u`);
  } catch {
    // Unicode mode rejects escapes such as `\-` and `\:`, which most other tools accept.
    return new RegExp(source, flags);
  }
}

/** Returns why the pattern is invalid, or null. */
export function patternError(pattern: SearchPattern): string | null {
  try {
    compilePattern(pattern, 'value');
    return null;
  } catch (error) {
    return (error as SyntaxError).message.split(': ').at(-1)!;
  }
}

/** `groups` starts with the whole match. Only the replacement of a regular expression has `$1`, `$&`, `$0` and `$$`. */
export function expandReplacement(
  { syntax }: Pick<SearchPattern, 'syntax'>,
  replacement: string,
  groups: readonly (string | undefined)[],
): string {
  if (syntax !== 'regex') return replacement;
  return replacement.replace(/\$([\d&$])/g, (written: string, name: string) => {
    if (name === '$') return '$';
    const index = name === '&' ? 0 : Number(name);
    return index < groups.length ? (groups[index] ?? '') : written;
  });
}

/** The longest parts of a text that a matching value without backslashes must have. Its white space and apostrophes can differ. */
export const storedWords = (text: string): string[] =>
  (text.match(/[^\s']+/g) ?? []).sort((one, other) => other.length - one.length).slice(0, 4);

/** The same for a URL-encoded value. Null if encoding does not change the text. */
export const unencodedWords = (text: string): string[] | null =>
  /^[\w.-]*$/.test(text) ? null : storedWords(text.replace(/[^\w.-]/g, ' '));

/** Whether the pattern needs a space after a key, which the editor adds to compact JSON. */
export const needsIndentedJson = (pattern: string): boolean => /(?:^|"):(?: |\\s(?![*?]))/.test(pattern);
