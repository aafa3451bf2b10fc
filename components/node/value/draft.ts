import {
  base64Lines,
  decodeText,
  hexText,
  noBytes,
  parseBase64,
  parseHex,
  sameBytes,
} from '@/lib/data/values/bytes';
import { shapeOf, type OpenValue, type Shape } from './open-value';

/**
 * A value being edited: the bytes it started from, how they are shown, and the text in the editor. What is saved is
 * always computed from these, never from what a screen happens to show.
 */
export interface Draft {
  readonly path: string;
  /** The version and creation of the node the editing started from; a save is checked against the version. */
  readonly version: number;
  readonly czxid: string;
  /** The stored bytes; null is ZooKeeper's null. */
  readonly stored: Uint8Array | null;
  readonly open: OpenValue;
  /** Shows the stored bytes although they could be unwrapped. */
  readonly raw: boolean;
  readonly shape: Shape;
  /** Whether a byte order mark is before the text. It is no part of the text, so that nothing can be typed before it. */
  readonly marked: boolean;
  readonly text: string;
  /** The text before any edit, in the same notation. */
  readonly baseText: string;
  /** Asked to become null. */
  readonly toNull: boolean;
  /** A null value has been given content, be it empty: null and empty are different values. */
  readonly started: boolean;
}

const byteOrderMark = '\uFEFF';

function split(text: string): Pick<Draft, 'marked' | 'text'> {
  const marked = text.startsWith(byteOrderMark);
  return { marked, text: marked ? text.slice(1) : text };
}

/** The content in a shape's notation, without a byte order mark. */
export function notation(open: OpenValue, shape: Shape): string {
  if (shape === 'hex') return hexText(open.inner);
  if (shape === 'base64') return base64Lines(open.inner);
  return split(open.text ?? '').text;
}

export function newDraft(
  node: { readonly path: string; readonly version: number; readonly czxid: string },
  stored: Uint8Array | null,
  open: OpenValue,
  how: { readonly raw: boolean; readonly shape: Shape | null },
): Draft {
  const shape = usableShape(open, how.shape ?? open.shape);
  const text = notation(open, shape);
  return {
    path: node.path,
    version: node.version,
    czxid: node.czxid,
    stored,
    open,
    raw: how.raw,
    shape,
    marked: open.bom,
    text,
    baseText: text,
    toNull: false,
    started: false,
  };
}

/** Text shapes need text; bytes that are none fall back to hex. */
export function usableShape(open: OpenValue, shape: Shape): Shape {
  return open.text === null && shape !== 'base64' ? 'hex' : shape;
}

/** Why the text in the editor has no bytes, and at which character. */
export interface DraftFault {
  readonly kind: 'hex' | 'base64' | 'form';
  readonly at: number;
  /** What the form says about it. */
  readonly reason?: string;
}

/** Why a value is only read as it is shown: `packing` or `form` would not give its own bytes again. */
export function fixedBy({ open, shape }: Draft): 'packing' | 'form' | null {
  if (open.pack === null) return 'packing';
  return open.encode === null && !isBytes(shape) ? 'form' : null;
}

function isBytes(shape: Shape): boolean {
  return shape === 'hex' || shape === 'base64';
}

/** The inner bytes that the editor's text stands for. */
export function innerOf(draft: Draft): { readonly bytes: Uint8Array } | { readonly fault: DraftFault } {
  const { open, text } = draft;
  if (!isBytes(draft.shape)) {
    const whole = draft.marked ? byteOrderMark + text : text;
    if (whole === open.text) return { bytes: open.inner };
    const bytes = open.encode?.(whole) ?? null;
    return bytes === null
      ? { fault: { kind: 'form', at: faultAt(open, text), ...reasonOf(open, text) } }
      : { bytes };
  }
  const parsed = draft.shape === 'hex' ? parseHex(draft.text) : parseBase64(draft.text);
  return 'bytes' in parsed
    ? parsed
    : { fault: { kind: draft.shape === 'hex' ? 'hex' : 'base64', at: parsed.faultAt } };
}

function reasonOf(open: OpenValue, text: string): { readonly reason?: string } {
  const reason = open.explain(text);
  return reason === null ? {} : { reason };
}

/** The first character that the form cannot say. */
function faultAt(open: OpenValue, text: string): number {
  let at = 0;
  for (const character of text) {
    if ((open.encode?.(character) ?? null) === null) return at;
    at += character.length;
  }
  return 0;
}

export function isDirty(draft: Draft): boolean {
  if (draft.toNull) return draft.stored !== null;
  if (draft.stored === null) return draft.started;
  // Comparing text first spares decoding on every keystroke: equal notation is equal bytes.
  const hasBase = isBytes(draft.shape) || draft.open.text !== null;
  if (hasBase && draft.text === draft.baseText && draft.marked === draft.open.bom) return false;
  const inner = innerOf(draft);
  return 'fault' in inner || !sameBytes(inner.bytes, draft.open.inner);
}

/** The bytes a save would store; null stores null. Throws nothing: a draft with a fault has none. */
export async function storedOf(draft: Draft): Promise<Uint8Array | null | DraftFault> {
  if (draft.toNull) return null;
  const inner = innerOf(draft);
  if ('fault' in inner) return inner.fault;
  // Unchanged content keeps its own packing: packing the same bytes again may give other ones.
  if (sameBytes(inner.bytes, draft.open.inner)) return draft.stored ?? noBytes;
  return draft.open.pack?.(inner.bytes) ?? { kind: 'form', at: 0 };
}

export function isDraftFault(value: Uint8Array | null | DraftFault): value is DraftFault {
  return value !== null && 'kind' in value;
}

/** The same text, shown in another notation; null where the text cannot be read in the one it stands in. */
export function inShape(draft: Draft, shape: Shape): Draft | null {
  const inner = innerOf(draft);
  if ('fault' in inner) return null;
  const next = { ...draft, shape, baseText: notation(draft.open, shape) };
  if (shape === 'hex') return { ...next, marked: draft.open.bom, text: hexText(inner.bytes) };
  if (shape === 'base64') return { ...next, marked: draft.open.bom, text: base64Lines(inner.bytes) };
  const text = draft.open.decode(inner.bytes);
  return text === null ? null : { ...next, ...split(text) };
}

/** Other bytes in place of the whole value, as a file brings them. `raw` is the stored value, opened as it is. */
export function withBytes(draft: Draft, raw: OpenValue, bytes: Uint8Array): Draft {
  const text = decodeText(bytes);
  const shape = shapeOf(text);
  return {
    ...draft,
    open: raw,
    raw: true,
    shape,
    ...(shape === 'hex' ? { marked: raw.bom, text: hexText(bytes) } : split(text ?? '')),
    baseText: notation(raw, shape),
    toNull: false,
    started: true,
  };
}
