import type { StoredText, TextMatch } from '../stored-text';
import type { Range } from '../text-view';
import { isUrlEncoded, mayHaveUrlEscapes, urlDecoded, urlPartAround } from '../url-text';
import type { Escapes, Misread } from './misread';

/** Encodes a replacement in a URL-encoded text, and reports one that would end the parameter of a query. Pure. */

const contextChars = 200;
const special = /[%&+#]/;
/** Such as `utf8&useSSL=false`. */
const addsParameters = /^[^%&+#]*(?:&[\w.-]{2,}=[^%&+#]*)+$/;

/** Keeps the characters that the stored text `model` does not encode either. */
function encoded(text: string, model: string): string {
  const escaped = text.replace(/[^\w.-]/gu, (one) =>
    model.includes(one) && !'%+'.includes(one)
      ? one
      : Buffer.from(one).toString('hex').toUpperCase().replace(/../g, '%$&'),
  );
  return model.includes('+') ? escaped.replaceAll('%20', '+') : escaped;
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

const isInUserInfo = (source: string, { start, end }: Range): boolean =>
  /:\/\/[^\s/@"'<>]*$/.test(source.slice(Math.max(0, start - contextChars), start)) &&
  /^[^\s/@"'<>]*@/.test(source.slice(end, end + contextChars));

type Change = Range & { readonly text: string };

interface UrlText {
  readonly text: string;
  readonly misread?: Misread;
}

/** For a match that was found as it is stored. */
function inStoredUrl(stored: StoredText, { text, ...range }: Change, escapes: Escapes): UrlText {
  const { source } = stored;
  const old = source.slice(range.start, range.end);
  // In `password=old`, only the value is text.
  const name = /^[^]*=/.exec(old)?.[0];
  if (name !== undefined && text.startsWith(name)) {
    const value = inStoredUrl(
      stored,
      { start: range.start + name.length, end: range.end, text: text.slice(name.length) },
      escapes,
    );
    return { ...value, text: name + value.text };
  }
  // The match has the URL's own syntax, and so does its replacement.
  if (/[\s"'<>&=?]/.test(old) || (mayHaveUrlEscapes(old) && escapes !== 'always')) return { text };
  const around = urlPartAround(source, range);
  const isCredential = /[@/#?%]/.test(text) && !/[@/:]/.test(old) && isInUserInfo(source, range);
  const isEncoded = !isCredential && /[%&+#\s]|\P{ASCII}/u.test(text) && isUrlEncoded(around);
  if (!isEncoded && !isCredential && !(special.test(text) && isInQuery(stored, range))) return { text };
  if (escapes === 'always') return { text: encoded(text, isEncoded ? around : '') };
  if (addsParameters.test(text) && !/%3D/i.test(around)) return { text };
  const isSpelled = isUrlEncoded(text) && !/[&#]/.test(text);
  if (isEncoded && escapes === 'auto' && !isSpelled) return { text: encoded(text, around) };
  const reads = urlDecoded(
    isCredential ? text.split(/[@/#?]/)[0]!.replaceAll('+', '%2B') : text.split(/[&#]/)[0]!,
  );
  return reads === text
    ? { text }
    : { text, misread: { typed: text, reads, type: 'text', ...(isSpelled && { isSpelled }) } };
}

/** Null if the match has a character both as a delimiter and encoded, and the new text has it too. */
export function urlTextOf(
  stored: StoredText,
  match: TextMatch,
  change: Change,
  escapes: Escapes,
): UrlText | null {
  const { source, inUrl, inFields } = stored;
  const { text } = change;
  if (match.view !== inUrl || inUrl === inFields || escapes === 'never')
    return /[%&+#@/?\s]|\P{ASCII}/u.test(text) ? inStoredUrl(stored, change, escapes) : { text };
  const inMatch = source.slice(match.start, match.end);
  const isUnclear = inUrl
    .escapesIn(change)
    .some(
      ({ start, text: one }) =>
        source[start] === '%' && /[&=?]/.test(one) && inMatch.includes(one) && text.includes(one),
    );
  const isEncoded = (one: string): boolean => inUrl.escapesIn(match).some((escape) => escape.text === one);
  const unencoded = inMatch.replace(/[^]/g, (one) => (isEncoded(one) ? '' : one));
  return isUnclear ? null : { text: encoded(text, urlPartAround(source, change) + unencoded) };
}
