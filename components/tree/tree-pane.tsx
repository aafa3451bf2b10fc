'use client';

import { ChevronsDownUp, RotateCw } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useMemo, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { DraftsMenuProps } from '@/components/editing/drafts-menu';
import { useClusterDrafts } from '@/components/editing/use-draft';
import { IconButton } from '@/components/ui/button';
import { useDisplay } from '@/components/ui/display';
import { formatNumber } from '@/lib/base/format';
import { SearchInput } from '@/components/ui/input';
import { useLensNames } from '@/lib/queries/lenses';
import { draftMarksOf } from './draft-marks';
import { TreeView } from './tree-view';
import type { Expansion } from './use-expanded';
import { useTree } from './use-tree';

const DraftsMenu = dynamic(
  () => import('@/components/editing/drafts-menu').then((module) => module.DraftsMenu),
  { ssr: false },
);

export interface TreePaneProps {
  readonly cluster: string;
  readonly selected: string;
  readonly expansion: Expansion;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly onSelect: (path: string) => void;
  readonly onDraft: DraftsMenuProps['onOpen'];
  /** Additional tools, shown after the filter. */
  readonly tools: ReactNode;
}

export function TreePane(props: TreePaneProps) {
  const { cluster, expansion, filter } = props;
  const t = useTranslations('tree');
  const { locale } = useDisplay();
  const labels = useLensNames(cluster);
  const tree = useTree(cluster, '/', expansion.expanded, filter);
  const drafts = useClusterDrafts(cluster);
  const draftMarks = useMemo(() => draftMarksOf(drafts), [drafts]);
  const counts = {
    shown: formatNumber(tree.counts.shown, locale),
    known: formatNumber(tree.counts.known, locale),
  };
  return (
    <div className="flex h-full min-h-0 flex-col bg-surface">
      <div className="flex items-center gap-1 border-b border-line p-2">
        <SearchInput
          label={t('filter')}
          title={t('filterHint')}
          value={filter}
          onChange={(event) => props.onFilter(event.target.value)}
          className="grow"
        />
        <IconButton icon={RotateCw} label={t('reload')} onClick={tree.reloadAll} />
        <IconButton icon={ChevronsDownUp} label={t('collapseAll')} onClick={expansion.collapseAll} />
        {props.tools}
      </div>
      <div className="min-h-0 grow">
        <TreeView
          cluster={cluster}
          labels={labels}
          drafts={draftMarks}
          rows={tree.rows}
          folders={tree.folders}
          selected={props.selected}
          onSelect={props.onSelect}
          onExpand={expansion.expand}
          onCollapse={expansion.collapse}
          onReload={tree.reload}
        />
      </div>
      <div className="flex h-8 shrink-0 items-center border-t border-line pr-1 pl-3">
        <p role="status" className="tnum grow text-xs text-ink-3">
          {filter.trim() === '' ? t('counts', counts) : t('countsFiltered', counts)}
        </p>
        {drafts.length > 0 && <DraftsMenu drafts={drafts} onOpen={props.onDraft} />}
      </div>
    </div>
  );
}
