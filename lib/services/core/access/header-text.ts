/**
 * The text of a header that a proxy fills with what people wrote, such as a name. Headers have no charset of their own: most
 * proxies send UTF-8 as it is, others as percent-escapes or as the encoded words of mail (RFC 2047). Older programs send Latin-1, or in China GBK.
 */

const encodedWord = /=\?([\w-]+)(?:\*[\w-]*)?\?([bq])\?([^? ]*)\?=/gi;
/** Adjacent words are one text, even where one ends within a character. */
const encodedWords = new RegExp(`${encodedWord.source}(?:\\s+${encodedWord.source})*`, 'gi');
/** Characters that no encoder escapes. Where they are escaped, somebody wants to pass for another. */
const needlessEscape = /%(?:3\d|[46][1-9a-f]|[57][\da]|2d|2e|5f|7e)/i;

/** Chinese characters alone. A name in Latin-1 has plain letters too. */
const gbk = /^(?:[\xb0-\xf7][\xa1-\xfe]|[ -@])+$/;

/** `header` as Node and fetch give it: each character is one byte. */
export function textOfHeader(header: string): string {
  const bytes = Buffer.from(header, 'latin1');
  const text = decoded(bytes, 'utf-8') ?? (gbk.test(header) ? decoded(bytes, 'gbk') : null) ?? header;
  if (/[^\x20-\x7e]/.test(text)) return text;
  return withoutEscapes(text.replace(encodedWords, textOfWords));
}

function decoded(bytes: Uint8Array, charset: string): string | null {
  try {
    return new TextDecoder(charset, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

function textOfWords(words: string): string {
  const parts = [...words.matchAll(encodedWord)];
  const bytes = parts.map(([, , way, data]) =>
    way!.toLowerCase() === 'b'
      ? Buffer.from(data!, 'base64')
      : Buffer.from(
          data!
            .replaceAll('_', ' ')
            .replace(/=([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
          'latin1',
        ),
  );
  const text = decoded(Buffer.concat(bytes), parts[0]![1]!);
  // Plain letters need no encoding.
  return text !== null && /[^\x20-\x7e]/.test(text) ? text : words;
}

function withoutEscapes(text: string): string {
  if (!/^[!-~]*%[\da-f]{2}[!-~]*$/i.test(text) || needlessEscape.test(text)) return text;
  try {
    // Forms write a blank as a plus, other encoders as %20.
    return decodeURIComponent(text.includes('%20') ? text : text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
