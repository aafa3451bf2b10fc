/** Converts an OpenSSH pattern, in which `*` is any text and `?` is one character. */
export function wildcardExpression(pattern: string): RegExp {
  const source = pattern
    .replace(/[^*?]+/g, RegExp.escape)
    .replaceAll('?', '.')
    .replace(/\*+/g, '.*');
  return new RegExp(`^${source}$`);
}

export const matchesWildcard = (pattern: string, text: string): boolean =>
  wildcardExpression(pattern).test(text);

/** Whether a pattern matches, and none that starts with `!` does. */
export function matchesPatterns(patterns: readonly string[], text: string): boolean {
  const matching = patterns.filter((pattern) => matchesWildcard(pattern.replace(/^!/, ''), text));
  return matching.length > 0 && !matching.some((pattern) => pattern.startsWith('!'));
}
