'use client';

import type { LucideIcon } from 'lucide-react';
import { createRegistry } from './registry';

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

/** Adds actions to the command palette while a component is mounted. */
export const { useRegister: useRegisterActions, useAll: useRegisteredActions } =
  createRegistry<ActionGroup>();
