import type { Escape, Range } from './text-view';

/** Finds the URL-encoded parts of a text, such as `jdbc%3Amysql%3A%2F%2Fdb`. Pure. */

/** No encoder escapes these. */
const unreserved = /^[\w.-]$/;
const inPart = String.raw`[^\s"'<>&=?\\]`;
const parts = new RegExp(`${inPart}+`, 'g');
const escapes = /%[0-7][\da-f]|%[c-f][\da-f](?:%[89ab][\da-f])+|\+/gi;
const partCharsMax = 4_096;

export const mayHaveUrlEscapes = (text: string): boolean =>
  text.includes('%') && /%[02-7c-f][\da-f]/i.test(text);

/** Null if a decoder would fail. */
export function urlDecoded(text: string): string | null {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return null;
  }
}

/** Unlike `100%`, `%d{HH:mm}` or `%2d`. */
export const isUrlEncoded = (part: string): boolean =>
  mayHaveUrlEscapes(part) &&
  urlDecoded(part) !== null &&
  part.match(escapes)!.some((escape) => escape !== '+' && !unreserved.test(urlDecoded(escape)!));

export function urlEscapesIn(source: string): Escape[] {
  if (!mayHaveUrlEscapes(source)) return [];
  return [...source.matchAll(parts)].flatMap(({ 0: part, index: offset }) =>
    Array.from(isUrlEncoded(part) ? part.matchAll(escapes) : [], ({ 0: escape, index }) => ({
      start: offset + index,
      end: offset + index + escape.length,
      text: urlDecoded(escape)!,
    })),
  );
}

export const withUrlsDecoded = (source: string): string =>
  source.replace(parts, (part) => (isUrlEncoded(part) ? urlDecoded(part)! : part));

const partStart = new RegExp(`(?<=(${inPart}{0,${partCharsMax}}))`, 'y');
const partEnd = new RegExp(`${inPart}{0,${partCharsMax}}`, 'y');

/** The range with the text around it, up to the next delimiters of a URL. */
export function urlPartAround(source: string, { start, end }: Range): string {
  partStart.lastIndex = start;
  partEnd.lastIndex = end;
  return partStart.exec(source)![1]! + source.slice(start, end) + partEnd.exec(source)![0];
}
