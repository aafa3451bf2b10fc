import { expect, test } from 'vitest';
import { previewOf } from '@/components/change-row/preview';
import { shapeOf } from '@/components/node/value/open-value';
import { isReadable } from '@/lib/base/readable';

const controls = [...Array.from({ length: 32 }, (_, code) => code), 127];
/** The control characters that count as text: HT, LF, VT, FF, CR and ESC. */
const ofText = [9, 10, 11, 12, 13, 27];

test('white space and ESC are text; every other control character means binary', () => {
  for (const code of controls) {
    expect({ code, readable: isReadable(`a${String.fromCharCode(code)}b`) }).toEqual({
      code,
      readable: ofText.includes(code),
    });
  }
  for (const text of ['', 'é 😀', '\uFEFFmarked', '\u001b[31mred\u001b[0m'])
    expect(isReadable(text)).toBe(true);
});

test('the value view and the history preview classify control characters the same way', () => {
  for (const code of controls) {
    const text = `a${String.fromCharCode(code)}b`;
    const kind = ofText.includes(code) ? 'text' : 'hex';
    expect({ code, shape: shapeOf(text) }).toEqual({ code, shape: kind });
    expect({ code, kind: previewOf(btoa(text), 'utf-8').kind }).toEqual({ code, kind });
  }
});
