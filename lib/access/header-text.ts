/** A proxy sends names in UTF-8. Node and fetch provide each byte of a header as one character. */

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Returns null if the value is not UTF-8. Nothing is unescaped, so different bytes never give the same text. */
export function textOfHeader(value: string): string | null {
  try {
    return decoder.decode(Uint8Array.from(value, (char) => char.charCodeAt(0)));
  } catch {
    return null;
  }
}

export const notUtf8Message = (header: string): string =>
  `The header ${header} is not UTF-8. Configure the proxy to send names in UTF-8.`;
