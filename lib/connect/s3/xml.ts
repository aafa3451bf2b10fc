/** Reads the flat documents of S3 and STS, in linear time. Their inner elements have no attributes. */

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function characterOf(entity: string, name: string): string {
  if (!name.startsWith('#')) return entities[name] ?? entity;
  const codePoint = Number(name.replace('#', '0'));
  return codePoint <= 0x10ffff ? String.fromCodePoint(codePoint) : entity;
}

/** Returns the markup inside each element with this name. */
export const elementsOf = (xml: string, name: string): string[] =>
  xml
    .split(`<${name}>`)
    .slice(1)
    .filter((rest) => rest.includes(`</${name}>`))
    .map((rest) => rest.slice(0, rest.indexOf(`</${name}>`)));

/** Returns the text of the first element with this name, or an empty text. */
export const elementText = (xml: string, name: string): string =>
  (elementsOf(xml, name)[0] ?? '').replace(
    /&(amp|lt|gt|quot|apos|#\d{1,7}|#x[\da-fA-F]{1,6});/g,
    characterOf,
  );

export const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Returns null unless the text is an error document. */
export function errorCodeIn(body: string): string | null {
  const start = body.trimStart().slice(0, 4_096);
  if (!start.startsWith('<') || !/<Error[\s>]/.test(start)) return null;
  const code = elementText(start, 'Code');
  return /^[\w.]{1,60}$/.test(code) ? code : null;
}
