/**
 * The separator with which an editor returns the text byte for byte. By default, CodeMirror converts CRLF and CR to LF.
 * With an explicit separator, it leaves all other characters unchanged.
 */
export type LineSeparator = '\n' | '\r\n' | '\r';
export type LineEndings = 'lf' | 'crlf' | 'cr' | 'mixed';

export function lineEndings(text: string): LineEndings {
  const all = text.match(/\r\n|\r|\n/g);
  if (all === null) return 'lf';
  const first = all[0];
  if (all.some((ending) => ending !== first)) return 'mixed';
  return first === '\n' ? 'lf' : first === '\r\n' ? 'crlf' : 'cr';
}

/** Mixed line endings are split at LF, and the CRs appear as separate characters. */
export function lineSeparatorOf(text: string): LineSeparator {
  const endings = lineEndings(text);
  return endings === 'crlf' ? '\r\n' : endings === 'cr' ? '\r' : '\n';
}
