/** Parses and compares distinguished names (RFC 4514). Also accepts the spaces, quotes and semicolons of RFC 2253. */

export interface DnAttribute {
  /** In lower case, and by its short name. */
  readonly type: string;
  /** Without escapes. */
  readonly value: string;
}

const shortTypes: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cn: ['2.5.4.3', 'commonname'],
    c: ['2.5.4.6', 'countryname'],
    l: ['2.5.4.7', 'localityname'],
    st: ['2.5.4.8', 'stateorprovincename'],
    street: ['2.5.4.9', 'streetaddress'],
    o: ['2.5.4.10', 'organizationname'],
    ou: ['2.5.4.11', 'organizationalunitname'],
    uid: ['0.9.2342.19200300.100.1.1', 'userid'],
    dc: ['0.9.2342.19200300.100.1.25', 'domaincomponent'],
  }).flatMap(([short, others]) => others.map((other) => [other, short] as const)),
);

const attribute =
  / *(?:oid\.)?([a-z][a-z\d-]*|\d+(?:\.\d+)+) *=(?: *"((?:\\.|[^"\\])*)" *|((?:\\.|[^,;+\\])*))([,;+]|$)/isy;

/** Throws a URIError unless the bytes are UTF-8. */
const textOfHex = (hex: string): string => decodeURIComponent(hex.replace(/\\?([\da-f]{2})/gi, '%$1'));

function unescaped(text: string): string {
  // A BER encoding of a short string: its tag, its length and its bytes.
  const [, bytes] = /^ *#(?:04|0c|13|16)[0-7][\da-f]((?:[\da-f]{2})*) *$/i.exec(text) ?? [];
  if (bytes !== undefined) return textOfHex(bytes);
  // UTF-8 bytes are escaped one by one, so adjacent escapes are decoded together.
  return text.replace(/(?:\\[\da-f]{2})+|\\(.)/gis, (hex, one?: string) => one ?? textOfHex(hex));
}

/** Returns the relative names from first to last, or null if the text is not a DN. */
export function parseDn(text: string): readonly (readonly DnAttribute[])[] | null {
  const names: DnAttribute[][] = [[]];
  attribute.lastIndex = 0;
  for (;;) {
    const [, given, inQuotes, plain, separator] = attribute.exec(text) ?? [];
    if (given === undefined) return null;
    const type = shortTypes.get(given.toLowerCase()) ?? given.toLowerCase();
    try {
      names.at(-1)!.push({ type, value: unescaped(inQuotes ?? plain!).trim() });
    } catch {
      return null;
    }
    if (separator === '') return names;
    if (separator !== '+') names.push([]);
  }
}

/** Directories ignore case and repeated spaces in names. */
export const foldedName = (name: string): string => name.normalize('NFC').toLowerCase().replace(/ +/g, ' ');

/** Equal for all spellings of one DN. Null for other text, including a single `a=b`, which no entry of a group has. */
export function dnKey(text: string): string | null {
  const names = parseDn(text);
  if (names === null || names.length < 2) return null;
  return JSON.stringify(
    names.map((name) => name.map(({ type, value }) => `${type}=${foldedName(value)}`).sort()),
  );
}

/** `sre` for `cn=sre,ou=groups,dc=example,dc=org`. */
export const shortNameOf = (dn: string): string | null => parseDn(dn)?.[0]?.[0]?.value ?? null;

/** `example.org` for `ou=people,dc=example,dc=org`. */
export function domainOf(dn: string): string | null {
  const parts = (parseDn(dn) ?? []).flat().filter(({ type }) => type === 'dc');
  return parts.length === 0 ? null : parts.map(({ value }) => value.toLowerCase()).join('.');
}
