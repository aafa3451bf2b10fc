'use client';

import {
  Copy,
  Eye,
  FilePlus2,
  History,
  Lock,
  PencilLine,
  RefreshCcwDot,
  RotateCw,
  Star,
  Trash2,
  Zap,
} from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useRegisterActions, type Action } from '@/components/ui/actions';
import { copyText } from '@/components/ui/values';
import type { NodeResponse } from '@/lib/api/znodes';
import { isSystem } from '@/lib/protocol/path';
import type { BookmarkState } from './use-bookmark';
import type { Refusal } from './use-refusal';

export interface NodeActionsInput {
  readonly path: string;
  /** Undefined if the znode is not loaded or was deleted. */
  readonly node: NodeResponse | undefined;
  readonly refusal: Refusal;
  /** The user sees only this znode's name. They may still need to create the granted paths below it. */
  readonly isAncestorOnly: boolean;
  readonly bookmark: BookmarkState;
  readonly sync: boolean;
  readonly onSync: (sync: boolean) => void;
  readonly onRefresh: () => void;
  readonly onEdit: () => void;
  readonly onCreate: () => void;
  readonly onDelete: () => void;
  readonly onChanges: () => void;
  readonly onLocks: () => void;
  readonly onWatchers: () => void;
  readonly onSession: (id: string) => void;
  readonly more: readonly Action[];
  /** For the command palette only, because the pane has a button for them. */
  readonly watch: readonly Action[];
}

export interface NodeActionGroups {
  readonly create: Action;
  readonly menu: readonly (readonly Action[])[];
}

/** Returns the znode's actions for its menu, and registers them with the command palette. */
export function useNodeActions(input: NodeActionsInput): NodeActionGroups {
  const { path, node, refusal } = input;
  const t = useTranslations('node.actions');
  const tNode = useTranslations('node');
  const tPlaces = useTranslations('places');
  const missing = node === undefined;
  const owner = node === undefined || node.stat.ephemeralOwner === '0x0' ? null : node.stat.ephemeralOwner;
  const gate = (refused: string | null) => ({
    disabled: refused !== null || missing,
    hint: refused ?? undefined,
  });
  const noClients = refusal('clients', 'below', path);
  const clientsGate = { disabled: noClients !== null, hint: noClients ?? undefined };
  const create: Action = {
    id: 'create',
    icon: FilePlus2,
    label: t('create'),
    ...gate(refusal('edit', 'child', path)),
    ...(input.isAncestorOnly && { disabled: refusal('edit', 'child', path) !== null }),
    run: input.onCreate,
  };
  const edit: Action = {
    id: 'edit',
    icon: PencilLine,
    label: t('edit'),
    ...gate(refusal('edit', 'at', path)),
    run: input.onEdit,
  };
  const refresh: Action = { id: 'refresh', icon: RotateCw, label: t('refresh'), run: input.onRefresh };
  const sync: Action = {
    id: 'sync',
    icon: RefreshCcwDot,
    label: input.sync ? t('syncOff') : tNode('syncFirst'),
    run: () => input.onSync(!input.sync),
  };
  const internal =
    path === '/' ? t('rootDelete') : isSystem(path) || node?.system === true ? t('systemDelete') : null;
  const remove: Action = {
    id: 'delete',
    icon: Trash2,
    label: `${t('delete')}…`,
    danger: true,
    ...gate(refusal('delete', 'below', path) ?? internal),
    run: input.onDelete,
  };
  const bookmark: Action = {
    id: 'bookmark',
    icon: Star,
    label: input.bookmark.is ? tPlaces('remove') : tPlaces('add'),
    run: input.bookmark.toggle,
  };
  const viewActions: Action[] = [
    { id: 'copyPath', icon: Copy, label: t('copyPath'), run: () => void copyText(path) },
    { id: 'changes', icon: History, label: t('changes'), run: input.onChanges },
    { id: 'watchers', icon: Eye, label: t('watchers'), ...clientsGate, run: input.onWatchers },
    { id: 'locks', icon: Lock, label: t('locks'), ...clientsGate, run: input.onLocks },
    ...(owner === null
      ? []
      : [{ id: 'session', icon: Zap, label: t('session'), run: () => input.onSession(owner) }]),
  ];
  useRegisterActions({
    subject: path,
    actions: [create, edit, ...input.watch, ...viewActions, ...input.more, bookmark, refresh, sync, remove],
  });
  return { create, menu: [viewActions, input.more, [remove]] };
}
