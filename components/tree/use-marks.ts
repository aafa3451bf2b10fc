'use client';

import { useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import { useZnodeCommands } from '@/components/ui/znode-commands';
import {
  marksMax,
  marksOf,
  noMarks,
  startingMarks,
  toggled,
  withoutDeletedMarks,
  withoutDescendants,
  type Marks,
} from './marks';
import type { Folder, TreeRow } from './tree-model';

export interface Marking {
  readonly marks: Marks;
  readonly toggle: (path: string) => void;
  readonly set: (paths: readonly string[]) => void;
  /** Deselects the rows that a closed folder hides. */
  readonly clearBelow: (folder: string) => void;
  readonly clear: () => void;
}

/** Changes the tree's selection. It survives refreshes, except for znodes that were deleted. */
export function useMarks(
  rows: readonly TreeRow[],
  folders: ReadonlyMap<string, Folder>,
  shown: string,
): Marking {
  const t = useTranslations('tree.marks');
  const toast = useToast();
  const { marks: stored, setMarks } = useZnodeCommands();
  const marks = withoutDeletedMarks(stored, folders);
  useEffect(() => {
    if (marks !== stored) setMarks(marks);
  });
  const put = (next: Marks, wanted: number): void => {
    if (wanted > next.size) toast({ title: t('full', { max: String(marksMax) }) });
    setMarks(next);
  };
  return {
    marks,
    toggle: (path) => {
      const before = marks.size > 0 ? marks : startingMarks(rows, shown, path);
      if (path !== '/') put(toggled(before, path), before.has(path) ? 0 : before.size + 1);
    },
    set: (paths) => put(marksOf(paths), paths.filter((path) => path !== '/').length),
    clearBelow: (folder) => setMarks(withoutDescendants(marks, folder)),
    clear: () => setMarks(noMarks),
  };
}
