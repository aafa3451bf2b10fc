'use client';

import { useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useClusterDrafts } from '@/components/editing/use-draft';
import { useRefusal } from '@/components/node/use-refusal';
import { noMarks, selectionOf } from '@/components/tree/marks';
import type { MenuRequest, ZnodeCommand, ZnodeCommands } from '@/components/ui/znode-commands';
import { shortcutOf } from '@/components/ui/shortcuts';
import { useToast } from '@/components/ui/toast';
import { copyText } from '@/components/ui/values';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isSystem, isWithin, joinPath, parentPath } from '@/lib/protocol/path';
import { useLive } from '@/lib/queries/live';
import { basePath, pagePaths } from '@/lib/queries/paths';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { setZnodeClipboard, useZnodeClipboard } from '@/lib/queries/znode-clipboard';
import { deletionOf, type SubtreeDialog } from './subtree-dialog';

export interface CommandsInput {
  readonly cluster: ClusterInfo;
  /** The znode that the page shows. */
  readonly path: string;
  readonly pending: ZnodeCommands['pending'];
  readonly follow: ZnodeCommands['follow'];
  readonly onDialog: (dialog: SubtreeDialog) => void;
  /** Asks for the name in a dialog, because the tree does not show the znode. */
  readonly onRename: (path: string) => void;
}

/** Returns the commands of a file manager for the znodes of the Tree page, and binds their keys. */
export function useCommands(input: CommandsInput): ZnodeCommands {
  const { cluster, path, pending, follow, onDialog, onRename } = input;
  const toast = useToast();
  const time = usePointInTime()?.at;
  const clipboard = useZnodeClipboard();
  const refusal = useCommandRefusal(cluster, clipboard !== null);
  const [menu, setMenu] = useState<MenuRequest | null>(null);
  const [marked, setMarked] = useState({ path, marks: noMarks, keptAt: '' });
  // Opening a znode selects it alone.
  if (marked.path !== path)
    setMarked({ path, marks: marked.keptAt === path ? marked.marks : noMarks, keptAt: '' });
  const renameInTree = useRef<((path: string) => boolean) | null>(null);
  const treeFocus: ZnodeCommands['treeFocus'] = useRef(null);
  const allows = (command: ZnodeCommand, paths: readonly string[]): boolean => {
    const reason = refusal(command, paths);
    if (reason !== null) toast({ id: 'znode-command', title: reason });
    return reason === null;
  };
  const from = (paths: readonly string[]) => ({ cluster: cluster.id, paths: [...paths] });
  const run: ZnodeCommands['run'] = (command, paths) => {
    const [first] = paths;
    if (first === undefined || !allows(command, paths)) return;
    if (command === 'delete')
      return onDialog(deletionOf(cluster.id, paths, treeFocus.current?.successorOf(paths) ?? null));
    if (command === 'rename') return renameInTree.current?.(first) === true ? undefined : onRename(first);
    if (command === 'paste' && clipboard !== null) {
      const source = { cluster: clipboard.cluster, paths: clipboard.paths };
      return onDialog({ kind: 'copy', from: source, isMove: clipboard.isCut, at: first });
    }
    setZnodeClipboard({ ...from(paths), isCut: command === 'cut' });
    void copyText(paths.join('\n'));
  };
  const commands: ZnodeCommands = {
    refusal,
    run,
    runKey: (event, paths) => {
      const command = shortcutOf(event, 'selection');
      if (command === null) return false;
      event.preventDefault();
      if (!event.repeat) run(command, paths);
      return true;
    },
    rename: (at, name) => {
      const to = joinPath(parentPath(at), name);
      const request = { kind: 'moveTree', from: from([at]), to, into: false } as const;
      onDialog({ kind: 'job', cluster: cluster.id, request, isConfirmed: true });
    },
    drop: (paths, at, isMove) => {
      if (allows(isMove ? 'cut' : 'copy', paths)) onDialog({ kind: 'copy', from: from(paths), isMove, at });
    },
    openInTab: (at) =>
      void window.open(basePath + pagePaths.tree(cluster.id, at, time), '_blank', 'noopener'),
    pending,
    menu,
    setMenu,
    marks: marked.marks,
    setMarks: (marks) => setMarked((now) => ({ ...now, marks })),
    follow: (keptAt, isFurther) => {
      setMarked((now) => ({ ...now, keptAt }));
      follow(keptAt, isFurther);
    },
    renameInTree,
    treeFocus,
  };
  usePageKeys(commands, selectionOf(marked.marks, path));
  return commands;
}

function useCommandRefusal(cluster: ClusterInfo, hasClipboard: boolean): ZnodeCommands['refusal'] {
  const t = useTranslations('node.actions');
  const refusal = useRefusal(cluster);
  const isPast = usePointInTime() !== null;
  const removal = (path: string): string | null =>
    refusal('delete', 'below', path) ?? (path === '/' ? t('root') : isSystem(path) ? t('system') : null);
  const { rows } = useLive();
  const drafts = useClusterDrafts(cluster.id);
  const move = (path: string): string | null => {
    const isEphemeral = (rows.get(path)?.stat?.ephemeralOwner ?? '0x0') !== '0x0';
    // Drafts are stored by path, so a move would leave them behind at the old path.
    const hasDraft = drafts.some((draft) => isWithin(draft.path, path));
    return (
      removal(path) ??
      refusal('jobs', 'below', path) ??
      (isEphemeral ? t('ephemeral') : hasDraft ? t('draft') : null)
    );
  };
  const refusals: Record<ZnodeCommand, (path: string) => string | null> = {
    delete: removal,
    rename: move,
    cut: move,
    copy: (path) => (isPast ? t('past') : path === '/' ? t('root') : refusal('read', 'below', path)),
    paste: (path) =>
      refusal('edit', 'child', path) ??
      refusal('jobs', 'child', path) ??
      (hasClipboard ? null : t('noClipboard')),
  };
  return (command, paths) => {
    if (paths.length > 1 && (command === 'rename' || command === 'paste')) return t('onlyOne');
    return paths.map(refusals[command]).find((reason) => reason !== null) ?? null;
  };
}

const ownsKeys =
  'input, textarea, select, [contenteditable], [role=textbox], [role=grid], [role=dialog], [role=alertdialog], [role=menu]';

/** Makes the keys work outside the tree too: after a change of cluster or page, the focus is elsewhere. */
function usePageKeys({ runKey }: ZnodeCommands, selection: readonly string[]): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target } = event;
      if (event.defaultPrevented || !(target instanceof HTMLElement) || target.closest(ownsKeys) !== null)
        return;
      const command = shortcutOf(event, 'selection');
      // On another control, Delete or Ctrl+C could be meant for that control or for selected text.
      const isIdle = target.matches('body, main') && getSelection()?.isCollapsed !== false;
      if (isIdle || command === 'paste' || command === 'rename') runKey(event, selection);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  });
}
