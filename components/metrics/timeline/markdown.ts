/** Control characters, and characters that change the text direction. */
const invisible = /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/** Escapes text so that it cannot produce markup, a link, a mention or an extra column. */
export function escapeMarkdown(text: string): string {
  return text
    .replace(/[\\`*_[\]<>&~|$@#!]/g, '\\$&')
    // Only the colon of a URL or an emoji code, so that a time of day stays readable.
    .replace(/:(?=\/\/|[a-z+-][\w+-]*:)/gi, '\\:')
    .replace(/www\./gi, (found) => found.replace('.', '\\.'))
    .replace(/\s*\r?\n\s*/g, '<br>')
    .replace(invisible, (found) => `U+${found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`);
}

export function markdownTable(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(escapeMarkdown).join(' | ')} |`;
  return [line(heads), `|${' --- |'.repeat(heads.length)}`, ...rows.map(line)].join('\n');
}

/** `url` is a console URL that is already encoded, except for parentheses, which would end the link. */
export function markdownLink(label: string, url: string): string {
  return `[${escapeMarkdown(label)}](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
