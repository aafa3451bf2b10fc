'use client';

import {
  CheckSquare,
  ClipboardCopy,
  ClipboardPaste,
  Copy,
  CopyPlus,
  Download,
  ExternalLink,
  Eye,
  FilePlus2,
  FolderInput,
  ScanSearch,
  Scissors,
  TextCursorInput,
  Trash2,
  Upload,
  Wrench,
  type LucideIcon,
} from 'lucide-react';
import { useTranslations } from 'use-intl';
import { useCopyValue } from '@/components/node/use-copy-value';
import { useRefusal } from '@/components/node/use-refusal';
import type { MenuEntry } from '@/components/tree/action-menu';
import { toggled } from '@/components/tree/marks';
import { useZnodeCommands, type ZnodeCommand } from '@/components/ui/znode-commands';
import { refusedBy, type Action } from '@/components/ui/actions';
import { shortcutTable } from '@/components/ui/shortcuts';
import { copyText } from '@/components/ui/values';
import { useWatchActions } from '@/components/watches/use-watch-actions';
import type { ClusterInfo } from '@/lib/api/clusters';
import { isApiError } from '@/lib/api/errors';
import { nodeName } from '@/lib/protocol/path';
import { useLive } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useZnodeClipboard } from '@/lib/queries/znode-clipboard';
import { isAncestorOnlyError, useNode } from '@/lib/queries/znodes';
import type { SubtreeDialog } from './subtree-dialog';
import { useLinkActions, useToolActions } from './znode-tools';

export interface ActionHandlers {
  readonly cluster: ClusterInfo;
  readonly onCreate: (parent: string) => void;
  readonly onExport: (paths: readonly string[]) => void;
  readonly onDialog: (dialog: SubtreeDialog) => void;
}

export interface ZnodeActions {
  /** The menu's groups. */
  readonly menu: readonly (readonly MenuEntry[])[];
  /** Rare actions that only the command palette offers. */
  readonly others: readonly Action[];
}

/** Returns all that can be done with one znode or with several. */
export function useZnodeActions(handlers: ActionHandlers, paths: readonly string[]): ZnodeActions {
  const { cluster, onDialog } = handlers;
  const [path = '/'] = paths;
  const t = useTranslations('node.actions');
  const refusal = useRefusal(cluster);
  const isPast = usePointInTime() !== null;
  const { data: node, error } = useNode(cluster.id, path, { full: false, sync: false, reveal: false });
  const { rows } = useLive();
  const isOne = paths.length === 1;
  const isMissing = isOne && (isApiError(error, 'NO_NODE') || isApiError(error, 'BAD_PATH'));
  const ifExists = <Entry extends Action>(action: Entry): Entry =>
    isMissing ? { ...action, disabled: true } : action;
  const commands = useCommandActions(cluster, paths, onDialog);
  const links = useLinkActions(cluster, path, node);
  const tools = useToolActions(cluster, paths, node, onDialog);
  const watch = useWatchActions(cluster.id);
  const copyValue = useCopyValue(cluster.id);
  const action = (id: Label, icon: LucideIcon, run: () => void, refused: string | null = null): Action => ({
    id,
    icon,
    label: t(id),
    run,
    ...refusedBy(refused),
  });
  const copyPath = action('copyPath', ClipboardCopy, () => void copyText(paths.join('\n')));
  const copyValueAction = ifExists(
    action('copyValue', ClipboardCopy, () => copyValue(path), refusal('read', 'at', path)),
  );
  const { openInTab } = useZnodeCommands();
  const tree = useTranslations('tree');
  const newTab: Action = {
    id: 'newTab',
    icon: ExternalLink,
    label: tree('newTab'),
    run: () => openInTab(path),
  };
  if (isPast)
    return {
      menu: [isOne ? [copyPath, copyValueAction] : [copyPath], isOne ? [newTab, links[0]!] : []],
      others: [],
    };
  const exportAll = ifExists(action('export', Download, () => handlers.onExport(paths)));
  const clipboard = commands.clipboard.map(ifExists);
  const remove = [...commands.selecting, ifExists(commands.remove)];
  if (!isOne)
    return { menu: [commands.placing, [...clipboard, copyPath], [...tools, exportAll], remove], others: [] };
  const create = action('create', FilePlus2, () => handlers.onCreate(path), refusal('edit', 'child', path));
  const importRefusal = refusal('jobs', 'below', path) ?? refusal('edit', 'below', path);
  // A user who sees only this znode's name may still need to create the granted paths below it.
  const isHidden = isApiError(error, 'FORBIDDEN') && !isAncestorOnlyError(error);
  const isEphemeral = ((node ?? rows.get(path))?.stat?.ephemeralOwner ?? '0x0') !== '0x0';
  const creating = isEphemeral ? [] : [isHidden ? { ...create, disabled: true } : create];
  return {
    menu: [
      [...creating, commands.rename, ...commands.placing].map(ifExists),
      [...clipboard, copyPath, copyValueAction],
      [
        newTab,
        { id: 'watch', icon: Eye, label: t('watch'), actions: watch(path) },
        { id: 'find', icon: ScanSearch, label: t('related'), actions: links },
        { id: 'tools', icon: Wrench, label: t('tools'), actions: tools.map(ifExists) },
        ifExists(action('import', Upload, () => onDialog({ kind: 'import', path }), importRefusal)),
        exportAll,
      ],
      remove,
    ],
    others: [action('copyName', ClipboardCopy, () => void copyText(nodeName(path)))],
  };
}

type Label = 'create' | 'copyPath' | 'copyName' | 'copyValue' | 'import' | 'export';

function useCommandActions(
  cluster: ClusterInfo,
  paths: readonly string[],
  onDialog: ActionHandlers['onDialog'],
) {
  const t = useTranslations('node.actions');
  const { refusal, run, marks, setMarks } = useZnodeCommands();
  const canPaste = useZnodeClipboard() !== null && paths.length === 1;
  const command = (id: ZnodeCommand, icon: LucideIcon): Action => ({
    id,
    icon,
    label: t(id),
    chord: shortcutTable.selection[id][0],
    ...refusedBy(refusal(id, paths)),
    run: () => run(id, paths),
  });
  const place = (id: 'copyTo' | 'moveTo', icon: LucideIcon): Action => ({
    id,
    icon,
    label: t(id),
    ...refusedBy(refusal(id === 'moveTo' ? 'cut' : 'copy', paths)),
    run: () =>
      onDialog({ kind: 'copy', from: { cluster: cluster.id, paths }, isMove: id === 'moveTo', at: null }),
  });
  const [path = '/'] = paths;
  const select: Action = {
    id: 'select',
    icon: CheckSquare,
    label: t('select'),
    run: () => setMarks(toggled(marks, path)),
  };
  // A finger has no Ctrl key. Once a row is selected, taps select more.
  const offersSelect = marks.size === 0 && path !== '/' && matchMedia('(pointer: coarse)').matches;
  return {
    rename: command('rename', TextCursorInput),
    placing: [place('copyTo', CopyPlus), place('moveTo', FolderInput)],
    clipboard: [
      command('cut', Scissors),
      command('copy', Copy),
      ...(canPaste ? [command('paste', ClipboardPaste)] : []),
    ],
    selecting: offersSelect ? [select] : [],
    remove: { ...command('delete', Trash2), danger: true },
  };
}
