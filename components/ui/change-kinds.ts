'use client';

import {
  ArchiveRestore,
  CircleMinus,
  CirclePlus,
  Copy,
  FileInput,
  FolderInput,
  Gauge,
  GitCompareArrows,
  KeyRound,
  Replace,
  ListOrdered,
  ListTree,
  PencilLine,
  RotateCw,
  Server,
  TriangleAlert,
  Undo2,
  type LucideIcon,
} from 'lucide-react';
import { useTranslations } from 'use-intl';
import type { ChangeKind, CopyEndpoints } from '@/lib/api/changes';
import type { ZnodeEventKind } from '@/lib/api/live';
import { shortPath } from '@/lib/base/readable-names';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { Tone } from './badge';

/** What happened, as every list of changes names and marks it. */
export interface ChangeAction {
  readonly label: string;
  readonly icon: LucideIcon;
  readonly tone: Tone;
}

type ActionKind = ChangeKind | 'children' | 'rename' | 'restoreBackup' | 'restoreTime';

const marks: Readonly<Record<ActionKind, readonly [LucideIcon, Tone]>> = {
  create: [CirclePlus, 'good'],
  createPath: [CirclePlus, 'good'],
  set: [PencilLine, 'accent'],
  change: [PencilLine, 'accent'],
  setValues: [PencilLine, 'accent'],
  acl: [KeyRound, 'warn'],
  aclTree: [KeyRound, 'warn'],
  aclChange: [KeyRound, 'warn'],
  delete: [CircleMinus, 'danger'],
  deleteTree: [CircleMinus, 'danger'],
  deleteChildren: [CircleMinus, 'danger'],
  children: [ListTree, 'neutral'],
  quota: [Gauge, 'neutral'],
  counter: [ListOrdered, 'neutral'],
  reconfig: [Server, 'neutral'],
  command: [Gauge, 'neutral'],
  restart: [RotateCw, 'neutral'],
  copyTree: [Copy, 'good'],
  moveTree: [FolderInput, 'accent'],
  rename: [PencilLine, 'accent'],
  import: [FileInput, 'accent'],
  restoreBackup: [ArchiveRestore, 'accent'],
  restoreTime: [ArchiveRestore, 'accent'],
  restore: [Undo2, 'neutral'],
  undoChanges: [Undo2, 'neutral'],
  replaceText: [Replace, 'accent'],
  bringOver: [GitCompareArrows, 'accent'],
  gap: [TriangleAlert, 'warn'],
};

const eventKinds: Readonly<Record<ZnodeEventKind, ActionKind>> = {
  created: 'create',
  deleted: 'delete',
  dataChanged: 'set',
  childrenChanged: 'children',
  aclChanged: 'acl',
};

/** Whether a move to `cluster` changes only the name. */
export const isRename = ({ from, to, into }: CopyEndpoints, cluster: string): boolean =>
  !into && from.cluster === cluster && parentPath(from.path) === parentPath(to);

interface ChangeTraits {
  readonly restoredTo?: number | undefined;
  readonly copy?: CopyEndpoints | null | undefined;
  readonly items?: number | null | undefined;
}

/** Names a change in `cluster` as users think of it, where the API has one kind for several actions. */
export function actionKindOf(
  kind: ChangeKind,
  { restoredTo, copy, items }: ChangeTraits,
  cluster: string,
): ActionKind {
  if (kind === 'moveTree' && copy && isRename(copy, cluster)) return 'rename';
  if (kind === 'deleteTree' && items === 1) return 'delete';
  if (restoredTo === undefined) return kind;
  return kind === 'import' ? 'restoreBackup' : kind === 'undoChanges' ? 'restoreTime' : kind;
}

/** Returns "source → destination". A rename has only the new name after the arrow. */
export function routeOf(copy: CopyEndpoints, cluster: string): string {
  const to = isRename(copy, cluster) ? nodeName(copy.to) : copy.into ? joinPath(copy.to, '…') : copy.to;
  return `${shortPath(copy.from.path)} → ${shortPath(to)}`;
}

/** Returns the action of a change, a job or a watch event. */
export function useChangeAction(): (kind: ActionKind | ZnodeEventKind) => ChangeAction {
  const t = useTranslations('changeRow.kinds');
  return (given) => {
    const kind = given in eventKinds ? eventKinds[given as ZnodeEventKind] : (given as ActionKind);
    const [icon, tone] = marks[kind];
    return { label: t(kind), icon, tone };
  };
}
