import type { StoredText, TextMatch } from '../stored-text';
import type { Range } from '../text-view';
import { isUrlEncoded, mayHaveUrlEscapes, urlDecoded, urlPartAround } from '../url-text';
import type { Escapes, Misread } from './misread';

/** Encodes a replacement in a URL-encoded text, and reports one that would end the parameter of a query. Pure. */

const contextChars = 200;
const special = /[%&+#]/;
/** Such as `utf8&useSSL=false`. */
const addsParameters = /^[^%&+#]*(?:&[\w.-]{2,}=[^%&+#]*)+$/;

/** `raw` has the characters that the stored text does not encode. */
function encoded(text: string, raw: string, spacesArePlus: boolean): string {
  const escaped = text.replace(/[^\w.-]/gu, (one) =>
    raw.includes(one) && !'%+'.includes(one)
      ? one
      : Buffer.from(one).toString('hex').toUpperCase().replace(/../g, '%$&'),
  );
  return spacesArePlus ? escaped.replaceAll('%20', '+') : escaped;
}

function isInQuery({ source, format }: StoredText, { start, end }: Range): boolean {
  const before = source.slice(Math.max(0, start - contextChars), start);
  if (/(?:[?&]|&amp;)[\w.-]+\\?=[^\s&"'<>]*$/.test(before)) return true;
  return (
    format === null &&
    /^[\w.-]+=[^\s&]*$/.test(before) &&
    /^[^\s&]*&[\w.-]+=/.test(source.slice(end, end + contextChars))
  );
}

/** Null if the match has a character both as a delimiter and encoded, and the new text has it too. */
export function urlTextOf(
  stored: StoredText,
  match: TextMatch,
  { text, ...range }: Range & { readonly text: string },
  escapes: Escapes,
): { readonly text: string; readonly misread?: Misread } | null {
  const { source, inUrl, inFields } = stored;
  const isDecoded = match.view === inUrl && inUrl !== inFields;
  if (!isDecoded && !/[%&+#\s]|\P{ASCII}/u.test(text)) return { text };
  const old = source.slice(range.start, range.end);
  const around = urlPartAround(source, range);
  const encode = (raw: string) => ({ text: encoded(text, raw.replace(/%../g, ''), around.includes('+')) });
  if (isDecoded && escapes !== 'never') {
    const inMatch = source.slice(match.start, match.end);
    const isUnclear = inUrl
      .escapesIn(range)
      .some(
        ({ start, text: one }) =>
          source[start] === '%' && /[&=?]/.test(one) && inMatch.includes(one) && text.includes(one),
      );
    const isEncoded = (one: string): boolean => inUrl.escapesIn(match).some((escape) => escape.text === one);
    return isUnclear ? null : encode(around + inMatch.replace(/[^]/g, (one) => (isEncoded(one) ? '' : one)));
  }
  // The match has the URL's own syntax, and so does its replacement.
  if (/[\s"'<>&=?]/.test(old) || (mayHaveUrlEscapes(old) && escapes !== 'always')) return { text };
  const isEncoded = isUrlEncoded(around);
  if (!isEncoded && !(special.test(text) && isInQuery(stored, range))) return { text };
  if (escapes === 'always') return encode(isEncoded ? around : '');
  if (addsParameters.test(text)) return { text };
  if (isEncoded && escapes === 'auto' && !isUrlEncoded(text)) return encode(around);
  const reads = urlDecoded(text.split(/[&#]/)[0]!);
  return reads === text ? { text } : { text, misread: { typed: text, reads, type: 'text' } };
}
