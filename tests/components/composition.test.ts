import { expect, test } from 'vitest';
import { shortcutOf } from '@/components/ui/shortcuts';

test.each([{ isComposing: true }, { nativeEvent: { isComposing: true } }, { keyCode: 229 }])(
  'a key press during IME composition is not a shortcut: %j',
  (state) => {
    expect(shortcutOf({ key: 'Enter' }, 'palette')).toBe('paletteChoose');
    expect(shortcutOf({ key: 'Enter', ...state }, 'palette')).toBeNull();
  },
);
