'use client';

import type { LucideIcon } from 'lucide-react';
import { useLayoutEffect } from 'react';
import { Store } from '@/lib/base/store';
import { createRegistry } from './registry';
import { useStore } from './use-store';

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

const registry = createRegistry<ActionGroup>();
const isListed = new Store(false);

/** Adds actions to the command palette while a component is mounted. */
export const useRegisterActions = registry.useRegister;

/** Whether the palette lists the actions now. Those that are costly to compute need not be registered before. */
export const useAreActionsListed = (): boolean => useStore(isListed);

export function useRegisteredActions(): readonly ActionGroup[] {
  useLayoutEffect(() => {
    isListed.set(true);
    return () => isListed.set(false);
  }, []);
  return registry.useAll();
}
