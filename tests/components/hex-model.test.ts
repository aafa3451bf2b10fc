import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stepFor } from '@/components/node/value/hex/hex-keys';
import {
  selectAll,
  bytesPerRow,
  hexBytesMax,
  hexState,
  moveCursor,
  writeBytesAtCursor,
  redo,
  removed,
  selectionOf,
  typeDigit,
  undo,
  type HexState,
} from '@/components/node/value/hex/hex-model';
import type { KeyPress } from '@/components/ui/shortcuts';
import { utf8Codec } from '@/lib/data/values/text-codec';

const layout = { perRow: 16, pageRows: 4 };
const of = (...bytes: number[]): HexState => hexState(Uint8Array.from(bytes));
const bytesOf = (state: HexState): number[] => [...state.bytes];
const keys = (state: HexState, ...presses: (string | KeyPress)[]): HexState =>
  presses.reduce<HexState>((now, press) => {
    const step = stepFor(typeof press === 'string' ? { key: press } : press, now, layout, false, utf8Codec);
    return step !== null && 'state' in step ? step.state : now;
  }, state);

describe('editing bytes', () => {
  test('hex digits overwrite existing bytes, and append at the end', () => {
    expect(bytesOf(keys(of(1, 2), 'a', 'b', 'C'))).toEqual([0xab, 0xc2]);
    expect(bytesOf(keys(of(1), { key: 'End', ctrlKey: true }, 'f', 'e', '7'))).toEqual([1, 0xfe, 0x70]);
    expect(bytesOf(keys(of(1), 'g', 'z', ' '))).toEqual([1]);
  });

  test('in insert mode, hex digits shift the following bytes', () => {
    expect(bytesOf(keys(of(1, 2), 'Insert', 'a', 'b', 'c', 'd'))).toEqual([0xab, 0xcd, 1, 2]);
  });

  test('the text column encodes characters as UTF-8', () => {
    expect(bytesOf(keys(of(1, 2, 3), 'F2', 'A', 'é'))).toEqual([0x41, 0xc3, 0xa9]);
  });

  test('Delete and Backspace remove one byte or the selection', () => {
    expect(bytesOf(keys(of(1, 2, 3), 'Delete'))).toEqual([2, 3]);
    expect(bytesOf(keys(of(1, 2, 3), 'ArrowRight', 'Backspace'))).toEqual([2, 3]);
    expect(bytesOf(keys(of(1, 2, 3), 'Backspace'))).toEqual([1, 2, 3]);
    const right = { key: 'ArrowRight', shiftKey: true };
    expect(bytesOf(keys(of(1, 2, 3, 4), 'ArrowRight', right, 'Delete'))).toEqual([1, 4]);
    expect(bytesOf(removed(selectAll(of(1, 2, 3)), false))).toEqual([]);
  });

  test('a selection includes both ends, in either direction', () => {
    const state = of(1, 2, 3, 4, 5);
    expect(selectionOf(moveCursor(moveCursor(state, 3, false), 1, true))).toEqual({ from: 1, to: 4 });
    expect(selectionOf(moveCursor(moveCursor(state, 1, false), 3, true))).toEqual({ from: 1, to: 4 });
    expect(selectionOf(moveCursor(state, 5, true))).toEqual({ from: 0, to: 5 });
  });

  test('pasting overwrites, inserts, or replaces the selection', () => {
    const added = Uint8Array.of(8, 9);
    expect(bytesOf(writeBytesAtCursor(of(1, 2, 3), added)!)).toEqual([8, 9, 3]);
    expect(bytesOf(writeBytesAtCursor({ ...of(1, 2, 3), insert: true }, added)!)).toEqual([8, 9, 1, 2, 3]);
    expect(
      bytesOf(writeBytesAtCursor(moveCursor(moveCursor(of(1, 2, 3), 1, false), 2, true), Uint8Array.of(7))!),
    ).toEqual([1, 7]);
  });

  test('rejects input beyond the editor’s size limit', () => {
    const full = moveCursor(hexState(new Uint8Array(hexBytesMax)), hexBytesMax, false);
    expect(typeDigit(full, 1)).toBeNull();
    expect(writeBytesAtCursor({ ...full, insert: true }, Uint8Array.of(1))).toBeNull();
    expect(stepFor({ key: '1' }, full, layout, false, utf8Codec)).toEqual({ tooMany: true });
  });

  test('read-only mode allows navigation but no edits', () => {
    for (const key of ['a', 'Delete', 'Backspace', 'Insert']) {
      expect(stepFor({ key }, of(1, 2), layout, true, utf8Codec)).toBeNull();
    }
    expect(stepFor({ key: 'ArrowRight' }, of(1, 2), layout, true, utf8Codec)).toMatchObject({
      state: { cursor: 1 },
    });
  });

  test('bytes per row depend on the width, and navigation keys follow the rows', () => {
    expect([1_200, 624, 623, 390, 360, 359, 0].map(bytesPerRow)).toEqual([16, 16, 8, 8, 8, 4, 4]);
    const inMiddle = moveCursor(hexState(new Uint8Array(100)), 42, false);
    const at = (key: string) => stepFor({ key }, inMiddle, { perRow: 8, pageRows: 3 }, true, utf8Codec);
    expect(at('ArrowDown')).toMatchObject({ state: { cursor: 50 } });
    expect(at('PageUp')).toMatchObject({ state: { cursor: 18 } });
    expect(at('Home')).toMatchObject({ state: { cursor: 40 } });
    expect(at('End')).toMatchObject({ state: { cursor: 47 } });
  });

  test('undo restores the original bytes, and redo reapplies every edit', async () => {
    const press = fc.constantFrom<KeyPress>(
      ...['a', '0', 'Delete', 'Backspace', 'Insert', 'F2', 'ArrowLeft', 'ArrowRight', 'End'].map((key) => ({
        key,
      })),
      { key: 'ArrowRight', shiftKey: true },
      { key: 'a', ctrlKey: true },
    );
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), fc.array(press, { maxLength: 60 }), (bytes, presses) => {
        const end = keys(hexState(bytes), ...presses);
        let back = end;
        while (back.done.length > 0) back = undo(back);
        expect(bytesOf(back)).toEqual([...bytes]);
        let again = back;
        while (again.undone.length > 0) again = redo(again);
        expect(bytesOf(again)).toEqual(bytesOf(end));
        expect(end.cursor).toBeLessThanOrEqual(end.bytes.length);
      }),
    );
  });
});
