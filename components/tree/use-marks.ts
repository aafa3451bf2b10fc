'use client';

import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { useToast } from '@/components/ui/toast';
import { marksMax, marksOf, noMarks, withoutDeletedMarks, toggled, type Marks } from './marks';
import type { Folder } from './tree-model';

export interface Marking {
  readonly marks: Marks;
  readonly toggle: (path: string) => void;
  readonly set: (paths: readonly string[]) => void;
  readonly clear: () => void;
}

/** Holds the tree's selection. It survives refreshes, except for znodes that were deleted. */
export function useMarks(folders: ReadonlyMap<string, Folder>): Marking {
  const t = useTranslations('tree.marks');
  const toast = useToast();
  const [stored, setStored] = useState(noMarks);
  const marks = withoutDeletedMarks(stored, folders);
  if (marks !== stored) setStored(marks);
  const put = (next: Marks, wanted: number): void => {
    if (wanted > next.size) toast({ title: t('full', { max: String(marksMax) }) });
    setStored(next);
  };
  return {
    marks,
    toggle: (path) => {
      if (path !== '/') put(toggled(marks, path), marks.has(path) ? 0 : marks.size + 1);
    },
    set: (paths) => put(marksOf(paths), paths.filter((path) => path !== '/').length),
    clear: () => setStored(noMarks),
  };
}
