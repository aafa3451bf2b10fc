/**
 * Decodes a header in which a proxy sends human text, such as a name. Headers have no charset. Most proxies send raw
 * UTF-8, others percent-escapes or RFC 2047 encoded words. Older programs send Latin-1, or GBK in China.
 */

const encodedWord = /=\?([\w-]+)(?:\*[\w-]*)?\?([bq])\?([^? ]*)\?=/gi;
/** Adjacent words are decoded together, because a word can end in the middle of a character. */
const encodedWords = new RegExp(`${encodedWord.source}(?:\\s+${encodedWord.source})*`, 'gi');
/** No encoder escapes these characters, so such an escape is an attempt to impersonate another user. */
const needlessEscape = /%(?:3\d|[46][1-9a-f]|[57][\da]|2d|2e|5f|7e)/i;

/** Matches only text without ASCII letters, because a Latin-1 name would contain some. */
const gbk = /^(?:[\xb0-\xf7][\xa1-\xfe]|[ -@])+$/;

/** `header` is as Node and fetch provide it: each character is one byte. */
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
  const bytes = parts.map(([, , encoding, data]) =>
    encoding!.toLowerCase() === 'b'
      ? Buffer.from(data!, 'base64')
      : Buffer.from(
          data!
            .replaceAll('_', ' ')
            .replace(/=([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
          'latin1',
        ),
  );
  const text = decoded(Buffer.concat(bytes), parts[0]![1]!);
  // ASCII needs no encoding, so encoded ASCII is left as it is.
  return text !== null && /[^\x20-\x7e]/.test(text) ? text : words;
}

function withoutEscapes(text: string): string {
  if (!/^[!-~]*%[\da-f]{2}[!-~]*$/i.test(text) || needlessEscape.test(text)) return text;
  try {
    // Forms encode a space as a plus, other encoders as %20.
    return decodeURIComponent(text.includes('%20') ? text : text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
