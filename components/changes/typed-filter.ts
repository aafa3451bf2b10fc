export interface TypedFilter {
  readonly path: string | null;
  readonly session: string | null;
  readonly client: string | null;
  readonly zxid: string | null;
  /** Free text to search for in the loaded changes. */
  readonly q: string | null;
}

const empty: TypedFilter = { path: null, session: null, client: null, zxid: null, q: null };

const hexId = /^0x[0-9a-f]{1,16}$/i;
/** Session ids are longer: their upper bytes hold the server id or the time, while a zxid has a small epoch there. */
const zxidDigitsMax = 12;
const ip4 = /^\d{1,3}(\.\d{1,3}){3}(:\d+)?$/;
const ip6 = /^\[?[0-9a-f:.]+(%\w+)?(\]:\d+|\])?$/i;
/** A time of day also has colons, so the pattern alone is not enough. */
const isIp6 = (text: string): boolean => ip6.test(text) && /::|(:[^:]*){7}/.test(text);

/** Recognizes a path, a session id, a zxid or a client address. Anything else is free text. */
export function parseTypedFilter(typed: string): TypedFilter {
  const path = typed.trimStart();
  if (path.startsWith('/')) return { ...empty, path };
  const text = typed.trim();
  if (hexId.test(text)) {
    const id = `0x${text.slice(2).toLowerCase()}`;
    return id.length - 2 > zxidDigitsMax ? { ...empty, session: id } : { ...empty, zxid: id };
  }
  if (ip4.test(text) || isIp6(text)) return { ...empty, client: text };
  return { ...empty, q: text === '' ? null : text };
}
