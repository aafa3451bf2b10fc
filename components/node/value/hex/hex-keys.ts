import { shortcutOf, type KeyPress } from '@/components/ui/shortcuts';
import type { TextCodec } from '@/lib/data/values/text-codec';
import {
  selectAll,
  moveCursor,
  writeBytesAtCursor,
  redo,
  removed,
  typeDigit,
  undo,
  type HexState,
} from './hex-model';

export type HexStep = { readonly state: HexState } | { readonly tooMany: true } | { readonly lacked: string };

/** The bytes per row and the number of visible rows. */
export interface HexLayout {
  readonly perRow: number;
  readonly pageRows: number;
}

/** Applies a key press. Returns null if the editor does not handle the key. */
export function stepFor(
  press: KeyPress,
  state: HexState,
  layout: HexLayout,
  readOnly: boolean,
  codec: TextCodec,
): HexStep | null {
  const shortcut = shortcutOf(press, 'hex');
  const moved = moveFor(shortcut, press, state, layout);
  if (moved !== null) return { state: moved };
  if (readOnly) return null;
  switch (shortcut) {
    case 'hexInsert':
      return { state: { ...state, insert: !state.insert, halfTyped: false } };
    case 'hexDelete':
      return { state: removed(state, false) };
    case 'hexBackspace':
      return { state: removed(state, true) };
    case 'hexUndo':
      return { state: undo(state) };
    case 'hexRedo':
      return { state: redo(state) };
    default:
      return typeKey(press, state, codec);
  }
}

function moveFor(
  shortcut: ReturnType<typeof shortcutOf<'hex'>>,
  press: KeyPress,
  state: HexState,
  { perRow, pageRows }: HexLayout,
): HexState | null {
  const { cursor, bytes, pane } = state;
  const to = (offset: number): HexState => moveCursor(state, offset, press.shiftKey === true);
  const row = cursor - (cursor % perRow);
  switch (shortcut) {
    case 'hexLeft':
      return to(cursor - 1);
    case 'hexRight':
      return to(cursor + 1);
    case 'hexUp':
      return cursor < perRow ? state : to(cursor - perRow);
    case 'hexDown':
      return to(cursor + perRow);
    case 'hexPageUp':
      return to(cursor - perRow * pageRows);
    case 'hexPageDown':
      return to(cursor + perRow * pageRows);
    case 'hexRowStart':
      return to(row);
    case 'hexRowEnd':
      return to(row + perRow - 1);
    case 'hexStart':
      return to(0);
    case 'hexEnd':
      return to(bytes.length);
    case 'hexAll':
      return selectAll(state);
    case 'hexPane':
      return { ...state, pane: pane === 'hex' ? 'text' : 'hex', halfTyped: false };
    default:
      return null;
  }
}

function typeKey(press: KeyPress, state: HexState, codec: TextCodec): HexStep | null {
  if (press.key.length !== 1 || press.ctrlKey === true || press.metaKey === true || press.altKey === true) {
    return null;
  }
  if (state.pane === 'text') return typeText(state, press.key, codec);
  if (!/[0-9a-f]/i.test(press.key)) return null;
  return orTooMany(typeDigit(state, Number.parseInt(press.key, 16)));
}

export function typeText(state: HexState, text: string, codec: TextCodec): HexStep {
  const bytes = codec.encode(text);
  return bytes === null
    ? { lacked: codec.lacked(text) ?? text }
    : orTooMany(writeBytesAtCursor(state, bytes));
}

export function orTooMany(state: HexState | null): HexStep {
  return state === null ? { tooMany: true } : { state };
}
