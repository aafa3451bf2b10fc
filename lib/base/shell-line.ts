/** A text as one argument in a POSIX shell. */
export const shellWord = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

/** A line that a POSIX shell splits into exactly these words. */
export const shellLine = (words: readonly string[]): string => words.map(shellWord).join(' ');
