'use client';

import { createContext, useContext, type MouseEvent, type RefObject } from 'react';
import type { KeyPress, ShortcutOf } from './shortcuts';

/** The commands that have a key. */
export type ZnodeCommand = ShortcutOf<'selection'>;

export type PendingChange = 'renaming' | 'moving' | 'deleting';

export interface MenuRequest {
  readonly paths: readonly string[];
  /** The button that opens the menu, or the pointer's position. */
  readonly anchor: HTMLElement | { readonly x: number; readonly y: number };
}

interface TreeFocus {
  /** Returns the row that takes the place of these, or null if the tree does not have the focus. */
  readonly successorOf: (paths: readonly string[]) => string | null;
}

/** What the Tree page does with znodes. The tree, the znode's header and the Children table all ask it. */
export interface ZnodeCommands {
  /** Returns why the command is not available, or null if it is. */
  readonly refusal: (command: ZnodeCommand, paths: readonly string[]) => string | null;
  /** Runs the command, or shows why it is not available. */
  readonly run: (command: ZnodeCommand, paths: readonly string[]) => void;
  /** Runs the key's command. Returns false if the key has none. */
  readonly runKey: (
    event: KeyPress & Pick<KeyboardEvent, 'preventDefault' | 'repeat'>,
    paths: readonly string[],
  ) => boolean;
  readonly rename: (path: string, name: string) => void;
  /** Copies or moves the paths below `at`, after a confirmation. */
  readonly drop: (paths: readonly string[], at: string, isMove: boolean) => void;
  readonly openInTab: (path: string) => void;
  /** This tab's changes that are under way, by path. */
  readonly pending: Readonly<Record<string, PendingChange>>;
  readonly menu: MenuRequest | null;
  /** Opens the one menu of znodes. Null closes it. */
  readonly setMenu: (request: MenuRequest | null) => void;
  /** The selected rows of the tree. If there are none, the shown znode counts as selected. */
  readonly marks: ReadonlySet<string>;
  readonly setMarks: (marks: ReadonlySet<string>) => void;
  /** Shows a znode that the keys have reached, and keeps the selected rows. `isFurther` if they also reached the shown one. */
  readonly follow: (path: string, isFurther: boolean) => void;
  /** The tree sets this function, which returns false if the znode has no row on screen. */
  readonly renameInTree: RefObject<((path: string) => boolean) | null>;
  readonly treeFocus: RefObject<TreeFocus | null>;
}

/** Returns what a menu or a drag that starts at this znode acts on: the selection if it is part of it. */
export function selectionFor(marks: ReadonlySet<string>, path: string): string[] {
  return marks.has(path) ? [...marks] : [path];
}

export const ZnodeCommandsContext = createContext<ZnodeCommands | null>(null);

export function useZnodeCommands(): ZnodeCommands {
  const commands = useContext(ZnodeCommandsContext);
  if (commands === null) throw new Error('Znode commands are only available on the Tree page');
  return commands;
}

/** Returns the index of the row under the pointer, or -1. */
export const pointedIndex = ({ target }: MouseEvent): number =>
  Number((target as Element).closest<HTMLElement>('[data-index]')?.dataset['index'] ?? -1);

/** Returns the handlers that open a list's rows in a new tab. In a field, the middle button still pastes. */
export function useMiddleClick(pathAt: (index: number) => string | null) {
  const { openInTab } = useZnodeCommands();
  const handle = (event: MouseEvent): void => {
    const path = pathAt(pointedIndex(event));
    if (event.button !== 1 || path === null || event.target instanceof HTMLInputElement) return;
    // Pressing the button would start the browser's automatic scrolling.
    event.preventDefault();
    if (event.type === 'auxclick') openInTab(path);
  };
  return { onMouseDown: handle, onAuxClick: handle };
}
