import { isComposing, type CompositionState } from './composition';

/**
 * All keyboard shortcuts of the console. Both the key handlers and the shortcut sheet use this table, so they always
 * agree.
 *
 * A chord is a `KeyboardEvent.key`, optionally after `mod+` (⌘ on a Mac, Ctrl elsewhere) and `Shift+`. A letter without
 * a modifier matches with or without Shift. `a–z` means all letters that have no shortcut of their own.
 */
export const shortcutTable = {
  everywhere: {
    palette: ['mod+k'],
    sheet: ['?'],
    // Base UI handles this key.
    toasts: ['F6'],
  },
  palette: {
    paletteNext: ['ArrowDown'],
    palettePrevious: ['ArrowUp'],
    paletteComplete: ['Tab'],
    paletteChoose: ['Enter'],
  },
  dialog: {
    submit: ['mod+s', 'mod+Enter'],
  },
  znode: {
    bookmark: ['mod+b'],
    undoJob: ['mod+z'],
  },
  tree: {
    treeNext: ['ArrowDown'],
    treePrevious: ['ArrowUp'],
    treeOpen: ['ArrowRight'],
    treeClose: ['ArrowLeft'],
    treePageDown: ['PageDown'],
    treePageUp: ['PageUp'],
    treeFirst: ['Home'],
    treeLast: ['End'],
    treeShow: ['Enter'],
    treeSubtree: ['*'],
    treeMark: [' '],
    treeMarkNext: ['Shift+ArrowDown'],
    treeMarkPrevious: ['Shift+ArrowUp'],
    treeMarkAll: ['mod+a'],
    treeUnmark: ['Escape'],
    treeFind: ['mod+f'],
    treeMenu: ['Shift+F10'],
    treeType: ['a–z'],
  },
  selection: {
    rename: ['F2'],
    delete: ['Delete', 'mod+Backspace'],
    copy: ['mod+c'],
    cut: ['mod+x'],
    paste: ['mod+v'],
  },
  children: {
    cellEdit: ['Enter', 'F2'],
    cellNext: ['Tab'],
    cellPrevious: ['Shift+Tab', 'Shift+Enter'],
    cellRevert: ['Escape'],
    childOpen: ['ArrowRight'],
  },
  value: {
    edit: ['e', 'Enter'],
    valueAll: ['mod+a'],
    save: ['mod+s', 'mod+Enter'],
    leave: ['Escape'],
  },
  hex: {
    hexLeft: ['ArrowLeft', 'Shift+ArrowLeft'],
    hexRight: ['ArrowRight', 'Shift+ArrowRight'],
    hexUp: ['ArrowUp', 'Shift+ArrowUp'],
    hexDown: ['ArrowDown', 'Shift+ArrowDown'],
    hexPageUp: ['PageUp', 'Shift+PageUp'],
    hexPageDown: ['PageDown', 'Shift+PageDown'],
    hexRowStart: ['Home', 'Shift+Home'],
    hexRowEnd: ['End', 'Shift+End'],
    hexStart: ['mod+Home', 'mod+Shift+Home'],
    hexEnd: ['mod+End', 'mod+Shift+End'],
    hexAll: ['mod+a'],
    hexPane: ['F2'],
    hexInsert: ['Insert'],
    hexDelete: ['Delete'],
    hexBackspace: ['Backspace'],
    hexUndo: ['mod+z'],
    hexRedo: ['mod+y', 'mod+Shift+z'],
  },
  treemap: {
    mapLeft: ['ArrowLeft'],
    mapRight: ['ArrowRight'],
    mapUp: ['ArrowUp'],
    mapDown: ['ArrowDown'],
    mapOpen: ['Enter'],
    mapParent: ['Backspace'],
  },
} as const;

export type ShortcutGroup = keyof typeof shortcutTable;
export type ShortcutOf<Group extends ShortcutGroup> = keyof (typeof shortcutTable)[Group];
export type ShortcutId = { [Group in ShortcutGroup]: ShortcutOf<Group> }[ShortcutGroup];

export interface KeyPress extends CompositionState {
  readonly key: string;
  readonly ctrlKey?: boolean;
  readonly metaKey?: boolean;
  readonly shiftKey?: boolean;
  readonly altKey?: boolean;
}

/** Returns the group's shortcut for a key press, or null if there is none. */
export function shortcutOf<Group extends ShortcutGroup>(
  press: KeyPress,
  group: Group,
): ShortcutOf<Group> | null {
  if (isComposing(press)) return null;
  const table: Readonly<Record<string, readonly string[]>> = shortcutTable[group];
  const found = Object.entries(table).find(([, chords]) => chords.some((chord) => matches(press, chord)));
  return found === undefined ? null : (found[0] as string as ShortcutOf<Group>);
}

function matches(press: KeyPress, chord: string): boolean {
  const { key, isMod, isShift } = partsOf(chord);
  const mod = press.ctrlKey === true || press.metaKey === true;
  // Shift counts for named keys, but not for plain characters: some layouts need it for `?` or `*`.
  const shiftCounts = key.length > 1 || key === ' ' || isMod;
  return (
    press.key.toLowerCase() === key.toLowerCase() &&
    mod === isMod &&
    press.altKey !== true &&
    (!shiftCounts || (press.shiftKey === true) === isShift)
  );
}

function partsOf(chord: string): {
  readonly key: string;
  readonly isMod: boolean;
  readonly isShift: boolean;
} {
  const names = chord.split('+');
  return { key: names.at(-1)!, isMod: names.includes('mod'), isShift: names.includes('Shift') };
}

const keyLabels: Readonly<Record<string, string>> = {
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  Enter: '↵',
  Escape: 'Esc',
  Delete: 'Del',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
};

/** Returns a chord's key labels for `KeyHint`. `space` is the translated name of the space bar. */
export function keysOf(chord: string, space: string): string[] {
  return chord.split('+').map((name) => {
    if (name === ' ') return space;
    if (name.length === 1 && /[a-z]/.test(name) && chord.includes('+')) return name.toUpperCase();
    return keyLabels[name] ?? name;
  });
}

/** Converts a chord to CodeMirror's notation. */
export function editorKey(chord: string): string {
  return chord.replace('mod+', 'Mod-').replace('Shift+', 'Shift-');
}
