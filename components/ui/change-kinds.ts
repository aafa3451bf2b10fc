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
import { parentPath } from '@/lib/protocol/path';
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

/** Distinguishes a restore from the import or the undo that performs it. */
export function actionKindOf(kind: ChangeKind, restoredTo: number | undefined): ActionKind {
  if (restoredTo === undefined) return kind;
  return kind === 'import' ? 'restoreBackup' : kind === 'undoChanges' ? 'restoreTime' : kind;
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
