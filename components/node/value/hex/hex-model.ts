/**
 * The hex editor's state transitions, as pure functions that are tested without a browser. Offsets are in bytes. The
 * cursor may be one past the last byte, where typing appends.
 */

/** Larger values can only be downloaded and uploaded as files. */
export const hexBytesMax = 65_536;
const undoMax = 1_000;

export type HexPane = 'hex' | 'text';

/** In pixels: a byte takes 24 as hex and 8 as text, and groups of eight are 8 apart. Offset and padding take 104. */
const byteWidth = 32;
const groupGap = 8;
const marginWidth = 104;

/** Returns how many bytes fit in a row of `width` pixels: 16, 8 or at least 4. */
export function bytesPerRow(width: number): number {
  const fits = (bytes: number): boolean =>
    marginWidth + bytes * byteWidth + (Math.ceil(bytes / 8) - 1) * groupGap <= width;
  return [16, 8].find(fits) ?? 4;
}

/** `added` replaced `removed` at an offset. Undo does the reverse. */
interface Edit {
  readonly at: number;
  readonly removed: Uint8Array;
  readonly added: Uint8Array;
  /** The cursor before the edit. */
  readonly cursor: number;
}

export interface HexState {
  readonly bytes: Uint8Array;
  readonly cursor: number;
  /** The other end of the selection. Null if nothing is selected. */
  readonly anchor: number | null;
  /** Whether the first digit of the byte at the cursor has been typed. */
  readonly halfTyped: boolean;
  /** Whether typing inserts instead of overwriting. */
  readonly insert: boolean;
  readonly pane: HexPane;
  readonly done: readonly Edit[];
  readonly undone: readonly Edit[];
}

export function hexState(bytes: Uint8Array): HexState {
  return {
    bytes,
    cursor: 0,
    anchor: null,
    halfTyped: false,
    insert: false,
    pane: 'hex',
    done: [],
    undone: [],
  };
}

/** Returns the selected range (`to` is exclusive), or null if it is empty. */
export function selectionOf({ cursor, anchor, bytes }: HexState): { from: number; to: number } | null {
  if (anchor === null) return null;
  const to = Math.min(Math.max(cursor, anchor) + 1, bytes.length);
  const from = Math.min(cursor, anchor);
  return from < to ? { from, to } : null;
}

/** Moves the cursor, at most to one past the last byte. */
export function moveCursor(state: HexState, to: number, extend: boolean): HexState {
  const cursor = Math.max(0, Math.min(state.bytes.length, to));
  return { ...state, cursor, anchor: extend ? (state.anchor ?? state.cursor) : null, halfTyped: false };
}

export function selectAll(state: HexState): HexState {
  return { ...state, anchor: 0, cursor: Math.max(0, state.bytes.length - 1), halfTyped: false };
}

function spliced(bytes: Uint8Array, at: number, removed: number, added: Uint8Array): Uint8Array {
  const next = new Uint8Array(bytes.length - removed + added.length);
  next.set(bytes.subarray(0, at));
  next.set(added, at);
  next.set(bytes.subarray(at + removed), at + added.length);
  return next;
}

/** Returns null if the result would exceed `hexBytesMax`. */
function replaced(state: HexState, at: number, count: number, added: Uint8Array): HexState | null {
  if (state.bytes.length - count + added.length > hexBytesMax) return null;
  const edit = { at, removed: state.bytes.slice(at, at + count), added, cursor: state.cursor };
  return {
    ...state,
    bytes: spliced(state.bytes, at, count, added),
    anchor: null,
    halfTyped: false,
    done: [...state.done, edit].slice(-undoMax),
    undone: [],
  };
}

/** Deletes the selection, or else the byte at the cursor (with `backward`, the one before it). */
export function removed(state: HexState, backward: boolean): HexState {
  const { from, to } = selectionOf(state) ?? {
    from: backward ? state.cursor - 1 : state.cursor,
    to: backward ? state.cursor : state.cursor + 1,
  };
  if (from < 0 || to > state.bytes.length) return { ...state, halfTyped: false };
  const next = replaced(state, from, to - from, new Uint8Array(0)) ?? state;
  return { ...next, cursor: from };
}

/** Replaces the selection, or else inserts or overwrites at the cursor. Returns null above `hexBytesMax`. */
export function writeBytesAtCursor(state: HexState, added: Uint8Array): HexState | null {
  const selection = selectionOf(state);
  const at = selection?.from ?? state.cursor;
  const over = state.insert ? 0 : Math.min(added.length, state.bytes.length - at);
  const count = selection === null ? over : selection.to - selection.from;
  const next = replaced(state, at, count, added);
  return next === null ? null : { ...next, cursor: at + added.length };
}

/** The first digit sets the high nibble of a byte, the second the low one. Returns null above `hexBytesMax`. */
export function typeDigit(state: HexState, digit: number): HexState | null {
  const at = selectionOf(state)?.from ?? state.cursor;
  if (state.halfTyped) {
    const byte = ((state.bytes[at] ?? 0) & 0xf0) | digit;
    const next = replaced(state, at, 1, Uint8Array.of(byte));
    return next === null ? null : { ...next, cursor: at + 1 };
  }
  const adds = state.insert || at >= state.bytes.length;
  const low = adds ? 0 : (state.bytes[at] ?? 0) & 0x0f;
  const next = replaced(state, at, adds ? 0 : 1, Uint8Array.of((digit << 4) | low));
  return next === null ? null : { ...next, cursor: at, halfTyped: true };
}

export function undo(state: HexState): HexState {
  const edit = state.done.at(-1);
  if (edit === undefined) return state;
  return {
    ...state,
    bytes: spliced(state.bytes, edit.at, edit.added.length, edit.removed),
    cursor: edit.cursor,
    anchor: null,
    halfTyped: false,
    done: state.done.slice(0, -1),
    undone: [...state.undone, edit],
  };
}

export function redo(state: HexState): HexState {
  const edit = state.undone.at(-1);
  if (edit === undefined) return state;
  const bytes = spliced(state.bytes, edit.at, edit.removed.length, edit.added);
  return {
    ...state,
    bytes,
    cursor: Math.min(edit.at + edit.added.length, bytes.length),
    anchor: null,
    halfTyped: false,
    done: [...state.done, edit],
    undone: state.undone.slice(0, -1),
  };
}
