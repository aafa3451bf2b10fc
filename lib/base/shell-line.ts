/** Quotes a text as one argument for a POSIX shell. */
export const shellWord = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

/** A line that a POSIX shell splits into exactly these words. */
export const shellLine = (words: readonly string[]): string => words.map(shellWord).join(' ');
