'use client';

import { useEffect, useRef, useSyncExternalStore } from 'react';
import type { LucideIcon } from 'lucide-react';

/** An action that a page currently offers. Its menus and the command palette use the same list, so they always agree. */
export interface Action {
  readonly id: string;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly run: () => void;
  readonly disabled?: boolean;
  /** Why it is disabled. */
  readonly hint?: string;
  readonly danger?: boolean;
  /** Its keyboard shortcut, from the table of shortcuts. */
  readonly chord?: string;
}

/** Disables an action if there is a reason to. */
export const refusedBy = (reason: string | null): Pick<Action, 'disabled' | 'hint'> => ({
  disabled: reason !== null,
  hint: reason ?? undefined,
});

export interface ActionGroup {
  /** The target of the actions, such as a znode's path. */
  readonly subject: string;
  readonly actions: readonly Action[];
}

const groups = new Map<object, ActionGroup>();
const listeners = new Set<() => void>();
let all: readonly ActionGroup[] = [];

function put(key: object, group: ActionGroup | null): void {
  if (group === null) groups.delete(key);
  else groups.set(key, group);
  all = [...groups.values()];
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Adds the actions to the command palette while the component is mounted. */
export function useRegisterActions(group: ActionGroup): void {
  const key = useRef({});
  useEffect(() => put(key.current, group));
  useEffect(() => {
    const mine = key.current;
    return () => put(mine, null);
  }, []);
}

const none: readonly ActionGroup[] = [];

/** Returns all registered actions, in the order of their components. */
export function useRegisteredActions(): readonly ActionGroup[] {
  return useSyncExternalStore(
    subscribe,
    () => all,
    () => none,
  );
}
