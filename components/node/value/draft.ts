import type { Encoding } from '@/lib/base/encodings';
import { base64Lines, hexText, noBytes, parseBase64, parseHex, sameBytes } from '@/lib/data/values/bytes';
import { isEncoding, type ValueForm } from '@/lib/data/values/decoded-value';
import { openValue, shapeOf, type OpenValue, type OpenValueOptions, type Shape } from './open-value';
import { inStoredStyle, prettyPrintValue } from './pretty-print';

/**
 * A value being edited: the original bytes, their display format and the editor's text. The saved bytes are always
 * computed from these fields, never from the screen.
 */
export interface Draft {
  readonly path: string;
  /** The znode's version and czxid when editing began. A save expects both. */
  readonly version: number;
  readonly czxid: string;
  /** The stored bytes; null is ZooKeeper's null. */
  readonly stored: Uint8Array | null;
  readonly open: OpenValue;
  /** Shows the stored bytes without unpacking or decoding them. */
  readonly raw: boolean;
  /** Null if the form was detected. */
  readonly chosenForm: ValueForm | null;
  readonly protobuf: OpenValueOptions['protobuf'];
  /** The encoding that is declared for the path. */
  readonly encoding: Encoding;
  readonly shape: Shape;
  /** Whether the value has a byte order mark. It is kept out of `text`, so that nothing can be typed before it. */
  readonly marked: boolean;
  readonly text: string;
  /** Set if `text` is pretty-printed: it began as `shown`, and is saved in the style of `stored`. */
  readonly layout: { readonly stored: string; readonly shown: string } | null;
  /** The stored text before any edit, in the same notation. */
  readonly baseText: string;
  /** The user asked to set the value to null. */
  readonly toNull: boolean;
  /** The user gave a null value content, even if empty. Null and empty are different values. */
  readonly started: boolean;
  /** The stored value is masked, so the draft began empty and replaces all of it. `stored` is then null. */
  readonly replaces?: boolean;
}

const byteOrderMark = '\uFEFF';

function split(text: string): Pick<Draft, 'marked' | 'text'> {
  const marked = text.startsWith(byteOrderMark);
  return { marked, text: marked ? text.slice(1) : text };
}

/** Returns the content in the notation of `shape`, without a byte order mark. */
export function notation(open: OpenValue, shape: Shape): string {
  if (shape === 'hex') return hexText(open.inner);
  if (shape === 'base64') return base64Lines(open.inner);
  return split(open.text ?? '').text;
}

export function newDraft(
  node: { readonly path: string; readonly version: number; readonly czxid: string },
  stored: Uint8Array | null,
  open: OpenValue,
  how: OpenValueOptions & { readonly raw: boolean; readonly shape: Shape | null },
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
    chosenForm: how.form ?? null,
    protobuf: how.protobuf,
    encoding: how.encoding ?? 'utf-8',
    layout: null,
    shape,
    marked: open.bom,
    text,
    baseText: text,
    toNull: false,
    started: false,
  };
}

/** Returns the options that open another value like the draft's. */
export const decodingOf = ({ path, raw, chosenForm, protobuf, encoding }: Draft): OpenValueOptions => ({
  path,
  encoding,
  raw,
  form: chosenForm,
  protobuf,
});

/** Returns the editor's text in the style in which it is saved. */
export function storedTextOf({ shape, text, layout }: Draft): string {
  if (layout === null) return text;
  return text === layout.shown ? layout.stored : inStoredStyle(shape, layout.stored, text);
}

/** Turns pretty-printing on or off. The bytes to save stay the same. */
export function withLayout(draft: Draft, isOn: boolean): Draft {
  const stored = storedTextOf(draft);
  const shown = isOn ? prettyPrintValue(draft.shape, stored) : null;
  return { ...draft, text: shown ?? stored, layout: shown === null ? null : { stored, shown } };
}

/** Falls back to hex if the bytes are not text, unless base64 was selected. */
export function usableShape(open: OpenValue, shape: Shape): Shape {
  return open.text === null && shape !== 'base64' ? 'hex' : shape;
}

/** Why the editor's text cannot be encoded, and at which character. */
export interface DraftError {
  readonly kind: 'hex' | 'base64' | 'form';
  readonly at: number;
  /** The encoder's explanation. */
  readonly reason?: string;
  /** Names the character that the encoding lacks. */
  readonly lacked?: string;
}

/** Returns why the decoded value is read-only: its `packing` or `form` does not reproduce the original bytes. */
export function readOnlyCauseOf({ open, shape }: Draft): 'packing' | 'form' | null {
  if (open.pack === null) return 'packing';
  return open.encode === null && !isBytes(shape) ? 'form' : null;
}

function isBytes(shape: Shape): boolean {
  return shape === 'hex' || shape === 'base64';
}

/** Encodes the editor's text to the inner (unpacked) bytes. */
export function innerOf(draft: Draft): { readonly bytes: Uint8Array } | { readonly fault: DraftError } {
  const { open, text } = draft;
  if (!isBytes(draft.shape)) {
    const whole = (draft.marked ? byteOrderMark : '') + storedTextOf(draft);
    if (whole === open.text) return { bytes: open.inner };
    const bytes = open.encode?.(whole) ?? null;
    return bytes === null ? { fault: formErrorOf(open, text) } : { bytes };
  }
  const parsed = draft.shape === 'hex' ? parseHex(draft.text) : parseBase64(draft.text);
  return 'bytes' in parsed
    ? parsed
    : { fault: { kind: draft.shape === 'hex' ? 'hex' : 'base64', at: parsed.faultAt } };
}

function formErrorOf(open: OpenValue, text: string): DraftError {
  const lacked = open.form === null || isEncoding(open.form) ? open.codec.lacked(text) : null;
  if (lacked !== null) return { kind: 'form', at: 0, lacked };
  const reason = open.explain(text);
  return { kind: 'form', at: firstUnencodableAt(open, text), ...(reason !== null && { reason }) };
}

/** Returns the index of the first character that the form cannot encode. */
function firstUnencodableAt(open: OpenValue, text: string): number {
  let at = 0;
  for (const character of text) {
    if ((open.encode?.(character) ?? null) === null) return at;
    at += character.length;
  }
  return 0;
}

/**
 * A longer text is too slow to encode on each keystroke, so any edit counts as a change.
 * The review shows if the bytes are equal.
 */
const encodedCharactersMax = 32_768;

export function isDirty(draft: Draft): boolean {
  if (draft.toNull) return draft.stored !== null;
  if (draft.stored === null) return draft.started;
  // Comparing the text first avoids encoding on every keystroke: equal text means equal bytes.
  const hasBase = isBytes(draft.shape) || draft.open.text !== null;
  const { text, layout } = draft;
  const isUntouched = (text === layout?.shown ? layout.stored : text) === draft.baseText;
  if (hasBase && isUntouched && draft.marked === draft.open.bom) return false;
  if (text.length > encodedCharactersMax) return true;
  const inner = innerOf(draft);
  return 'fault' in inner || !sameBytes(inner.bytes, draft.open.inner);
}

/** Returns the bytes to save, null for a null value, or a DraftError if the text cannot be encoded. */
export async function storedOf(draft: Draft): Promise<Uint8Array | null | DraftError> {
  if (draft.toNull) return null;
  const inner = innerOf(draft);
  if ('fault' in inner) return inner.fault;
  // Unchanged content keeps its stored bytes, because packing it again may produce different ones.
  if (sameBytes(inner.bytes, draft.open.inner)) return draft.stored ?? noBytes;
  return draft.open.pack?.(inner.bytes) ?? { kind: 'form', at: 0 };
}

export function isDraftError(value: Uint8Array | null | DraftError): value is DraftError {
  return value !== null && 'kind' in value;
}

/** Converts the draft to another notation. Returns null if its text is invalid or cannot be converted. */
export function withShape(draft: Draft, shape: Shape): Draft | null {
  const inner = innerOf(draft);
  if ('fault' in inner) return null;
  const next = { ...draft, shape, layout: null, baseText: notation(draft.open, shape) };
  if (shape === 'hex') return { ...next, marked: draft.open.bom, text: hexText(inner.bytes) };
  if (shape === 'base64') return { ...next, marked: draft.open.bom, text: base64Lines(inner.bytes) };
  const text = sameBytes(inner.bytes, draft.open.inner) ? draft.open.text : draft.open.decode(inner.bytes);
  return text === null ? null : { ...next, ...split(text) };
}

/** Opens the stored value without unpacking it, in the draft's encoding. */
export const openRaw = (draft: Draft): Promise<OpenValue> =>
  openValue(draft.stored ?? noBytes, { ...decodingOf(draft), raw: true });

/** Replaces the whole value, for example with a file's bytes. `raw` comes from `openRaw`. */
export function withBytes(draft: Draft, raw: OpenValue, bytes: Uint8Array): Draft {
  const text = raw.decode(bytes);
  const shape = shapeOf(text);
  return {
    ...draft,
    open: raw,
    raw: true,
    layout: null,
    shape,
    ...(shape === 'hex' ? { marked: raw.bom, text: hexText(bytes) } : split(text ?? '')),
    baseText: notation(raw, shape),
    toNull: false,
    started: true,
  };
}

/** Replaces the content of an unedited draft, and keeps its notation if that reproduces the bytes. */
export async function withContent(draft: Draft, bytes: Uint8Array | null): Promise<Draft> {
  if (bytes === null) return { ...draft, toNull: true };
  const open = await openValue(bytes, decodingOf(draft));
  const decoded = {
    ...draft,
    marked: open.bom,
    text: notation(open, draft.shape),
    layout: null,
    started: true,
  };
  const stored = await storedOf(decoded);
  if (!isDraftError(stored) && sameBytes(stored, bytes)) return withLayout(decoded, draft.layout !== null);
  return withBytes(draft, await openRaw(draft), bytes);
}
