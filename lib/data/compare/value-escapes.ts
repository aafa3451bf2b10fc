import { escapeNonAscii } from '@/lib/data/text/escapes';
import { isWindowsPath, scalarsIn, syntaxOf } from '@/lib/data/text/scalars';
import { looksLikeEnvFile } from '@/lib/data/text/shape';
import { countWhile } from '@/lib/data/text/text-view';
import type { Edit } from './edits';
import type { WordEdit } from './yaml-quotes';

/** Escapes the substitutions within a value of JSON or properties, as Fields does. Null if none can need that. Pure. */
export function withValueEscapes(source: string, edits: readonly WordEdit[]): Edit[] | null {
  const syntax = edits.some(({ typed = '' }) => /\\|\P{ASCII}/u.test(typed)) ? syntaxOf(source) : null;
  if (syntax !== 'properties' && !(syntax === 'json' && /^[\s[{]*["/]/.test(source))) return null;
  if (syntax === 'properties' && looksLikeEnvFile(source)) return null;
  const values = scalarsIn(syntax, source).filter(
    ({ style, start, end }) =>
      style === 'string' || (style === 'value' && !isWindowsPath(source.slice(start, end))),
  );
  const staysAscii = syntax === 'properties' && !/\P{ASCII}/u.test(source);
  return edits.map((edit) => {
    const { span, typed } = edit;
    const value = values[countWhile(values, ({ start }) => start <= span[0]) - 1];
    if (typed === undefined || value === undefined || span[1] > value.end) return edit;
    const text = typed.includes('\\') ? typed.replaceAll('\\', '\\\\') : edit.text;
    return { span, text: staysAscii ? escapeNonAscii(syntax, text) : text };
  });
}
